package readis.judge;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Grades all [Mutations] of a solution, and prints where each fails. It is a report, and runs only when it is named; see
/// the module's README.
class MutationAnalysis {

    private final Pattern wanted = Pattern.compile(System.getProperty("mutants", ""));
    private final int divisor = Integer.getInteger("divisor", 1);

    @Test
    void report() throws IOException {
        for (String name : System.getProperty("solutions", "raft,paxos").split(",", -1)) {
            for (Mutations.Mutation mutation : Mutations.of(Solution.named(name))) {
                String label = name + " " + mutation.name();
                if (wanted.matcher(label).find()) {
                    mutation.solution().compile().ifPresent(protocol -> System.out.println(grade(protocol) + "\t" + label));
                }
            }
        }
    }

    /// Task 1 stands alone. Of the others, the first that fails takes the later ones with it.
    private String grade(Function<Host, Protocol> protocol) {
        String lost = Stream.of(firstFailure(protocol, task -> task == 1), firstFailure(protocol, task -> task > 1))
                .flatMap(Optional::stream).collect(Collectors.joining("; "));
        return lost.isEmpty() ? "survives" : lost;
    }

    private Optional<String> firstFailure(Function<Host, Protocol> protocol, IntPredicate tasks) {
        return Lab.CONSENSUS.scenarios().stream().filter(scenario -> tasks.test(scenario.task))
                .flatMap(scenario -> scenario.graded(1).limit(Math.ceilDiv(scenario.runs, divisor))
                        .map(plan -> Verdict.of(plan, protocol, false)).filter(verdict -> verdict.check().isPresent())
                        .findFirst().map(verdict -> "task %s, %s %s, %s".formatted(scenario.task, scenario.word(),
                                verdict.script().seed(), verdict.check().orElseThrow())).stream())
                .findFirst();
    }
}
