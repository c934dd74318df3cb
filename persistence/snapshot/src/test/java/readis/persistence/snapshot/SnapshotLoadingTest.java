package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import readis.persistence.Archive;
import readis.persistence.Loading;
import readis.persistence.LosingDisk;
import readis.persistence.Notices;
import readis.persistence.UnrecoverableException;
import readis.persistence.rdb.RdbReader;
import readis.protocol.Bytes;
import readis.protocol.command.InfoPage;
import readis.storage.Conversation;

/// What clients hear while a snapshot is being read.
class SnapshotLoadingTest {

    private static final Path FILE = LosingDisk.root().resolve("dump.rdb");

    private final LosingDisk disk = new LosingDisk();
    private final Conversation conversation = new Conversation(Archive.rooms());
    private final Loading loading = new Loading(conversation.clock());

    private SnapshotLoading reading(Bytes file) {
        disk.put(FILE, file.toArray());
        return new SnapshotLoading(new SnapshotLoading.Surroundings(disk, conversation.clock(), Notices.NONE, loading,
                source -> Archive.room(conversation.keyspace(), conversation.clock(), List.of())
                        .reader(source, new RdbReader.Options(false, false, true))), FILE);
    }

    private Map<String, String> figures() {
        InfoPage page = new InfoPage();
        loading.report(page);
        loading.reportProgress(page);
        return page.sections().get("Persistence");
    }

    @Test
    void infoTellsHowMuchIsReadAndHowLongTheRestWillTake() {
        loading.begin(200, false);
        conversation.clock().advance(Duration.ofSeconds(10));
        loading.progress(50);
        assertThat(figures()).containsEntry("loading", "1").containsEntry("loading_total_bytes", "200")
                .containsEntry("loading_loaded_bytes", "50").containsEntry("loading_loaded_perc", "25.00")
                .containsEntry("loading_eta_seconds", "29");
    }

    @Test
    void eachStepTellsHowFarItHasCome() {
        Conversation full = new Conversation(Archive.rooms());
        for (int key = 0; key < 1000; key++) {
            full.ask("SET k" + key + " v");
        }
        SnapshotLoading reading = reading(Archive.save(full));
        assertThat(reading.step()).isFalse();
        assertThat(reading.reader().position()).isPositive();
        assertThat(figures()).containsEntry("loading_loaded_bytes", String.valueOf(reading.reader().position()));
    }

    @Test
    void nobodyWaitsForAFileThatIsBroken() {
        SnapshotLoading reading = reading(Bytes.of("REDIS0011 and then nonsense"));
        assertThat(loading.isOn()).isTrue();
        assertThatThrownBy(reading::step).isInstanceOf(UnrecoverableException.class);
        assertThat(loading.isOn()).isFalse();
    }
}
