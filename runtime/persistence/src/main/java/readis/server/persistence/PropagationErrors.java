package readis.server.persistence;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.Errors;
import readis.protocol.command.Spelling;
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

    /// @param command empty if this server does not know it; the container if it lacks only the subcommand
    private record Replayed(Optional<Command> command, Request request) {

        String name() {
            String name = command.map(Command::fullName).orElseGet(() -> printable(request.name().toLowerCase()));
            return lacksSubcommand() ? name + "|" + printable(request.word(1).toLowerCase()) : name;
        }

        private boolean lacksSubcommand() {
            return command.filter(Command::isContainer).isPresent() && request.size() > 1;
        }

        /// Whether `error` says that this server lacks the command or one of its options. A module's command does not count.
        boolean isUnsupported(Reply.Error error) {
            return command.isEmpty() || lacksSubcommand() ? BUILT_IN_NAME.matcher(request.name().toLatin1()).matches()
                    : UNKNOWN_OPTION.matcher(error.text().toLatin1()).lookingAt();
        }

        /// The first key, for the log. The error for an unknown command already quotes its arguments.
        String keyNote() {
            return command.flatMap(known -> known.keyPositions(request)).flatMap(keys -> keys.stream().findFirst())
                    .map(position -> " on key '" + printable(request.word(position)) + "'").orElse("");
        }

        private static String printable(Bytes word) {
            String quoted = Spelling.escaped(word.slice(0, Math.min(word.length(), LONGEST_SHOWN)));
            return quoted.substring(1, quoted.length() - 1);
        }
    }

    private static final int LONGEST_SHOWN = 512;
    private static final Reply QUEUED = Reply.simple("QUEUED");
    /// By convention, a module's commands have a prefix and a separator, as in JSON.SET.
    private static final Pattern BUILT_IN_NAME = Pattern.compile("\\w+");
    /// How commands reject a word that they do not know. XADD and its relatives take it for an ID.
    private static final Pattern UNKNOWN_OPTION = Pattern.compile(
            "ERR (syntax error|unknown|unsupported|unrecognized|wrong number of arg|invalid stream ID)", CASE_INSENSITIVE);
    private static final Log LOG = Log.of(PropagationErrors.class);

    private final Directive<String> behavior;
    private final Statistics statistics;
    private final List<Replayed> transaction = new ArrayList<>();

    /// @param behavior whether the server exits (`propagation-error-behavior`)
    public PropagationErrors(Directive<String> behavior, Statistics statistics) {
        this.behavior = behavior;
        this.statistics = statistics;
    }

    /// Examines the reply to a replayed request. A transaction's failures are elements of EXEC's reply, so queued requests
    /// are remembered until then. Parameters and exception are those of [#note].
    public void check(Source source, Optional<Command> command, Request request, Reply reply, boolean isExpected) {
        if (reply instanceof Reply.Error error) {
            report(source, error, new Replayed(command, request), isExpected);
        } else if (reply.equals(QUEUED)) {
            transaction.add(new Replayed(command, request));
        } else if (!transaction.isEmpty()) {
            List<Reply> replies = reply instanceof Reply.Array array ? array.items() : List.of();
            for (int i = 0; i < Math.min(replies.size(), transaction.size()); i++) {
                if (replies.get(i) instanceof Reply.Error error) {
                    report(source, error, transaction.get(i), isExpected);
                }
            }
            transaction.clear();
        }
    }

    /// Logs that the master has sent a metadata command of a module that this replica lacks. Keys and values stay equal.
    public void noteMissingModule(Request request, boolean isExpected) {
        Replayed skipped = new Replayed(Optional.empty(), request);
        report(Source.MASTER, Errors.unknownCommand(request), skipped.name(), "", isExpected);
    }

    /// Logs that `command` of `source` has failed.
    ///
    /// @param isExpected whether the data sets may differ, as on a replica that takes writes
    /// @throws UnrecoverableException if the server must exit
    public void note(Source source, Reply.Error error, String command, boolean isExpected) {
        report(source, error, command, "", isExpected);
    }

    private void report(Source source, Reply.Error error, Replayed failed, boolean isExpected) {
        report(source, error, failed.name(), failed.keyNote(), isExpected);
        if (source == Source.MASTER && failed.isUnsupported(error)) {
            String reason = ("Exiting, because this replica does not know the master's command '%s' or one of its options, "
                    + "and would confirm a write that it lacks. Stop using it on the master, then remove this replica's RDB "
                    + "file and AOF, and start it again.").formatted(failed.name());
            LOG.warning("{}", reason);
            throw UnrecoverableException.permanent(reason);
        }
    }

    private void report(Source source, Reply.Error error, String command, String keyNote, boolean isExpected) {
        statistics.unexpectedErrors++;
        statistics.lastUnexpectedError = Optional.of(command);
        LOG.warning("== CRITICAL == This {} is sending an error to its {}: '{}' after processing the command '{}'{}",
                source.receiver, source.sender, error.text(), command, keyNote);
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
