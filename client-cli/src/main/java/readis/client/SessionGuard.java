package readis.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Decides whether a [Dialogue] may send a command: it runs in the database, as the user and in the transaction that were
/// asked for, or it is not sent (law CLI-8).
///
/// A new connection can repeat AUTH and SELECT, though either may fail. It cannot repeat WATCH, because a key may have
/// changed in between. redis-cli sends the command in all these cases.
final class SessionGuard {

    /// These touch no data, and most of them are how the user recovers.
    private static final Set<String> HARMLESS =
            Set.of("auth", "hello", "select", "nsuse", "reset", "unwatch", "ping", "command");
    /// These do the same whichever database is selected. An unknown command may not, so it is held back. So is MULTI, or
    /// EXEC could run a transaction without the commands that were held back.
    private static final Set<String> SERVER_WIDE = Set.of(
            "publish", "spublish", "pubsub", "subscribe", "psubscribe", "ssubscribe",
            "unsubscribe", "punsubscribe", "sunsubscribe",
            "info", "monitor", "slowlog", "latency", "memory", "meminfo", "hotkeys", "time", "echo", "lolwut",
            "config", "acl", "client", "module", "script", "function", "shutdown", "quit",
            "save", "bgsave", "bgrewriteaof", "lastsave",
            "role", "replicaof", "slaveof", "failover", "wait", "waitaof", "replconf", "sync", "psync", "sentinel",
            "cluster", "asking", "readonly", "readwrite",
            "namespaces", "nscreate", "nslimit", "nsinfo", "nskeys", "nsdel");
    /// The exceptions among their subcommands.
    private static final Set<String> SUBCOMMANDS_ON_KEYS =
            Set.of("memory usage", "hotkeys frequency", "cluster countkeysinslot", "cluster getkeysinslot");

    private final boolean isInteractive;
    private final Set<Bytes> watched = new LinkedHashSet<>();
    private final Set<Bytes> lostWatches = new LinkedHashSet<>();

    private Scope wanted;
    private Scope actual = Scope.DEFAULT;
    private boolean hasLostTransaction;
    private boolean hasFailed;

    /// @param isInteractive false if commands come from a program, which cannot react to a refusal
    SessionGuard(Target target, boolean isInteractive) {
        this.wanted = Scope.of(target);
        this.isInteractive = isInteractive;
    }

    Scope wanted() {
        return wanted;
    }

    boolean lacksDatabase() {
        return !actual.selection().equals(wanted.selection());
    }

    /// Whether a program's remaining commands must be dropped, since they may rely on one that has not taken effect.
    boolean hasStopped() {
        return hasFailed && !isInteractive;
    }

    /// Why `request` must not be sent, and how to recover; empty if it may be sent.
    Optional<String> refusal(Request request) {
        String name = nameOf(request);
        if (hasStopped()) {
            return Optional.of("WATCH or MULTI ended with the previous connection.");
        }
        if (HARMLESS.contains(name)) {
            return Optional.empty();
        }
        if (!actual.user().equals(wanted.user())) {
            return Optional.of("the login has failed. Use AUTH, or RESET for the default user and database 0.");
        }
        if (lacksDatabase() && mayUseDatabase(request)) {
            return Optional.of(wanted.selection() + " has failed. Use SELECT, or AUTH if the server needs a login.");
        }
        return transactionRefusal(name);
    }

    private static boolean mayUseDatabase(Request request) {
        String name = nameOf(request);
        String subcommand = request.size() > 1 ? request.word(1).toLowerCase().toLatin1() : "";
        return !SERVER_WIDE.contains(name) || SUBCOMMANDS_ON_KEYS.contains(name + " " + subcommand);
    }

    private Optional<String> transactionRefusal(String name) {
        if (name.equals("multi") && !lostWatches.isEmpty()) {
            String keys = lostWatches.stream().map(Quoted.ASCII::of).collect(Collectors.joining(" "));
            return Optional.of("WATCH was lost. Start again with WATCH " + keys + ", or give up with DISCARD.");
        }
        if (!hasLostTransaction) {
            return Optional.empty();
        }
        return switch (name) {
            case "watch", "multi" -> Optional.empty();
            case "exec", "discard" -> Optional.of("the transaction was lost, and is now discarded.");
            default -> Optional.of("the transaction was lost. Use DISCARD, or start again with WATCH or MULTI.");
        };
    }

    /// Records that the server accepted a request which the client repeated on the user's behalf.
    void restored(Request request) {
        actual = actual.after(request);
    }

    /// Records the reply to a request of the user. For a queued request, that is its result in EXEC's array.
    void answered(Request request, Reply reply) {
        if (reply instanceof Reply.Error) {
            failed(request);
        } else if (!reply.equals(Reply.simple("QUEUED"))) {
            succeeded(request);
        }
    }

    /// A person sees that a SELECT or AUTH has failed, whereas a program's next commands still rely on it.
    private void failed(Request request) {
        // SELECT 0 accepts the default database even where SELECT is unknown or forbidden.
        boolean acceptsTheDatabase = nameOf(request).equals("select") && wanted.after(request).equals(actual);
        if (!isInteractive) {
            wanted = wanted.askedFor(request);
        } else if (acceptsTheDatabase) {
            wanted = actual;
        }
    }

    private void succeeded(Request request) {
        wanted = wanted.after(request);
        actual = actual.after(request);
        switch (nameOf(request)) {
            case "watch" -> {
                watched.addAll(argumentsOf(request));
                lostWatches.removeAll(watched);
                hasLostTransaction = false;
            }
            case "multi" -> hasLostTransaction = false;
            case "unwatch" -> forgetWatches();
            case "reset" -> transactionEnded();
            default -> { }
        }
    }

    /// Records that `request` was not sent because of its [#refusal].
    void refused(Request request) {
        hasFailed = true;
        unanswered(request);
    }

    /// Records a request that got no reply. The commands after it still expect the state that it asked for.
    void unanswered(Request request) {
        if (!hasLostTransaction) {
            wanted = wanted.after(request);
        }
        switch (nameOf(request)) {
            case "watch" -> lostWatches.addAll(argumentsOf(request));
            case "multi" -> hasLostTransaction = true;
            case "exec", "discard" -> {
                if (hasLostTransaction) {
                    transactionEnded();
                }
            }
            default -> { }
        }
        noteLosses();
    }

    /// As on the server, the end of a transaction also ends every WATCH.
    void transactionEnded() {
        forgetWatches();
        hasLostTransaction = false;
    }

    private void forgetWatches() {
        watched.clear();
        lostWatches.clear();
    }

    void disconnected(boolean wasInTransaction) {
        actual = Scope.DEFAULT;
        lostWatches.addAll(watched);
        watched.clear();
        hasLostTransaction |= wasInTransaction;
        noteLosses();
    }

    private void noteLosses() {
        hasFailed |= hasLostTransaction || !lostWatches.isEmpty();
    }

    private static String nameOf(Request request) {
        return request.name().toLowerCase().toLatin1();
    }

    private static List<Bytes> argumentsOf(Request request) {
        return request.words().subList(1, request.size());
    }
}
