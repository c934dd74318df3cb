package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import readis.persistence.Background;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;

class SnapshotInFileTest {

    private static final Path FILE = LosingDisk.root().resolve("dump.rdb");

    private final LosingDisk disk = new LosingDisk();
    private final List<Runnable> pending = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    private SnapshotInFile receive(Path file) {
        disk.put(FILE, Bytes.of("old").toArray());
        SnapshotInFile snapshot = new SnapshotInFile(disk,
                (work, done) -> pending.add(() -> Background.NONE.run(work, done)), file, () -> events.add("installing"),
                failure -> events.add(failure.isEmpty() ? "installed" : "failed"));
        snapshot.write(StandardCharsets.US_ASCII.encode("new"));
        snapshot.complete();
        return snapshot;
    }

    private void runBackgroundWork() {
        while (!pending.isEmpty()) {
            pending.removeFirst().run();
        }
    }

    @Test
    void anInstalledSnapshotSurvivesAPowerFailure() {
        receive(FILE);
        assertThat(events).isEmpty();
        runBackgroundWork();
        assertThat(events).containsExactly("installing", "installed");
        assertThat(disk.crash(_ -> 0).contents()).isEqualTo(Map.of(FILE, Bytes.of("new")));
    }

    @Test
    void aSnapshotDiscardedDuringItsFsyncLeavesNoTrace() {
        receive(FILE).discard();
        runBackgroundWork();
        assertThat(events).isEmpty();
        assertThat(disk.contents()).isEqualTo(Map.of(FILE, Bytes.of("old")));
    }

    @Test
    void aWriteErrorIsReportedBeforeTheOldDataIsTouched() {
        receive(LosingDisk.root().resolve("missing/dump.rdb"));
        runBackgroundWork();
        assertThat(events).containsExactly("failed");
    }
}
