package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;

/// A whole server has one client and an append-only file (AOF). Its clock, network and disk are in memory, so each
/// `call` sends a request and then runs one round of the event loop in the test's thread.
class ServerExampleTest {

    private final InMemoryServers world = new InMemoryServers(1);
    private final InMemoryServer server = world.start("192.0.2.1", "appendonly yes", "appendfsync always");
    /// What a crash would have left of the AOF at the moment when the last reply was sent.
    private String aofAtReply = "";

    @Test
    void aWriteIsLoggedUnlessAGateRefusesIt() {
        world.runFor(Duration.ofMillis(10));
        server.call("PING");
        world.network().onSend(_ -> aofAtReply = aof(server.disk().crash(_ -> 0)));
        aSetRuns();
        server.call("CONFIG SET maxmemory 1");
        server.call("PING");
        aGateRefusesTheNextSet();
        aReadStillPasses();
    }

    /// **A SET runs.** The decoded request passes each gate, and storage's handler stores the value. The executor's `end`
    /// hands the effect to persistence, and `finishRound` writes the AOF before it sends the reply.
    private void aSetRuns() {
        assertThat(server.call("SET ann tea")).isEqualTo(Reply.OK);
        assertThat(server.inspector().preview("ann")).contains("tea");
        assertThat(aofAtReply).as("the AOF on disk when the reply was sent").isEqualTo("SELECT 0 SET ann tea");
    }

    /// **A gate refuses the next SET.** `maxmemory` is now one byte, so the gate `memory` has joined the chain. Its error is
    /// the reply: neither the later gates nor the handler run, and the AOF stays the same.
    private void aGateRefusesTheNextSet() {
        assertThat(server.call("SET ann coffee"))
                .isEqualTo(Reply.error("OOM command not allowed when used memory > 'maxmemory'."));
        assertThat(server.inspector().preview("ann")).contains("tea");
        assertThat(aof(server.disk())).isEqualTo("SELECT 0 SET ann tea");
    }

    /// **A read still passes.** GET stores nothing, so the same gate lets it through. It returns the old value, and has no
    /// effect to log.
    private void aReadStillPasses() {
        assertThat(server.call("GET ann")).isEqualTo(Reply.bulk("tea"));
        assertThat(aof(server.disk())).isEqualTo("SELECT 0 SET ann tea");
    }

    /// The logged words, without RESP's lengths.
    private static String aof(LosingDisk disk) {
        String resp = disk.contents().get(LosingDisk.root().resolve("appendonlydir/appendonly.aof.1.incr.aof")).toLatin1();
        return String.join(" ", resp.lines().filter(line -> !line.matches("[*$]\\d+")).toList());
    }
}
