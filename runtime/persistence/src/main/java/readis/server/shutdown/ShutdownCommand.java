package readis.server.shutdown;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.ALLOW_BUSY;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.NO_MULTI;
import static readis.protocol.command.CommandFlag.STALE;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.storage.BlockedClients;
import readis.storage.Value;
import readis.storage.Wait;

/// SHUTDOWN: a client ends the server.
final class ShutdownCommand {

    static final Reply.Error FAILED = Reply.error("ERR Errors trying to SHUTDOWN. Check logs.");

    private final Shutdown shutdown;
    private final BlockedClients blocked;
    private final Supplier<Optional<Reply.Error>> busy;

    /// @param blocked where clients wait while the server waits for replicas
    /// @param busy the error that clients get while a script takes too long; then only NOSAVE ends the server
    ShutdownCommand(Shutdown shutdown, BlockedClients blocked, Supplier<Optional<Reply.Error>> busy) {
        this.shutdown = shutdown;
        this.blocked = blocked;
        this.busy = busy;
    }

    Command row() {
        return Command.named("shutdown").group("server").since("1.0.0")
                .summary("Synchronously saves the database(s) to disk and shuts down the Redis server.")
                .complexity("O(N) when saving, where N is the total number of keys in all databases when saving "
                        + "data, otherwise O(1)")
                .syntax("[save-selector=NOSAVE | SAVE] [NOW]@7.0.0 [FORCE]@7.0.0 [ABORT]@7.0.0")
                .flags(ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, ALLOW_BUSY)
                .changed("7.0.0", "Added the `NOW`, `FORCE` and `ABORT` modifiers.")
                .runs(this::shutdown);
    }

    private Reply shutdown(Session session, Request request) {
        boolean aborts = false;
        Set<Shutdown.Option> options = EnumSet.noneOf(Shutdown.Option.class);
        for (int i = 1; i < request.size(); i++) {
            Bytes word = request.word(i);
            if (word.equalsIgnoreCase("abort")) {
                aborts = true;
            } else {
                options.add(Shutdown.Option.named(word.toString()).orElseThrow(() -> new CommandException(Errors.SYNTAX)));
            }
        }
        if (Shutdown.contradicts(options) || aborts && !options.isEmpty()) {
            throw new CommandException(Errors.SYNTAX);
        }
        return aborts ? abort() : end(session, request, options);
    }

    private Reply abort() {
        if (!shutdown.isWaiting()) {
            throw new CommandException(Reply.error("ERR No shutdown in progress."));
        }
        shutdown.abort();
        return Reply.OK;
    }

    private Reply end(Session session, Request request, Set<Shutdown.Option> options) {
        if (!options.contains(Shutdown.Option.NOSAVE)) {
            busy.get().ifPresent(error -> {
                throw new CommandException(error);
            });
        }
        if (!shutdown.isWaiting() && !shutdown.begin(options)) {
            throw new CommandException(FAILED);
        }
        return shutdown.isWaiting() ? park(session, request) : Reply.NONE;
    }

    private Reply park(Session session, Request request) {
        shutdown.add(session);
        Wait untilTheEnd = new Wait(session.database(), List.of(), Value.class, Wait.FOREVER);
        return blocked.park(session, request, untilTheEnd, Reply.NONE);
    }
}
