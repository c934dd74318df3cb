package readis.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// MIGRATE's connections to the other nodes of a simulation, as direct calls.
///
/// @param nodes finds a node by its host and port
record DirectMigrationPool(BiFunction<String, Integer, NodeCommands> nodes, boolean losesReplies) implements MigrationPool {

    @Override
    public Connection connection(String host, int port, int timeout) {
        return new DirectConnection(nodes.apply(host, port));
    }

    @Override
    public void closeIdle() {
        // No connection is cached.
    }

    @Override
    public int count() {
        return 0;
    }

    private final class DirectConnection implements Connection {

        private final NodeCommands target;
        private final Session session = new Session(1, true);
        private final List<Reply> replies = new ArrayList<>();

        private DirectConnection(NodeCommands target) {
            this.target = target;
        }

        /// A new connection has selected none.
        @Override
        public long database() {
            return -1;
        }

        @Override
        public void selected(long database) {
            // The connection is not used again.
        }

        @Override
        public void send(List<Request> requests) {
            requests.forEach(request -> replies.add(target.call(session, request)));
        }

        @Override
        public Reply receive() throws IOException {
            if (losesReplies || replies.isEmpty()) {
                throw new TimedOutException();
            }
            return replies.removeFirst();
        }

        @Override
        public void close() {
            replies.clear();
        }
    }
}
