package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.persistence.FolderServers.ELSEWHERE;
import static readis.server.persistence.FolderServers.SNAPSHOT;
import static readis.server.persistence.FolderServers.address;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;

/// Histories of a master whose writes run out of heap halfway, and of an operator who follows the printed advice.
class RescueProperties {

    enum Step { WRITE, SAVE, AOF_ON, AOF_OFF }

    enum Start { PLAIN, WITH_AOF, WITHOUT_SAVE_POINTS, AS_REPLICA }

    /// What the server does before it exits, the starts that a supervisor then tries, and the operator's choice.
    record Life(List<Step> steps, List<Start> starts, boolean usesRescueFile) {
    }

    @Property(tries = 40)
    @Law("SRV-57")
    void noStartPassesOverARescueFile(@ForAll boolean hasOwnFile, @ForAll("lives") List<Life> lives) {
        History history = new History(hasOwnFile);
        lives.forEach(history::run);
        Statistics.collect(history.hasReplacedAnAof);
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count >= 3));
    }

    /// CONFIG SET lets a server start beside no rescue file, and then exit beside one.
    @Property(tries = 10)
    @Law("SRV-57")
    void noExitReplacesARescueFile(@ForAll @Size(min = 3, max = 6) List<Boolean> exitsUnderDefaultName) {
        FolderServers servers = new FolderServers(true);
        Map<Path, Bytes> rescued = new HashMap<>();
        for (boolean isDefault : exitsUnderDefaultName) {
            int before = rescued.size();
            servers.start(0, "dbfilename fresh.rdb", "enable-protected-configs yes");
            servers.call(0, "CONFIG SET dbfilename " + (isDefault ? "dump.rdb" : "other.rdb"), "SET exit " + before);
            servers.exitDuring(0, "SET half v");
            Map<Path, Bytes> files = servers.folder(0).files().contents();
            assertThat(files).containsAllEntriesOf(rescued).hasSize(before + 1);
            rescued.putAll(files);
        }
    }

    @Provide
    Arbitrary<List<Life>> lives() {
        return Arbitraries.of(Step.class).list().ofMaxSize(6)
                .flatMap(steps -> Arbitraries.of(Start.class).list().ofMinSize(1).ofMaxSize(3)
                        .flatMap(starts -> Arbitraries.of(true, false).map(uses -> new Life(steps, starts, uses))))
                .list().ofMinSize(1).ofMaxSize(3);
    }

    private static final class History {

        private final FolderServers servers = new FolderServers(true);
        private int writes;
        private boolean hasReplacedAnAof;

        /// Server 0 changes to its own file if server 1 holds the shared one. It has not saved there yet.
        History(boolean hasOwnFile) {
            servers.start(ELSEWHERE);
            if (hasOwnFile) {
                servers.start(1);
                servers.start(0, "save \"\"");
                servers.call(0, "CONFIG SET save '3600 1'");
                servers.stop(1);
            } else {
                servers.start(0);
            }
        }

        void run(Life life) {
            life.steps().forEach(this::take);
            take(Step.AOF_OFF);
            take(Step.WRITE);
            Set<String> acknowledged = new HashSet<>(servers.keys(0));
            Path rescue = SNAPSHOT.resolveSibling(servers.snapshotName(0) + ".rescue");
            servers.exitDuring(0, "SET half v");

            String refusal = "";
            for (Start start : life.starts()) {
                refusal = servers.tryToStart(0, settings(start)).orElse("none");
                assertThat(refusal).as("the refusal of a start %s", start).contains("rescue file " + rescue);
            }
            List<String> settings = new ArrayList<>(settings(life.starts().getLast()));
            choose(refusal, life.usesRescueFile(), rescue, settings);
            servers.startAsAdvised(0, settings);
            if (life.usesRescueFile()) {
                assertThat(servers.keys(0)).as("the keys from the rescue file").containsAll(acknowledged);
            }
            servers.call(0, "REPLICAOF NO ONE", "CONFIG SET save '3600 1'");
        }

        /// Runs one of the two commands, and adds its options to `settings`.
        private void choose(String refusal, boolean usesRescueFile, Path rescue, List<String> settings) {
            Map<Path, Bytes> before = servers.folder(0).files().contents();
            String command = RescueChoiceTest.advice(refusal, usesRescueFile ? "use" : "move");
            servers.runFileCommands(0, command);
            Map<Path, Bytes> after = servers.folder(0).files().contents();
            assertThat(after.values()).as("the files after %s", command).containsAll(before.values());
            assertThat(after).doesNotContainKey(rescue);
            if (usesRescueFile) {
                hasReplacedAnAof |= command.contains("appendonlydir");
                settings.addAll(FolderServers.options(refusal));
            }
        }

        private void take(Step step) {
            servers.call(0, switch (step) {
                case WRITE -> "SET write%s v".formatted(writes++);
                case SAVE -> "SAVE";
                case AOF_ON -> "CONFIG SET appendonly yes";
                case AOF_OFF -> "CONFIG SET appendonly no";
            });
            servers.settle();
        }

        private static List<String> settings(Start start) {
            return switch (start) {
                case PLAIN -> List.of();
                case WITH_AOF -> List.of("appendonly yes");
                case WITHOUT_SAVE_POINTS -> List.of("save \"\"");
                case AS_REPLICA -> List.of("replicaof " + address(ELSEWHERE));
            };
        }
    }
}
