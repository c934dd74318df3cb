package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.server.client.TestClient;

/// An `OutOfMemoryError` that ends the server is followed by a save, unless a change is half done. A save that lacked memory
/// stops no deletion.
class SaveWithoutMemoryTest {

    private final SteppedServer server = new SteppedServer(new LosingDisk());

    @Test
    void completeChangesAreSaved() {
        runOutOfHeapAfter(() -> { });
        assertThat(server.machine.exists(SteppedServer.RDB)).isTrue();
    }

    @Test
    void halfAChangeIsNotSaved() {
        runOutOfHeapAfter(() -> server.keyspace.databases().getFirst().erase(Bytes.of("k")));
        assertThat(server.machine.exists(SteppedServer.RDB)).isFalse();
    }

    @Test
    void afterASaveThatLackedMemoryOnlyGrowthIsRefused() {
        server.configure("save 3600 1", "rdb-key-save-delay 100000");
        server.start();
        TestClient client = server.connect();
        client.send("MSET a 1 b 2");
        client.send("BGSAVE");
        server.files.replicationFiles().snapshots().failForLackOfMemory();
        server.runFor(10);

        assertThat(client.ask("SET c 3").toString()).contains("MISCONF", "Java heap");
        client.send("DEL a");
        assertThat(server.keyspace.databases().getFirst().size()).isEqualTo(1);
    }

    private void runOutOfHeapAfter(Runnable work) {
        server.configure("save 3600 1");
        server.loop().execute(() -> {
            server.connect().ask("SET k v");
            work.run();
            throw new OutOfMemoryError("simulated");
        });
        assertThatThrownBy(server.loop()::run).isInstanceOf(OutOfMemoryError.class);
    }
}
