package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each run in the book shows what the text next to it says.
class BookRunsTest {

    private static final String SENTINEL_CHAPTER = "08-replication-sentinel.md";

    /// The events from the script's first step on, one per line: `node: text`, or `from > node: text` for a message.
    private static List<String> play(String chapter, String name) throws IOException {
        String script = Files.readString(Path.of("scripts", name + ".txt"));
        String page = Files.readString(Path.of("../../docs", chapter));
        assertThat(page.contains("```simulation " + name + "\n" + script + "```"))
                .as("%s shows scripts/%s.txt", chapter, name).isTrue();
        Run run = Simulation.run(Script.parse(script));
        assertThat(run.violation()).isEmpty();
        return run.events().stream().dropWhile(event -> event.kind() != Run.Kind.STEP)
                .filter(event -> event.kind() != Run.Kind.HEARTBEAT)
                .map(event -> (event.from().isEmpty() ? "" : event.from() + " > ") + event.node() + ": " + event.text())
                .toList();
    }

    private static void assertInOrder(List<String> lines, String... patterns) {
        List<String> rest = lines;
        for (String pattern : patterns) {
            assertThat(rest).as(pattern).anyMatch(line -> line.matches(pattern));
            rest = rest.stream().dropWhile(line -> !line.matches(pattern)).skip(1).toList();
        }
    }

    @Test
    void theBacklogSuppliesATornWrite() throws IOException {
        List<String> lines = play("08-replication.md", "partial-resync");
        assertInOrder(lines, "a > b: .fragment, 10 bytes.", "b > a: PSYNC .*", "a > b: .CONTINUE .*", "b: 1");
        assertThat(lines).anyMatch(line -> line.matches("a > b: .*SET k 1")).noneMatch(line -> line.contains("FULLRESYNC"));
    }

    @Test
    void bothMastersOfASplitBrainAcknowledgeWrites() throws IOException {
        assertInOrder(play(SENTINEL_CHAPTER, "split-brain"), "b: master.*", "b: OK", "a: OK", ": heal",
                "b > a: .FULLRESYNC .*", "a: a> GET j", "a: 1", "a: a> GET k", "a: .nil.");
    }

    @Test
    void aWriteIsLostDespiteWait() throws IOException {
        assertInOrder(play(SENTINEL_CHAPTER, "lost-despite-wait"), "a > b: .*SET k 1", "a: 1", "c: master.*", ": heal",
                "a: replica of c.*", "a: .nil.");
    }

    @Test
    void aSplitVoteIsRetriedInTheNextEpoch() throws IOException {
        List<String> lines = play(SENTINEL_CHAPTER, "split-vote");
        assertThat(lines).filteredOn(line -> line.matches("s.: .vote-for-leader \\w+ 1"))
                .map(line -> line.substring("s1: ".length())).hasSize(3).doesNotHaveDuplicates();
        String givesUp = "s.: -failover-abort-not-elected .*";
        assertInOrder(lines, givesUp, givesUp, givesUp, "s.: .new-epoch 2", "s.: .elected-leader .*", "b: OK");
        assertThat(lines).noneMatch(line -> line.endsWith("+new-epoch 3"));
    }

    @Test
    void aSlotMovesWithoutAnElection() throws IOException {
        List<String> lines = play("09-cluster.md", "resharding");
        assertInOrder(lines, "b > a: .*RESTORE-ASKING k .*", "b: .error. MOVED 7629 192.0.2.1:6379", "a: 1");
        assertThat(lines).anyMatch(line -> line.startsWith("a: master, epoch 7"))
                .noneMatch(line -> line.contains("FAILOVER_AUTH"));
    }
}
