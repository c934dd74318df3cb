package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.protocol.Request;
import readis.server.SteppedServer;

/// The console's replies leave through another thread. At the moment when that thread gets one, what it promises must
/// already be true.
public class ConsoleReplyProperties {

    @Property
    @Law("PER-20")
    void aCrashLosesNoWriteThatTheConsoleHasAcknowledged(@ForAll boolean isBlocked) {
        SteppedServer server = SteppedServer.on(new LosingDisk(), "appendonly yes", "appendfsync always");
        BooleanSupplier survivesCrash =
                () -> SteppedServer.on(server.machine.crash(_ -> 0), "appendonly yes").run("EXISTS typed").equals("1");
        assertThat(holdsAtReply(server, isBlocked, survivesCrash))
                .withFailMessage("The console acknowledged a write, but a crash at that moment loses it.")
                .isTrue();
    }

    @Property
    @Law("SRV-24")
    void aReplicaIsSentAWriteBeforeTheConsoleAcknowledgesIt(@ForAll boolean isBlocked) {
        SteppedServer server = SteppedServer.started();
        server.dial().send("PSYNC ? -1");
        server.runFor(2000);
        StringBuilder sent = new StringBuilder();
        server.network.onSend(segment -> sent.append(segment.text()));
        assertThat(holdsAtReply(server, isBlocked, () -> sent.toString().contains("\r\ntyped\r\n")))
                .withFailMessage("The console acknowledged a write, but a replica has not been sent it yet.")
                .isTrue();
    }

    /// Creates the key `typed` through the console: at once, or by a command that waits for another client's push.
    private static boolean holdsAtReply(SteppedServer server, boolean isBlocked, BooleanSupplier promise) {
        Request write = isBlocked ? Request.of("BLMOVE", "list", "typed", "LEFT", "LEFT", "0")
                : Request.of("SET", "typed", "v");
        CompletableFuture<Boolean> held = new AdminClient(server.adminServices(), "127.0.0.1:40000", true)
                .submit(List.of(write)).thenApply(_ -> promise.getAsBoolean());
        server.round();
        if (isBlocked) {
            server.run("RPUSH list v");
        }
        assertThat(held).as("the console's reply").isDone();
        return held.join();
    }
}
