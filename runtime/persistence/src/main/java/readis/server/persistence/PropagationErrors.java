package readis.server.persistence;

import readis.persistence.UnrecoverableException;
import readis.protocol.Reply;
import readis.protocol.command.Directive;
import readis.server.process.Log;
import readis.server.statistics.Statistics;

/// Handles a replayed command that fails, which means that the data sets have diverged (Redis: `afterErrorReply`).
///
/// Owned by the command thread.
public final class PropagationErrors {

    /// The command's source, with the names of both sides for the log.
    public enum Source {
        AOF("server", "AOF-loading-client"), MASTER("replica", "master"), REPLICA("master", "replica");

        private final String receiver;
        private final String sender;

        Source(String receiver, String sender) {
            this.receiver = receiver;
            this.sender = sender;
        }
    }

    private static final Log LOG = Log.of(PropagationErrors.class);

    private final Directive<String> behavior;
    private final Statistics statistics;

    /// @param behavior whether the server exits (`propagation-error-behavior`)
    public PropagationErrors(Directive<String> behavior, Statistics statistics) {
        this.behavior = behavior;
        this.statistics = statistics;
    }

    /// Logs that `command` of `source` has failed.
    ///
    /// @param isExpected whether the data sets may differ, as on a replica that takes writes
    /// @throws UnrecoverableException if the server must exit
    public void note(Source source, Reply.Error error, String command, boolean isExpected) {
        statistics.unexpectedErrors++;
        LOG.warning("== CRITICAL == This {} is sending an error to its {}: '{}' after processing the command '{}'",
                source.receiver, source.sender, error.text(), command);
        if (isFatal(source) && !isExpected) {
            String reason = "This %s panicked sending an error to its %s after processing the command '%s'"
                    .formatted(source.receiver, source.sender, command);
            LOG.warning("{}", reason);
            throw new UnrecoverableException(reason);
        }
    }

    private boolean isFatal(Source source) {
        return switch (behavior.value()) {
            case "panic" -> source != Source.REPLICA;
            case "panic-on-replicas" -> source == Source.MASTER;
            default -> false;
        };
    }
}
