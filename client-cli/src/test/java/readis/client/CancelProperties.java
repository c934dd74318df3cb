package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Ctrl-C drops what has not run yet, and nothing that is typed afterwards.
class CancelProperties {

    @Property
    @Law("CLI-10")
    void pastedLinesRunUpToCtrlCOrQuit(@ForAll @IntRange(max = 2) int position, @ForAll boolean quits) throws IOException {
        List<String> lines = new ArrayList<>(List.of("DEL a", "DEL b"));
        lines.add(position, quits ? "quit" : KeyboardSession.CANCELLED);
        String keys = KeyboardSession.pasted(lines) + "GET later" + KeyboardSession.ENTER;
        List<String> ending = quits ? List.of() : List.of(KeyboardSession.CANCELLED, "GET later");
        assertThat(KeyboardSession.run(keys, Optional.empty())).isEqualTo(Inputs.concat(lines.subList(0, position), ending));
    }

    /// No request gets a reply: either the user cancels it, or the server closes the connection.
    @Property
    @Law("CLI-12")
    void onlyCtrlCReconnectsAtOnce(@ForAll @Size(2) List<Boolean> cancellations, @ForAll boolean isShutdown) {
        AtomicReference<ReplSession> running = new AtomicReference<>();
        ScriptedServer server = new ScriptedServer(line -> {
            if (line.endsWith("cancelled")) {
                running.get().interrupt();
            }
            return List.of();
        });
        running.set(OurClient.repl(server, ReplyFormatter.RAW));
        for (boolean isCancelled : cancellations) {
            running.get().run((isShutdown ? "SHUTDOWN" : "PING") + (isCancelled ? " cancelled" : ""));
            assertThat(running.get().nextPrompt()).isEqualTo(isCancelled ? "127.0.0.1:6379> " : "not connected> ");
        }
    }

    /// Ctrl-C comes while a reply is printed, when no request is waiting.
    @Property
    @Law("CLI-10")
    void aRepetitionRunsUpToCtrlC(@ForAll @IntRange(min = 1, max = 3) int replies) {
        ScriptedServer server = new ScriptedServer(_ -> List.of(Reply.OK));
        AtomicReference<ReplSession> running = new AtomicReference<>();
        ReplyFormatter interrupting = _ -> {
            if (server.heard().size() == replies) {
                running.get().interrupt();
            }
            return Bytes.EMPTY;
        };
        running.set(OurClient.repl(server, interrupting));
        running.get().run("100 INCR n");
        assertThat(server.heard()).hasSize(replies);
    }
}
