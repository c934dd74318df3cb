package readis.server.modules;

import java.time.InstantSource;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.Gate;
import readis.server.process.Log;

/// Isolates the server from module failures: they are logged, and the server continues.
///
/// Owned by the command thread.
final class ModuleFailures {

    private static final Log LOG = Log.of(ModuleFailures.class);
    private static final long INTERVAL_MS = 60_000;

    private final String module;
    private final InstantSource clock;
    private long nextReport = Long.MIN_VALUE;

    ModuleFailures(String module, InstantSource clock) {
        this.module = module;
        this.clock = clock;
    }

    /// Returns the module's result, or `otherwise` if it fails.
    <T> T ask(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError broken) {
            report(broken);
            return otherwise;
        }
    }

    void run(Runnable action) {
        ask(() -> {
            action.run();
            return true;
        }, false);
    }

    /// Returns the module's result.
    ///
    /// @throws CommandException if the module fails
    <T> T require(Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError broken) {
            throw failed(broken);
        }
    }

    /// Wraps a command to return an error if the module fails.
    CommandHandler guarded(CommandHandler handler) {
        return (session, request) -> {
            try {
                return handler.handle(session, request);
            } catch (CommandException refused) {
                throw refused;
            } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError broken) {
                throw failed(broken);
            }
        };
    }

    private CommandException failed(Throwable broken) {
        report(broken);
        return new CommandException(Reply.error("ERR the module '%s' has failed (see the server log for the stack trace): %s"
                .formatted(module, broken).replaceAll("\\R", " ")));
    }

    /// Wraps a gate to fail closed, because it may be what isolates clients from each other.
    Gate guarded(Gate gate) {
        Gate.Verdict failed = new Gate.Verdict.Answer(Reply.error("ERR the module '%s' has failed".formatted(module)));
        return (session, command, request) -> ask(() -> gate.check(session, command, request), failed);
    }

    /// Logs at most once per minute, because a failing periodic task fails ten times per second.
    private void report(Throwable broken) {
        if (clock.millis() >= nextReport) {
            nextReport = clock.millis() + INTERVAL_MS;
            LOG.warning("Module {} has failed", module, broken);
        }
    }
}
