package readis.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// One pipeline that MIGRATE sends to the target.
///
/// @param preamble AUTH and SELECT, as needed
/// @param commands for example, one RESTORE per key
record KeyTransfer(List<Request> preamble, List<Request> commands) {

    /// The prefix with which the target's error is passed on.
    static final String REFUSAL = "ERR Target instance replied with error: ";

    /// @param accepted the commands that succeeded on the target
    record Result(List<Request> accepted, List<Reply.Error> errors) {

        /// The error that MIGRATE returns.
        Optional<Reply.Error> error() {
            return errors.stream().findFirst();
        }
    }

    /// The connection failed before any of the commands was answered, probably while it was cached.
    static final class StaleConnectionException extends IOException {
        /// What failed, in the words of [KeyTransfer#failure].
        final String action;

        private StaleConnectionException(String action, IOException cause) {
            super(cause);
            this.action = action;
        }
    }

    /// Sends the pipeline and reads the replies. If the preamble fails, the commands may have hit the wrong database, and
    /// none counts as accepted.
    Result over(MigrationPool.Connection connection) throws StaleConnectionException {
        List<Request> all = new ArrayList<>(preamble);
        all.addAll(commands);
        try {
            connection.send(all);
        } catch (MigrationPool.TimedOutException timedOut) {
            return broken(connection, "writing", List.of());
        } catch (IOException closed) {
            connection.close();
            throw new StaleConnectionException("writing to target instance", closed);
        }
        return receive(connection);
    }

    private Result receive(MigrationPool.Connection connection) throws StaleConnectionException {
        List<Request> accepted = new ArrayList<>();
        List<Reply.Error> refusals = new ArrayList<>();
        boolean isInPlace = true;
        for (int i = 0; i < preamble.size() + commands.size(); i++) {
            try {
                Reply reply = connection.receive();
                if (reply instanceof Reply.Error(Bytes text)) {
                    refusals.add(Reply.error(REFUSAL + text));
                }
                boolean isOk = !(reply instanceof Reply.Error);
                if (i < preamble.size()) {
                    isInPlace &= isOk;
                } else if (isOk && isInPlace) {
                    accepted.add(commands.get(i - preamble.size()));
                }
            } catch (MigrationPool.TimedOutException timedOut) {
                return broken(connection, "reading", accepted);
            } catch (IOException closed) {
                if (i <= preamble.size() && refusals.isEmpty()) {
                    connection.close();
                    throw new StaleConnectionException("reading to target instance", closed);
                }
                return broken(connection, "reading", accepted);
            }
        }
        return new Result(accepted, refusals);
    }

    private static Result broken(MigrationPool.Connection connection, String action, List<Request> accepted) {
        connection.close();
        return new Result(accepted, List.of(failure(action + " to target instance")));
    }

    static Reply.Error failure(String action) {
        return Reply.error("IOERR error or timeout " + action);
    }
}
