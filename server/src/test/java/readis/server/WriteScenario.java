package readis.server;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import readis.persistence.LosingDisk;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.server.execution.CommandOrigin;
import readis.server.network.InMemoryNetwork.Segment;
import readis.server.network.SocketClient;

/// Makes writes run in each part of the event loop's round, and looks at the server at the moment when it sends their
/// replies. Write 1 creates the key `k1`, and its reply contains 7001.
final class WriteScenario {

    /// How a write comes to run, or its reply to be sent.
    enum Way {
        ON_ARRIVAL, IN_A_TRANSACTION, IN_A_SCRIPT, BEHIND_A_LARGE_WRITE, UNBLOCKED_BY_A_CLIENT, // in serveReady
        UNBLOCKED_BY_A_TASK,                                                                    // in tasks.run
        AFTER_A_PAUSE, AFTER_A_SNAPSHOT_HAS_ITS_KEY,                                            // in resumeClients
        UNBLOCKED_BY_THE_CONSOLE,                                                               // in adminQueue.run
        BEHIND_A_BLOCKED_COMMAND, IN_THE_NEXT_TURN,                                             // in runKept
        UNBLOCKED_BY_A_MODULE,                                                                  // in beforeSleep
        BEFORE_A_SLOW_SCRIPT                                                                    // answered by NestedRound
    }

    private static final String CLIENTS = "127.0.0.2";
    private static final int MAX_ROUNDS = 1000;

    final SteppedServer server = SteppedServer.on(new LosingDisk(), "appendonly yes", "appendfsync always", "save",
            "rdbcompression no", "repl-timeout 3600");
    private final Map<String, StringBuilder> sent = new HashMap<>();
    private final List<Write> unacknowledged = new ArrayList<>();
    private final List<String> transcript = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /// Connects a client whose socket never fills.
    SocketClient dial(String ip) {
        server.network.link(InetAddress.ofLiteral(SteppedServer.IP), InetAddress.ofLiteral(ip)).window(Integer.MAX_VALUE);
        return server.dial(ip);
    }

    /// What has been sent to this address since [#run] began.
    String sentTo(String ip) {
        return sent.getOrDefault(ip, new StringBuilder()).toString();
    }

    /// Runs one write in each of the ways. Unless it is saving, the last round of one is usually the first of the next.
    ///
    /// @param isSaving makes each write's round slow and begins a snapshot in it, so that [Pacing#catchUp] sends replies too
    /// @param isSafe is asked about a write's key as its reply is sent
    /// @param otherwise ends the sentence that reports an unsafe write
    void run(List<Way> ways, boolean isSaving, Predicate<String> isSafe, String otherwise) {
        server.addStall();
        if (isSaving) {
            server.run(IntStream.range(0, 30).mapToObj(" old%s x"::formatted).collect(joining("", "MSET", "")));
            server.time.advanceAtEachReading(Duration.ofNanos(100_000));
        }
        List<Write> writes = IntStream.rangeClosed(1, ways.size()).mapToObj(Write::new).toList();
        server.network.onSend(segment -> observe(segment, isSafe, otherwise));
        IntStream.range(0, ways.size()).forEach(index -> writes.get(index).begin(ways.get(index), isSaving));
        for (int round = 0; round < MAX_ROUNDS && !unacknowledged.isEmpty(); round++) {
            server.round();
        }
        assertThat(violations).withFailMessage(violations::getFirst).isEmpty();
        assertThat(unacknowledged).withFailMessage(() -> report("No reply to " + unacknowledged.getFirst().line)).isEmpty();
    }

    /// Does not throw, because a running script would turn that into an error reply.
    private void observe(Segment segment, Predicate<String> isSafe, String otherwise) {
        String ip = segment.to().getAddress().getHostAddress();
        String text = segment.text();
        sent.computeIfAbsent(ip, _ -> new StringBuilder()).append(text);
        for (Write write : List.copyOf(unacknowledged)) {
            if (ip.equals(CLIENTS) && text.contains(write.value + "\r\n")) {
                unacknowledged.remove(write);
                if (!isSafe.test(write.key)) {
                    violations.add(report("The server acknowledged `%s`, but %s.".formatted(write.line, otherwise)));
                }
            }
        }
    }

