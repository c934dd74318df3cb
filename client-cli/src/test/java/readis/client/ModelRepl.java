package readis.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import readis.client.ModelSession.Execution;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The real REPL, with `-c`, on connections that a test can disrupt. Each leads to a new [ModelSession].
final class ModelRepl {

    /// The reasons for a new connection.
    enum Disruption { CLOSED_WHILE_IDLE, NO_REPLY, OUTAGE, CTRL_C, CONNECT, MOVED, ASK }

    /// The names of the commands that the server refuses at present.
    final Set<String> refusedCommands = new HashSet<>();

    private final List<Execution> executions = new ArrayList<>();
    private final Map<String, Runnable> faults = new HashMap<>();
    private final ReplSession repl;
    private Link link = new Link();
    private boolean isDown;

    ModelRepl(String options) {
        Target target = Arguments.parse(Inputs.words(options).toArray(String[]::new), Optional.empty()).target();
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        repl = new ReplSession(target, _ -> open(), true, ReplyFormatter.RAW, new Screen(ignored, ignored), () -> 0);
        repl.connect();
    }

    /// Types lines that are separated by semicolons, and returns what the server executed meanwhile.
    List<Execution> type(String lines) {
        executions.clear();
        for (String line : lines.split(";", -1)) {
            repl.clearInterrupt();
            repl.run(line);
        }
        return List.copyOf(executions);
    }

    /// The connection breaks while the request is on its way.
    void typeAndLose(String line) {
        typeWithFault(line, () -> link.close());
    }

    void typeDuringOutage(String line) {
        link.close();
        isDown = true;
        type(line);
        isDown = false;
    }

    /// The request is redirected to a node that is down, and that is up again afterwards.
    void typeAndRedirectInVain(String line) {
        typeWithFault(line, () -> {
            link.replies.add(Reply.error("MOVED 1 other:7001"));
            isDown = true;
        });
        isDown = false;
    }

    void disrupt(Disruption disruption) {
        switch (disruption) {
            case CLOSED_WHILE_IDLE -> link.close();
            case NO_REPLY -> typeAndLose("PING");
            case OUTAGE -> typeDuringOutage("PING");
            case CTRL_C -> typeWithFault("PING", repl::interrupt);
            case CONNECT -> type("connect other 7000");
            case MOVED, ASK -> typeWithFault("GET far", () -> link.replies.add(Reply.error(disruption + " 1 other:7001")));
        }
    }

    String prompt() {
        return repl.nextPrompt();
    }

    /// The server's side of the latest connection.
    ModelSession session() {
        return link.session;
    }

    private void typeWithFault(String line, Runnable fault) {
        faults.put(line, fault);
        type(line);
        faults.clear();
    }

    private Connection open() throws IOException {
        if (isDown) {
            throw new IOException("Connection refused");
        }
        link = new Link();
        return link;
    }

    private final class Link implements Connection {
        private final ModelSession session = new ModelSession(refusedCommands, executions::add);
        private final Deque<Reply> replies = new ArrayDeque<>();
        private boolean isOpen = true;

        @Override
        public void send(Request request) {
            if (faults.containsKey(request.toString())) {
                faults.remove(request.toString()).run();
            } else if (isOpen) {
                replies.add(session.answer(request.toString()));
            }
        }

        @Override
        public Reply receive() throws IOException {
            return poll().orElseThrow(() -> new AssertionError("The client would wait forever"));
        }

        @Override
        public Optional<Reply> poll() throws IOException {
            if (!isOpen) {
                throw new EOFException("Server closed the connection");
            }
            return Optional.ofNullable(replies.poll());
        }

        @Override
        public void close() {
            isOpen = false;
        }
    }
}
