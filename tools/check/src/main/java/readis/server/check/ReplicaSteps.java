package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Reply;

/// The steps in which the program is the master. A numbered client becomes the replica with that number.
final class ReplicaSteps implements Closeable {

    private static final String HANDSHAKE = """
            #> PING
            PONG
            #> REPLCONF listening-port {peer}
            OK
            #> REPLCONF capa psync2
            OK
            """;
    private static final String FULL_SYNC = HANDSHAKE + """
            #> PSYNC ? -1
            FULLRESYNC <replid> <offset>
            -- replica # receives a snapshot --
            """;

    private final StageRun run;
    private final ClientSteps clients;
    private final Map<Integer, ReplicaStream> streams = new TreeMap<>();
    private final Map<Integer, String> snapshots = new TreeMap<>();

    ReplicaSteps(StageRun run) {
        this.run = run;
        clients = new ClientSteps(run);
    }

    /// Includes the rules for ordinary clients.
    List<Step.Rule> rules() {
        return Stream.concat(Stream.of(
                new Step.Rule("> WAIT .*", step -> requestWait(new Step(step.text(0), step.body()))),
                new Step.Rule("-- replica (\\d) sends PING and REPLCONF --", step -> perform(HANDSHAKE, step.text(1))),
                new Step.Rule("-- replica (\\d) synchronizes --", step -> perform(FULL_SYNC, step.text(1))),
                new Step.Rule("-- replica (\\d) receives a snapshot --", step -> expectSnapshot(step.number(1))),
                new Step.Rule("-- replica (\\d) receives nothing more --", step -> expectSilence(step.number(1))),
                new Step.Rule("-- replica (\\d) receives (.*) --", step -> expect(step.number(1), step.text(2))),
                new Step.Rule("-- replica (\\d) falls behind --", step -> stream(step.number(1)).fallBehind()),
                new Step.Rule("-- replica (\\d) cuts the link --", step -> cut(step.number(1)))),
                clients.rules().stream()).toList();
    }

    private void perform(String script, String replica) throws IOException {
        run.perform(Step.parse(script.replace("#", replica).lines().toList()), rules());
    }

    /// The reply to WAIT depends on the replicas, so a failure says where they are.
    private void requestWait(Step request) throws IOException {
        try {
            request.run(clients.rules());
        } catch (StageFailure failure) {
            throw new StageFailure(failure.getMessage() + streams.entrySet().stream()
                    .map(stream -> "\nReplica " + stream.getKey() + " " + stream.getValue().status() + ".")
                    .collect(Collectors.joining()));
        }
    }

    /// Starts to follow the replication stream at `{offset}`, unless the replica already does.
    ReplicaStream stream(int replica) throws IOException {
        if (!streams.containsKey(replica)) {
            long offset = Long.parseLong(run.values().of("offset"));
            streams.put(replica, new ReplicaStream(run.target().client(replica), offset, run.checker().timeout(),
                    ack -> run.transcript().add("(replica %s answers GETACK with ACK %s)".formatted(replica, ack))));
        }
        return streams.get(replica);
    }

    private void expectSnapshot(int replica) throws IOException {
        Link link = run.target().client(replica);
        Deadline deadline = run.deadline();
        int length = snapshotLength(link, deadline);
        String snapshot = link.take(length, deadline);
        if (snapshot.length() < length) {
            throw new StageFailure("The master announced a snapshot of %s bytes, but sent only %s:\n  %s"
                    .formatted(length, snapshot.length(), Resp.escape(snapshot)));
        }
        Snapshot.requireFraming(snapshot);
        snapshots.put(replica, snapshot);
        run.recording().startWith(snapshot);
        stream(replica);
    }

    String snapshot(int replica) {
        return snapshots.get(replica);
    }

    private static int snapshotLength(Link link, Deadline deadline) {
        link.skipKeepAlives(deadline);
        String header = "";
        while (header.matches("(\\$\\d{0,6}\r?)?")) {
            if (!link.hasInput(deadline)) {
                throw link.unfinished(header, deadline).mismatch("The snapshot", "$<length>\r\nREDIS...");
            }
            header += link.take(1, deadline);
        }
        if (!header.matches("\\$\\d+\r\n")) {
            throw Received.incomplete(header + link.take(Link.MAX_MESSAGE, Deadline.forSilence()),
                    "it must begin with its length, which must be less than 1 MB")
                    .mismatch("The snapshot", "$<length>\r\nREDIS...");
        }
        return Integer.parseInt(header.substring(1).strip());
    }

    private void expect(int replica, String command) throws IOException {
        Deadline deadline = run.deadline();
        Received received = stream(replica).next(deadline).orElseGet(() -> Received.nothing(deadline));
        if (received.reply() instanceof Reply.Simple) {
            throw new StageFailure("After the snapshot, a master sends only commands, and no reply to PSYNC or an ACK.\n"
                    + ByteDiff.draw(run.encode(command), received.bytes()));
        }
        received.requireCommand("The command for replica " + replica, run.values().words(command));
    }

    private void expectSilence(int replica) throws IOException {
        Optional<Received> extra = stream(replica).next(Deadline.forSilence());
        if (extra.isPresent()) {
            throw new StageFailure(extra.get().bytes().isEmpty() ? "The master closed its link to replica " + replica + "."
                    : "Replica " + replica + " should receive nothing here.\n" + ByteDiff.draw("", extra.get().bytes()));
        }
    }

    private void cut(int replica) throws IOException {
        run.values().bind("offset", streams.remove(replica).stop());
        run.target().disconnect(replica);
    }

    @Override
    public void close() {
        streams.values().forEach(ReplicaStream::stop);
    }
}
