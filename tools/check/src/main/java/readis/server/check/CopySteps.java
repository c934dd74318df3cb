package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import readis.protocol.Reply;

/// The steps that compare a copy of the data with the original: the program after a restart, or a replica.
///
/// A master may rewrite a command before it propagates it, so the replication stream is not compared with the requests.
/// Instead Readis loads the snapshot and runs the stream, and its data is compared. A stage that leaves the formats open
/// makes a [Recording].
final class CopySteps implements Closeable {

    static final String COMPARE_REPLICA = "-- replica (\\d) gives the noted replies --";
    static final String ASK_REPLICA = "-- replica (\\d) answers (.*) --";

    private interface CommandConsumer {
        void accept(Received command, Deadline deadline) throws IOException;
    }

    private final StageRun run;
    private final ReplicaSteps replicas;
    /// The replies to the reads that were noted, by command.
    private final Map<String, Reply> noted = new LinkedHashMap<>();
    private final Map<Integer, Reference> copies = new HashMap<>();

    CopySteps(StageRun run, ReplicaSteps replicas) {
        this.run = run;
        this.replicas = replicas;
    }

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("-- note the reply to (.*) --", step -> note(step.text(1))),
                new Step.Rule("-- the noted replies are the same --", _ -> compareWithProgram()),
                new Step.Rule(COMPARE_REPLICA, step -> compareWithReplica(step.number(1))),
                new Step.Rule("-- replica (\\d) records everything up to that marker --",
                        step -> readUpToMarker(step.number(1), (command, _) -> run.recording().add(command))),
                new Step.Rule(ASK_REPLICA, this::askReplica));
    }

    private void note(String read) throws IOException {
        noted.put(read, run.ask(read).reply());
    }

    private void compareWithProgram() throws IOException {
        for (Map.Entry<String, Reply> read : noted.entrySet()) {
            run.target().client(1).ask(run.encode(read.getKey()), run.deadline())
                    .require(subject(read.getKey(), "now"), _ -> read.getValue());
        }
    }

    private void compareWithReplica(int replica) throws IOException {
        Reference copy = caughtUp(replica);
        for (Map.Entry<String, Reply> read : noted.entrySet()) {
            require(copy, read.getKey(), "on replica " + replica, _ -> read.getValue());
        }
    }

    private void askReplica(Step.Arguments step) throws IOException {
        require(caughtUp(step.number(1)), step.text(2), "on replica " + step.number(1), run.expectation(step.body()));
    }

    private void require(Reference copy, String command, String where, Expectation expectation) throws IOException {
        Reply reply = copy.ask(1, run.encode(command));
        new Received(reply, Resp.encode(reply), "").require(subject(command, where), expectation);
    }

    private String subject(String command, String where) {
        return "The reply to `" + run.values().show(command) + "` " + where;
    }

    /// Writes a marker to the master, and runs the replica's stream up to that marker.
    private Reference caughtUp(int replica) throws IOException {
        if (!copies.containsKey(replica)) {
            Snapshot.requireValid(replicas.snapshot(replica));
            copies.put(replica, Reference.start(run.checker(), replicas.snapshot(replica)));
            copies.get(replica).awaitLoading();
        }
        run.ask("SET {marker} {marker}");
        readUpToMarker(replica, (command, deadline) -> apply(command, copies.get(replica), deadline));
        return copies.get(replica);
    }

    /// Ends after `SET {marker}`, or after the transaction that contains it.
    private void readUpToMarker(int replica, CommandConsumer consumer) throws IOException {
        Deadline deadline = Deadline.after(run.checker().timeout().multipliedBy(2));
        boolean hasMarker = false;
        boolean isInTransaction = false;
        while (!hasMarker || isInTransaction) {
            Received command = replicas.stream(replica).next(deadline).orElseGet(() -> Received.nothing(deadline));
            if (!command.isComplete() || Resp.items(command.reply()).isEmpty() || deadline.isOver()) {
                throw command.mismatch("The next command for the replica", run.encode("SET {marker} {marker}"));
            }
            consumer.accept(command, deadline);
            hasMarker |= command.isCommand("SET", run.values().of("marker"));
            isInTransaction = command.isCommand("MULTI") || (isInTransaction && !command.isCommand("EXEC"));
        }
    }

    private static void apply(Received command, Reference copy, Deadline deadline) throws IOException {
        if (!copy.server().client(1).ask(command.bytes(), deadline).isComplete()) {
            String words = Resp.items(command.reply()).stream().map(Resp::text).collect(Collectors.joining(" "));
            throw new StageFailure("The replica received `" + Resp.escape(words) + "`, which blocks or disconnects.");
        }
    }

    @Override
    public void close() throws IOException {
        for (Reference copy : copies.values()) {
            copy.close();
        }
    }
}
