package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.MessageFormatter;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.server.process.Log;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;

/// An `OutOfMemoryError` in a command: whether it counts as half done, and what the server then leaves on its disk.
class HalfDoneChangeTest {

    private final LosingDisk disk = new LosingDisk();

    @ParameterizedTest
    @ValueSource(strings = {"FLUSHDB", "SWAPDB 0 1"})
    void aFlushOrSwapHasBegunBeforeItsListenersHearOfIt(String command) {
        SteppedServer server = SteppedServer.started();
        server.keyspace.listen(new FailingListener());
        assertThatThrownBy(() -> server.connect().ask(command)).isInstanceOf(OutOfMemoryError.class);
    }

    /// FLUSHDB counts its changes first, but a reload does not.
    @Test
    void clearingTheKeyspaceBeginsAChange() {
        SteppedServer server = SteppedServer.started();
        long before = server.keyspace.effects().progress();
        server.keyspace.clear();
        assertThat(server.keyspace.effects().progress()).isGreaterThan(before);
    }

    @Test
    void aReadThatHasOnlyRemovedAnExpiredFieldFailsAlone() {
        SteppedServer server = SteppedServer.started();
        server.run("HSET h expires v stays v", "HPEXPIRE h 10 FIELDS 1 expires", "RPUSH list h");
        server.keyspace.listen(new KeyspaceListener() {
            @Override
            public void on(KeyspaceEvent event) {
                // The expiry completes.
            }

            @Override
            public void onMiss(int database, Bytes key) {
                throw new OutOfMemoryError();
            }
        });
        server.advance(20);

        assertThat(server.connect().ask("SORT_RO list BY nosort GET *->expires GET missing:*")).contains("OOM");
        assertThat(server.keyspace.partDeaths()).isEqualTo(1);
    }

    @Test
    void unsavedChangesGoIntoARescueFileBesideTheSnapshot() {
        String log = endHalfway(List.of(), "SET saved 1", "SAVE", "SET unsaved 1");

        assertThat(log).contains("rescue file " + file("dump.rdb.rescue") + " ");
        assertThat(dataOf("dump.rdb.rescue")).containsOnlyKeys("0:saved", "0:unsaved", "0:half");
        disk.delete(file("dump.rdb.rescue"));
        assertThat(dataOf("dump.rdb")).containsOnlyKeys("0:saved");
    }

    @ParameterizedTest
    @ValueSource(strings = {"save", "appendonly yes"})
    void noneIsWrittenWithoutSavePointsOrWithAnAof(String setting) {
        endHalfway(List.of(setting), "SET k v");
        assertThat(disk.exists(file("dump.rdb.rescue"))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SAVE", "REPLICAOF 127.0.0.1 1"})
    void noneIsWrittenAfterASaveOrByAReplica(String command) {
        endHalfway(List.of("replica-read-only no"), "SET k v", command);
        assertThat(disk.exists(file("dump.rdb.rescue"))).isFalse();
    }

    /// Runs a server through `commands` and then a SET that runs out of heap after storing its key. Returns the log.
    private String endHalfway(List<String> settings, String... commands) {
        SteppedServer server = new SteppedServer(disk);
        server.configure(settings.toArray(String[]::new));
        server.loop().execute(() -> server.loop().execute(() -> {
            List.of(commands).forEach(server.connect()::ask);
            server.keyspace.listen(new FailingListener());
            server.connect().ask("SET half 1");
        }));
        return logOf(() -> assertThatThrownBy(server.loop()::run).isInstanceOf(OutOfMemoryError.class));
    }

    private Map<String, String> dataOf(String name) {
        return SteppedServer.on(disk, "dbfilename " + name).data();
    }

    private static Path file(String name) {
        return LosingDisk.root().resolve(name);
    }

    private static String logOf(Runnable work) {
        StringBuilder log = new StringBuilder();
        Log.capture((text, values) -> log.append(MessageFormatter.basicArrayFormat(text, values)).append('\n'), work);
        return log.toString();
    }

    private static final class FailingListener implements KeyspaceListener {

        @Override
        public void on(KeyspaceEvent event) {
            throw new OutOfMemoryError();
        }

        @Override
        public void onFlush(int database) {
            throw new OutOfMemoryError();
        }

        @Override
        public void onSwap(int one, int other) {
            throw new OutOfMemoryError();
        }
    }
}
