package readis.server.persistence;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.server.persistence.FolderHistory.Action;
import readis.server.persistence.FolderHistory.Files;
import readis.server.persistence.FolderHistory.Step;

/// Histories that are too rare for a short run of [SharedFolderProperties]. [FolderHistory] checks the keys after each step.
class FolderHistoryTest {

    private static final List<Files> SNAPSHOTS = List.of(Files.SNAPSHOT, Files.SNAPSHOT, Files.SNAPSHOT);

    /// @param steps as the property prints them, separated by commas
    private static void check(List<Files> files, String steps) {
        FolderHistory history = new FolderHistory(files);
        Stream.of(steps.split(",")).map(step -> step.strip().split(":? ")).map(words -> new Step(Integer.parseInt(words[0]),
                Action.valueOf(words[1]), words.length > 2 ? Integer.parseInt(words[2]) : 0)).forEach(history::run);
        history.restartEachAlone(Action.CRASH);
    }

    @Test
    void aReplicaTakesOverTheSnapshotOfAMasterWithAnAof() {
        check(List.of(Files.BOTH, Files.SNAPSHOT, Files.SNAPSHOT), """
                0: START_AS_MASTER, 1: START_AS_REPLICA 0, 1: STOP, 0: WRITE, 0: STOP, 2: START_AS_REPLICA 1,
                1: START_AS_MASTER""");
    }

    @Test
    void aChainResumesFromAServerThatHasTakenTheSnapshotOver() {
        check(SNAPSHOTS, """
                0: START_AS_REPLICA 3, 2: START_AS_REPLICA 0, 0: START_AS_REPLICA 1, 0: WRITE, 1: START_AS_REPLICA 3""");
    }

    @Test
    void aBackupTakesTheNameThatAnUnsyncedReplicaHasChosen() {
        check(SNAPSHOTS, "0: START_AS_MASTER, 1: START_AS_REPLICA 2, 1: BACK_UP, 1: SAVE, 1: FOLLOW 0");
    }

    @Test
    void aChainDoesNotResumeFromTheSnapshotOfARunningServer() {
        check(SNAPSHOTS, """
                0: START_AS_REPLICA 3, 2: START_AS_REPLICA 0, 2: FOLLOW 1, 0: WRITE, 1: START_AS_REPLICA 3""");
    }

    @Test
    void aReplicaResumesFromTheSnapshotOfAMasterThatStartsLater() {
        check(SNAPSHOTS, """
                0: START_AS_MASTER, 2: START_AS_REPLICA 0, 0: WRITE, 0: STOP, 1: START_AS_REPLICA 0, 0: START_AS_MASTER,
                1: CRASH, 0: STOP, 2: STOP, 0: START_AS_REPLICA 3""");
    }
}
