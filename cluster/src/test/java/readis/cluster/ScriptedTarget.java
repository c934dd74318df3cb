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

    final List<String> received = new ArrayList<>();
    /// How the requests begin that it refuses.
    String refused = "nothing";
    /// Whether it knows TAG, a module's command.
    boolean hasModule;
    /// The connection fails once, after this many replies; never if it is negative.
    int repliesUntilFailure = -1;
    IOException failure = new IOException();
    boolean hasBeenClosed;
    int timeout;

    private final List<String> unanswered = new ArrayList<>();
    private long database = -1;

    @Override
    public Connection connection(String host, int port, int milliseconds) {
        timeout = milliseconds;
        return this;
    }

    @Override
    public void send(List<Request> requests) {
        requests.forEach(request -> unanswered.add(request.words().stream().map(Bytes::toLatin1)
                .collect(Collectors.joining(" "))));
        received.addAll(unanswered);
    }

    @Override
    public Reply receive() throws IOException {
        if (repliesUntilFailure-- == 0) {
            throw failure;
        }
        String request = unanswered.removeFirst();
        if (request.equals("TAG") && !hasModule) {
            return Reply.error("ERR unknown command 'TAG'");
        }
        return request.startsWith(refused) ? Reply.error("ERR refused " + request.split(" ", 2)[0]) : Reply.OK;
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