    private String report(String sentence) {
        return sentence + "\nUntil then:\n" + String.join("\n", transcript).indent(4);
    }

    private String note(String sender, String request) {
        transcript.add(sender + "> " + request);
        return request;
    }

    /// Runs a round, in which the write must wait, and lets a tick become due.
    private void roundAnd100Millis() {
        server.round();
        server.time.advance(Duration.ofMillis(100));
        transcript.add("-- a round runs, and 100 ms pass --");
    }

    /// One write, with a client that sends it and one that makes it wait or go on.
    private final class Write {

        private final SocketClient writer = dial(CLIENTS);
        private final SocketClient other = dial(CLIENTS);
        private final int number;
        private final String key;
        private final String value;
        private String line;

        Write(int number) {
            this.number = number;
            key = "k" + number;
            value = "700" + number;
            line = "INCRBY %s %s".formatted(key, value);
        }

        void begin(Way way, boolean isSaving) {
            unacknowledged.add(this);
            String big = "big" + number;
            switch (way) {
                case ON_ARRIVAL -> send(line);
                case IN_A_TRANSACTION -> send("MULTI", line, "EXEC");
                case IN_A_SCRIPT -> send("EVAL return(redis.call('INCRBY','%s',%s)) 0".formatted(key, value));
                // The replication stream is sent in pieces of 256 KB.
                case BEHIND_A_LARGE_WRITE -> send("EVAL redis.call('SET','big',string.rep('x',600000)) 0", "DEL big", line);
                case UNBLOCKED_BY_A_CLIENT -> other.send(block("other" + number));
                case UNBLOCKED_BY_A_TASK -> {
                    String push = block("task");
                    server.loop().execute(() -> server.connect().send(push));
                }
                case AFTER_A_PAUSE -> {
                    send("CLIENT PAUSE 50 WRITE", line);
                    roundAnd100Millis();
                }
                case AFTER_A_SNAPSHOT_HAS_ITS_KEY ->
                        send("SETRANGE " + big + " 200000 x", "BGSAVE", "MULTI", "APPEND " + big + " x", line, "EXEC");
                case UNBLOCKED_BY_THE_CONSOLE -> {
                    String push = block("console");
                    server.adminServices().queue().add(() -> server.connect().send(push));
                }
                case BEHIND_A_BLOCKED_COMMAND -> {
                    send("BLPOP nothing 0.05", line);
                    roundAnd100Millis();
                }
                // A client's turn ends after 1 MB of replies.
                case IN_THE_NEXT_TURN -> send("SETRANGE big 1048576 x", "GETDEL big", line);
                // As from a module's timer: no request follows, after which the blocked client would be served.
                case UNBLOCKED_BY_A_MODULE -> {
                    Request push = Request.of(block("module").split(" ", -1));
                    server.loop().execute(() -> server.run(CommandOrigin.MODULE, new Session(0, true), push));
                }
                // A slow script answers BUSY, so it must not meet the other writes.
                case BEFORE_A_SLOW_SCRIPT -> {
                    server.settle();
                    send(line);
                    other.send(note("other" + number, SteppedServer.SLOW_SCRIPT));
                    server.settle();
                }
            }
            if (isSaving) {
                List.of("BGSAVE", "STALL").forEach(request -> other.send(note("other" + number, request)));
                server.settle();
            }
        }

        /// Makes the write a BLMOVE that waits. Returns the push that unblocks it, which `pusher` will run.
        private String block(String pusher) {
            line = "BLMOVE list%s %s LEFT LEFT 0".formatted(number, key);
            send(line);
            roundAnd100Millis();
            return note(pusher, "RPUSH list%s %s".formatted(number, value));
        }

        private void send(String... lines) {
            List.of(lines).forEach(request -> writer.send(note("writer" + number, request)));
        }
    }
}
