package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.storage.Conversation;
import readis.storage.Step;

/// Runs [GroupScripts] on the real commands and on [GroupedStreamModel], and compares every reply and the state after it.
class GroupMachineProperties {

    /// Events that the scripts must reach, as patterns of a command and its reply.
    private static final Map<String, String> COVERED = Map.of(
            "ACKED keeps an entry", "XDELEX .* -> .*2.*",
            "ACKED trims", "XTRIM a ACKED .* -> [1-9].*",
            "XAUTOCLAIM stops early", "XAUTOCLAIM .* -> \\[0-[1-9].*",
            "the history has a deleted entry", "XREADGROUP .* -> .*0-\\d+ NullArray.*",
            "a consumer is deleted with pending entries", "XGROUP DELCONSUMER .* -> [1-9].*");

    private final Map<String, GroupedStreamModel> models = new HashMap<>();

    @Property(tries = 400)
    @Law("STO-58")
    @StatisticsReport(onFailureOnly = true)
    void groupsBehaveAsTheirModel(@ForAll("scripts") List<Step> script) {
        List<String> transcript = run(script);
        COVERED.forEach((event, pattern) -> Statistics.label(event)
                .collect(transcript.stream().anyMatch(Pattern.compile(pattern).asMatchPredicate()))
                .coverage(seen -> seen.check(true).count(scripts -> scripts > 0)));
    }

    /// The random scripts are too short to reach XAUTOCLAIM's default COUNT of 100.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-58")
    void xautoclaimStopsAtItsDefaultCount(@ForAll @IntRange(min = 102, max = 103) int length) {
        run(GroupScripts.script(length, List.of("XAUTOCLAIM a g q 0 0-0")));
    }

    /// Returns each command with its reply.
    private List<String> run(List<Step> script) {
        Conversation server = new Conversation(SmallNodes.rooms(2));
        List.of("a", "b").forEach(key -> models.put(key, new GroupedStreamModel()));
        List<String> transcript = new ArrayList<>();
        for (Step step : script) {
            if (step instanceof Step.Pass(long milliseconds)) {
                server.pass(milliseconds);
            } else {
                transcript.add(step + " -> " + ReplyText.of(compare(server, step.toString(), step)));
                List.of("a", "b").forEach(key -> compare(server, "XINFO STREAM " + key + " FULL COUNT 0", step));
            }
        }
        return transcript;
    }

    /// Errors are compared by their code only.
    private Reply compare(Conversation server, String line, Step step) {
        Reply reply = StreamModel.withoutNodes(server.ask(line));
        Reply actual = reply instanceof Reply.Error ? Reply.error(ReplyText.of(reply).split(" ", 2)[0]) : reply;
        Reply expected = predict(line, server.clock().millis());
        assertThat(actual).withFailMessage(() -> "at the step %s, the reply to %s %s"
                .formatted(step, line, difference(ReplyText.of(expected), ReplyText.of(actual)))).isEqualTo(expected);
        return actual;
    }

    /// XINFO's replies are long, so this shows only the text around the first difference.
    private static String difference(String expected, String actual) {
        int position = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        return "must be%n  %s%nbut is%n  %s".formatted(around(position, expected), around(position, actual));
    }

    private static String around(int position, String text) {
        int from = Math.max(0, position - 70);
        int to = Math.min(text.length(), position + 30);
        return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
    }

    private Reply predict(String line, long now) {
        if (GroupScripts.MISTAKES.contains(line)) {
            return GroupedStreamModel.ERROR;
        }
        GroupRequest request = GroupRequest.of(line, now);
        return switch (request.word(0)) {
            case "DEL" -> Reply.flag(models.put(request.word(1), new GroupedStreamModel()).exists());
            case "XREADGROUP" -> GroupedStreamModel.readGroup(request, models);
            case "XGROUP", "XINFO" -> models.get(request.word(2)).answer(request);
            default -> models.get(request.word(1)).answer(request);
        };
    }

    @Provide
    Arbitrary<List<Step>> scripts() {
        return GroupScripts.scripts();
    }
}
