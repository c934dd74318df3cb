package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.persistence.LosingDisk;
import readis.persistence.RecordedNotices;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Directive;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.storage.Effects;
import readis.storage.HandClock;

/// The settings and arguments of saving, and saves that cannot begin.
class SaveSettingsTest {

    private final SaveHouse server = new SaveHouse(new LosingDisk());

    @ParameterizedTest
    @ValueSource(strings = {"1", "1 1 1", "0 1", "1 -1", "x 1", "1 x", "2147483648 1"})
    void invalidSavePointsAreRejected(String points) {
        assertThatThrownBy(() -> server.set("save", points)).hasMessage("Invalid save parameters");
    }

    @Test
    void savePointsAreShownAsPairs() {
        Directive<SavePoints> points = SavePoints.directive();
        assertThat(points.text()).isEqualTo("3600 1 300 100 60 10000");
        points.set(" 1  0 5 7 ");
        assertThat(points.text()).isEqualTo("1 0 5 7");
        assertThat(points.lines()).extracting(Directive.Line::text).containsExactly("save 1 0", "save 5 7");
        points.set("");
        assertThat(points.lines()).extracting(Directive.Line::text).containsExactly("save \"\"");
    }

    @Test
    void dbfilenameIsANameInsideDir() {
        assertThatThrownBy(() -> server.set("dbfilename", "../x")).hasMessage("dbfilename can't be a path, just a filename");
        assertThatThrownBy(() -> server.set("dbfilename", "\0")).hasMessageContaining("must be a valid file name");
        server.set("dbfilename", "other.rdb");
        assertThat(server.saves().file()).isEqualTo(LosingDisk.root().resolve("other.rdb"));
        server.set("dbfilename", "");
        assertThat(server.saves().hasFileName()).isFalse();
        assertThat(server.saves().file().getParent()).isEqualTo(LosingDisk.root());
    }

    @ParameterizedTest
    @ValueSource(strings = {"BGSAVE now", "BGSAVE SCHEDULE SCHEDULE"})
    void bgsaveHasOneOption(String request) {
        assertThat(server.ask(request)).isEqualTo(Errors.SYNTAX);
    }

    @Test
    void replicasThatWaitForTheFileAreNotifiedOnce() {
        List<Boolean> results = new ArrayList<>();
        assertThat(server.saves().begin(failure -> results.add(failure.isEmpty()))).isTrue();
        server.finish();
        server.saves().begin(failure -> results.add(failure.isEmpty()));
        server.saves().cancel();
        server.ask("BGSAVE");
        server.finish();
        assertThat(results).containsExactly(true, false);
    }

    @Test
    void loadedDataCountsAsSaved() {
        server.ask("SET a 1");
        server.saves().isSaved();
        assertThat(server.figure("rdb_changes_since_last_save")).isEqualTo("0");
    }

    private static Reply bgsave(SaveRoom saving) {
        return saving.commands().get(1).handler().orElseThrow().handle(new Session(1, true), Request.of("BGSAVE"));
    }

    @Test
    void bgsaveWaitsForTheEndOfATransactionAndFailsIfTheFormatCannotHoldTheData() {
        Effects effects = new Effects();
        RecordedNotices log = new RecordedNotices();
        SaveRoom saving = new SaveRoom(new Saves.Surroundings(effects, new LosingDisk(), LosingDisk::root, new HandClock(),
                log, server.snapshots(), () -> {
                    throw new UnsupportedOperationException("too old");
                }));

        assertThat(saving.saves().saveNow()).isFalse();
        assertThat(saving.saves().begin(_ -> { })).isFalse();
        assertThat(saving.saves().failsWriters()).isTrue();
        assertThat(log.take())
                .containsExactly("# Write error saving DB on disk: too old", "# Can't save in background: too old");
        assertThatThrownBy(() -> bgsave(saving)).isInstanceOf(CommandException.class);
        effects.begin();
        effects.begin();
        assertThat(bgsave(saving)).isEqualTo(Reply.simple("Background saving scheduled"));
    }
}
