package readis.client;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import readis.protocol.Reply;

/// Runs the REPL with its line editor in this thread, on keys that have all been typed ahead.
final class KeyboardSession {

    static final String ENTER = "\r";
    static final String UP = "\033[A";
    /// The server never replies to this command, and the user presses Ctrl-C.
    static final String CANCELLED = "BLPOP q 0";

    private KeyboardSession() {
    }

    static String pasted(List<String> lines) {
        return "\033[200~" + String.join(ENTER, lines) + "\033[201~" + ENTER;
    }

    /// Returns the user's requests that the server received.
    static List<String> run(String keys, Optional<Path> history) throws IOException {
        InputStream keyboard = new ByteArrayInputStream(keys.getBytes(StandardCharsets.UTF_8));
        OutputStream ignored = OutputStream.nullOutputStream();
        try (Terminal terminal = new DumbTerminal("test", "ansi", keyboard, ignored, StandardCharsets.UTF_8)) {
            terminal.setSize(Size.of(100, 30));
            ScriptedServer server = new ScriptedServer(request -> answer(request, terminal));
            try (ReplSession session = OurClient.repl(server, ReplyFormatter.TERMINAL)) {
                Repl.run(terminal, Repl.editor(terminal, history, session, false), session);
            }
            return server.heard().stream().filter(line -> !line.matches("COMMAND DOCS|INFO replication")).toList();
        }
    }

    private static List<Reply> answer(String request, Terminal terminal) {
        if (request.equals(CANCELLED)) {
            terminal.raise(Terminal.Signal.INT);
            return List.of();
        }
        return List.of(Reply.OK);
    }
}
