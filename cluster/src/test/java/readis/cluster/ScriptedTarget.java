package readis.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The target of MIGRATE, behind one cached connection. It accepts every request that the test does not have it refuse.
final class ScriptedTarget implements MigrationPool, MigrationPool.Connection {

    /// Where a MIGRATE of two keys can lose its connection, in the order in which it gets there.
    enum Step { CONNECTING, SENDING, REPLY_TO_SELECT, REPLY_TO_FIRST_KEY, REPLY_TO_SECOND_KEY }

    final List<String> received = new ArrayList<>();
    /// How the requests begin that it refuses.
    String refused = "nothing";
    /// The error is this text and the name of the command.
    String refusal = "ERR refused ";
    /// The first `failures` attempts fail at this step.
    Step failingStep = Step.CONNECTING;
    int failures;
    IOException failure = new IOException();
    boolean hasBeenClosed;
    int timeout;

    private final List<String> unanswered = new ArrayList<>();
    private long database = -1;
    private List<Step> stepsAhead = List.of();

    @Override
    public Connection connection(String host, int port, int milliseconds) throws IOException {
        timeout = milliseconds;
        stepsAhead = new ArrayList<>(List.of(Step.values()));
        takeStep();
        return this;
    }

    @Override
    public void send(List<Request> requests) throws IOException {
        takeStep();
        requests.forEach(request -> unanswered.add(request.words().stream().map(Bytes::toLatin1)
                .collect(Collectors.joining(" "))));
        received.addAll(unanswered);
    }

    @Override
    public Reply receive() throws IOException {
        takeStep();
        String request = unanswered.removeFirst();
        return request.startsWith(refused) ? Reply.error(refusal + request.split(" ", 2)[0]) : Reply.OK;
    }

    private void takeStep() throws IOException {
        if (failures > 0 && stepsAhead.removeFirst() == failingStep) {
            failures--;
            throw failure;
        }
    }

    @Override
    public long database() {
        return database;
    }

    @Override
    public void selected(long number) {
        database = number;
    }

    @Override
    public void close() {
        unanswered.clear();
        database = -1;
        hasBeenClosed = true;
    }

    @Override
    public void closeIdle() {
        // The connection never expires.
    }

    @Override
    public int count() {
        return 1;
    }
}
