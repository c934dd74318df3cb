package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.UnrecoverableException;
import readis.protocol.command.Command;
import readis.server.SteppedServer;

/// The end of one connection, and what it leaves untouched.
class ConnectionEndProperties {

    enum Ending { MALFORMED, QUIT, HALF_CLOSE, BUG }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-7")
    void theEndOfAConnectionAffectsOnlyItsLaterRequests(@ForAll @IntRange(max = 2) int before, @ForAll Ending ending,
            @ForAll("windows") int replyWindow) throws IOException {
        SteppedServer server = SteppedServer.started();
        SocketClient client = server.dial();
        SocketClient other = server.dial();
        client.fromServer.window(replyWindow);
        client.send(Collections.nCopies(before, "INCR n").toArray(String[]::new));
        List<String> expected = new ArrayList<>(IntStream.rangeClosed(1, before).mapToObj(String::valueOf).toList());

        switch (ending) {
            case MALFORMED -> {
                client.sendBytes("*1\r\n+x\r\nINCR n\r\n");
                expected.add("ERR Protocol error: expected '$', got '+'");
            }
            case QUIT -> {
                client.send("QUIT", "INCR n");
                expected.add("OK");
            }
            case HALF_CLOSE -> client.shutdownOutput();
            case BUG -> {
                server.add(Command.named("bug").runs((_, _) -> {
                    throw new IllegalStateException("a bug in a command");
                }));
                server.settle();
                client.send("BUG", "INCR n");
            }
        }
        server.settle();

        assertThat(client.takeReplies()).isEqualTo(expected);
        assertThat(client.isDisconnected()).isTrue();
        assertThat(other.ask("INCRBY n 0")).containsExactly("" + before);
        assertThat(server.clients.all()).containsExactly(other.client());
    }

    /// How many bytes fit into the socket at a time: part of a reply, more than one reply, or all of them.
    @Provide
    Arbitrary<Integer> windows() {
        return Arbitraries.of(1, 7, 1000);
    }

    @Example
    void aBlockedClientThatDisconnectsIsGivenNoElement() {
        SteppedServer server = SteppedServer.started();
        SocketClient consumer = server.dial();
        consumer.fromServer.window(0);
        consumer.ask("ECHO unread", "BLPOP jobs 0");
        consumer.close();
        server.settle();
        assertThat(server.dial().ask("RPUSH jobs a", "LLEN jobs")).containsExactly("1", "1");
    }

    @Example
    void aProtocolErrorObeysClientReplyOff() {
        SteppedServer server = SteppedServer.started();
        SocketClient client = server.dial();
        client.sendBytes("CLIENT REPLY OFF\r\n*x\r\n");
        server.settle();
        assertThat(client.takeReplies()).isEmpty();
        assertThat(client.isDisconnected()).isTrue();
    }

    @Example
    void anUnrecoverableFailureEndsTheLoop() {
        SteppedServer server = SteppedServer.started();
        server.add(Command.named("panic").runs((_, _) -> {
            throw new UnrecoverableException("the AOF cannot be written");
        }));
        SocketClient client = server.dial();
        assertThatThrownBy(() -> client.ask("PANIC")).isInstanceOf(UnrecoverableException.class);
    }

    @Example
    void runningOutOfHeapBetweenCommandsClosesOnlyThatConnection() {
        SteppedServer server = SteppedServer.started();
        SocketClient client = server.dial();
        SocketClient other = server.dial();
        client.client().connection().streams(() -> {
            throw new OutOfMemoryError("simulated");
        }, () -> { }, () -> 0);

        assertThat(client.ask("ECHO discarded")).isEmpty();
        assertThat(client.isDisconnected()).isTrue();
        assertThat(other.ask("ECHO served")).containsExactly("served");
    }

    @Example
    void aChangeThatRunsOutOfHeapEndsTheLoop() {
        SteppedServer server = SteppedServer.started();
        server.add(Command.named("large").runs((_, _) -> {
            server.keyspace.effects().changed(1);
            throw new OutOfMemoryError("simulated");
        }));
        SocketClient client = server.dial();
        client.send("LARGE");

        assertThatThrownBy(server::round).isInstanceOf(OutOfMemoryError.class);
    }
}
