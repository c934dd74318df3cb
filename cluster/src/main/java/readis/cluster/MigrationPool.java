package readis.cluster;

import java.io.IOException;
import java.util.List;
import readis.protocol.Reply;
import readis.protocol.Request;

/// MIGRATE's connections to other servers. They block the command thread, so a key cannot change while it is in transit.
public interface MigrationPool {

    /// A step has timed out.
    final class TimedOutException extends IOException {
        private static final long serialVersionUID = 1;
    }

    /// The connection was refused.
    final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        public RefusedException(IOException cause) {
            super(cause);
        }
    }

    /// A connection, cached for a few seconds because keys migrate in batches.
    interface Connection {

        /// The database that was selected last; -1 when that is not known.
        long database();

        /// Remembers which database was selected.
        void selected(long database);

        /// Sends the requests as one pipeline.
        ///
        /// @throws TimedOutException on a timeout
        void send(List<Request> requests) throws IOException;

        /// Waits for the next reply.
        ///
        /// @throws TimedOutException when it does not come in time
        Reply receive() throws IOException;

        /// Closes the connection.
        void close();
    }

    /// Returns a cached or new connection.
    ///
    /// @param timeout in ms, for connecting and for each later step
    Connection connection(String host, int port, int timeout) throws IOException;

    /// Closes the connections that have been idle for too long.
    void closeIdle();

    /// The number of open connections.
    int count();
}
