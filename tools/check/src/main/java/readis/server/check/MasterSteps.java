package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

/// The steps in which the checker is the master, and the program is its replica.
///
/// Whether two writes arrive in one read or in two is normally a matter of timing. So that no verdict depends on it, the
/// master collects what it sends until the next step that is not a send, and then writes it at once or byte by byte.
final class MasterSteps implements Closeable {

    private static final String SUBJECT = "The replica's command to its master";
    private static final List<Step> HANDSHAKE = Step.parse(List.of(
            "-- the master receives PING --", "PONG",
            "-- the master receives REPLCONF listening-port {port} --", "OK",
            "-- the master receives REPLCONF capa psync2 --", "OK"));

    private final StageRun run;
    private final ServerSocketChannel listener = ServerSocketChannel.open();
    private final StringBuilder unsent = new StringBuilder();
    private boolean writesSingleBytes;
    /// Null while the replica is not connected.
    private Link link;
    private long offset;

    MasterSteps(StageRun run) throws IOException {
        this.run = run;
        listener.bind(new InetSocketAddress(Target.ADDRESS, 0)).configureBlocking(false);
        run.values().bind("peer", listener.socket().getLocalPort());
    }

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("-- the master answers PING and REPLCONF --", _ -> run.perform(HANDSHAKE, rules())),
                new Step.Rule("-- a new master begins a full resync --", _ -> beginFullResync()),
                new Step.Rule("-- the master waits until the replica has caught up --", _ -> awaitReplica()),
                new Step.Rule("-- the master receives no replies --", _ -> expectNoReplies()),
                new Step.Rule("-- the master receives REPLCONF ACK (.*) --", step -> expectAck(step.text(1))),
                new Step.Rule("-- the master receives (.*) --", step -> answer(step.text(1), step.body())),
                new Step.Rule("-- the master sends a snapshot --", step -> sendSnapshot(step.body())),
                new Step.Rule("-- the master sends --", step -> propagate(step.body())),
                new Step.Rule("-- the master sends (\\d+) times (.*) --", this::propagateMany),
                new Step.Rule("-- the master sends the recording --", _ -> playBack(run.recording())),
                new Step.Rule("-- the master writes one byte at a time --", _ -> writesSingleBytes = true),
                new Step.Rule("-- the master cuts the link --", _ -> cut()));
    }

    /// Writes what the master has to send, unless `next` adds to it.
    void flushBefore(Step next) throws IOException {
        if (!next.line().startsWith("-- the master sends")) {
            flush();
        }
    }

    private void flush() throws IOException {
        String bytes = unsent.toString();
        unsent.setLength(0);
        if (writesSingleBytes) {
            for (int i = 0; i < bytes.length(); i++) {
                link().sendSeparately(bytes.substring(i, i + 1), run.deadline());
            }
        } else if (!bytes.isEmpty()) {
            link().send(bytes, run.deadline());
        }
    }

    private Link link() throws IOException {
        Deadline deadline = Deadline.after(run.target().connectTimeout());
        while (link == null) {
            SocketChannel accepted = listener.accept();
            if (accepted != null) {
                link = new Link(accepted);
            } else if (!run.target().isRunning() || !deadline.allowsRetry() || run.target().waitsOnOtherPort()) {
                throw new StageFailure("The program did not connect to its master at %s:%s%s.\n%s".formatted(
                        Target.HOST, run.values().of("peer"), deadline.isOver() ? " " + deadline.within() : "",
                        run.target().otherPort().map(Target::wrongPort)
                                .orElse("Does it find --replicaof after other flags? Host and port are one argument.")));
            }
        }
        return link;
    }

    private void answer(String command, List<String> reply) throws IOException {
        flush();
        Received received = link().receive(run.deadline());
        boolean hasMoreCapabilities = command.startsWith("REPLCONF capa") && received.isCommand("REPLCONF", "capa")
                && Resp.items(received.reply()).contains(Resp.bulk("psync2"));
        if (hasMoreCapabilities) {
            received.require(SUBJECT, actual -> actual);
        } else {
            received.requireCommand(SUBJECT, run.values().words(command));
        }
        reply(reply);
    }

    private void reply(List<String> lines) {
        for (String line : lines) {
            List<String> words = run.values().words(line);
            if (words.getFirst().equals("FULLRESYNC")) {
                offset = Long.parseLong(words.getLast());
            }
            run.transcript().add(run.values().show(line));
            unsent.append('+').append(String.join(" ", words)).append("\r\n");
        }
    }

    private void sendSnapshot(List<String> entries) {
        String snapshot = Snapshot.of(entries.stream().map(run.values()::words).toList());
        entries.forEach(entry -> run.transcript().add(run.values().show(entry)));
        appendSnapshot(snapshot);
    }

    private void appendSnapshot(String snapshot) {
        unsent.append('$').append(snapshot.length()).append("\r\n").append(snapshot);
    }

    private void appendToStream(String bytes) {
        offset += bytes.length();
        unsent.append(bytes);
    }

    /// Drops the link to an earlier instance of the program first. Any PSYNC is accepted, since a former master may offer
    /// its own history.
    private void beginFullResync() throws IOException {
        cut();
        run.perform(HANDSHAKE, rules());
        flush();
        Received request = link().receive(run.deadline());
        if (!request.isCommand("PSYNC")) {
            request.requireCommand(SUBJECT, List.of("PSYNC", "?", "-1"));
        }
        run.transcript().add("-- the master receives PSYNC --");
        reply(List.of("FULLRESYNC {replid} 0"));
    }

    private void playBack(Recording recording) {
        recording.showIn(run.transcript());
        appendSnapshot(recording.snapshot());
        appendToStream(recording.stream());
    }

    private void propagateMany(Step.Arguments step) {
        for (int i = 1; i <= step.number(1); i++) {
            appendToStream(run.encode(step.text(2).replace("{i}", String.valueOf(i))));
        }
    }

    /// The PING makes the offset differ from that of any earlier ACK.
    private void awaitReplica() throws IOException {
        propagate(List.of("PING", "REPLCONF GETACK *"));
        flush();
        expectAck("{offset}");
    }

    /// `{offset}` becomes the offset that the replica should report next.
    private void propagate(List<String> commands) {
        for (String command : commands) {
            long before = offset;
            appendToStream(run.encode(command));
            run.values().bind("offset", command.startsWith("REPLCONF GETACK") ? before : offset);
            run.transcript().add("%-50s (offset %s to %s)".formatted(run.values().show(command), before, offset));
        }
    }

    /// Redis also sends an ACK every second, so ACKs for earlier offsets may come first.
    private void expectAck(String template) throws IOException {
        String wanted = run.values().expand(template);
        Deadline deadline = run.deadline();
        Received received = next(deadline);
        while (isAckBelow(received, Long.parseLong(wanted)) && link().hasInput(deadline)) {
            received = next(deadline);
        }
        received.requireCommand(SUBJECT, List.of("REPLCONF", "ACK", wanted));
    }

    private void expectNoReplies() throws IOException {
        Deadline silence = Deadline.forSilence();
        for (link().skipKeepAlives(silence); link().hasInput(silence); link().skipKeepAlives(silence)) {
            Received received = next(run.deadline());
            if (!received.isCommand("REPLCONF", "ACK")) {
                throw new StageFailure("A replica must not reply to the commands that its master sends.\n"
                        + ByteDiff.draw("", received.bytes()));
            }
        }
    }

    private Received next(Deadline deadline) throws IOException {
        link().skipKeepAlives(deadline);
        return link().receive(deadline);
    }

    private static boolean isAckBelow(Received received, long limit) {
        return received.isCommand("REPLCONF", "ACK") && received.word(2).matches("\\d{1,18}")
                && Long.parseLong(received.word(2)) < limit;
    }

    private void cut() throws IOException {
        if (link != null) {
            link.close();
            link = null;
        }
    }

    @Override
    public void close() throws IOException {
        cut();
        listener.close();
    }
}
