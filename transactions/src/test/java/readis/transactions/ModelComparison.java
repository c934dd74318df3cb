package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Runs steps on the real code and on [TransactionModel]. Both methods return the replies, one for each step.
final class ModelComparison {

    private ModelComparison() {
    }

    /// Compares the reply and the data after every step.
    static List<String> compareAll(List<Step> steps) {
        return compare(steps, _ -> true);
    }

    /// Compares them only after EXEC.
    static List<String> compareExec(List<Step> steps) {
        return compare(steps, step -> step instanceof Step.Ask ask && ask.line().equals("EXEC"));
    }

    private static List<String> compare(List<Step> steps, Predicate<Step> isCompared) {
        Parlour server = Parlour.withStrings();
        TransactionModel model = new TransactionModel();
        List<String> replies = new ArrayList<>();
        for (Step step : steps) {
            String actual = text(server.take(step));
            String expected = text(model.take(step));
            if (isCompared.test(step)) {
                assertThat(actual).as("the reply to %s", step).isEqualTo(expected);
                assertThat(Contents.living(server)).as("the data after %s", step).isEqualTo(model.contents());
            }
            replies.add(actual);
        }
        return replies;
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> text.toString();
            case Reply.Error(Bytes text) -> "(error) " + text;
            case Reply.Int(long value) -> "(integer) " + value;
            case Reply.Bulk(Bytes value) -> "'" + value + "'";
            case Reply.Null() -> "(nil)";
            case Reply.NullArray() -> "(nil), aborted";
            case Reply.Array(List<Reply> items) -> "executed: " + items.stream().map(ModelComparison::text).toList();
            default -> reply.toString();
        };
    }
}
