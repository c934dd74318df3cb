package readis.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import readis.protocol.Reply;

/// A model of what a server keeps for one connection. The password of user `ann` is `ann-pw`, and so on.
///
/// It stores no data, and INCR is the only write that a WATCH notices. A refused command is treated as if an ACL denied it.
/// The default user has a password but need not log in, so that one model serves for servers with and without one.
final class ModelSession {

    static final int NAMESPACE_NUMBER = 7;

    /// A command, and the state in which it ran.
    ///
    /// @param login the user who has logged in, or `nobody`
    /// @param database a number, or the name of a namespace
    record Execution(String command, String login, String database, String protocol, Set<String> watched) {
        /// The user whose permissions apply, and the database.
        List<String> scope() {
            return List.of(login.equals("nobody") ? "default" : login, database);
        }
    }

    private static final Reply REFUSED = Reply.error("ERR refused");
    private static final Reply ABORTED = Reply.error("EXECABORT Transaction discarded because of previous errors.");
    private static final Set<String> NEVER_QUEUED = Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "RESET");
    private static final Set<String> NEVER_TRACED =
            Set.of("MULTI", "EXEC", "DISCARD", "WATCH", "RESET", "UNWATCH", "AUTH", "HELLO", "XRAY");

    private final Set<String> refusedCommands;
    private final Consumer<Execution> log;
    private final Set<String> watched = new HashSet<>();
    private final List<List<String>> queue = new ArrayList<>();
    private boolean isInTransaction;
    private boolean hasQueueingFailed;
    private boolean hasWatchedKeyChanged;
    private String login = "nobody";
    private String database = "0";
    private String protocol = "2";

    /// @param log takes the commands that do not concern the connection itself
    ModelSession(Set<String> refusedCommands, Consumer<Execution> log) {
        this.refusedCommands = refusedCommands;
        this.log = log;
    }

    /// How `command` would run now.
    Execution executionOf(String command) {
        return new Execution(command, login, database, protocol, Set.copyOf(watched));
    }

    Reply answer(String line) {
        List<String> words = Inputs.words(line);
        if (refusedCommands.contains(nameOf(words)) || (isInTransaction && nameOf(words).equals("XRAY"))) {
            hasQueueingFailed = isInTransaction;
            return REFUSED;
        }
        if (isInTransaction && !NEVER_QUEUED.contains(nameOf(words))) {
            queue.add(words);
            return Reply.simple("QUEUED");
        }
        return run(words);
    }

    private Reply run(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        return switch (nameOf(words)) {
            case "AUTH" -> logIn(arguments.size() == 1 ? "default" : arguments.getFirst(), arguments.getLast());
            case "HELLO" -> hello(arguments);
            case "SELECT" -> arguments.contains("99") ? REFUSED : select(arguments.getFirst(), Reply.OK);
            case "NSUSE" -> useNamespace(arguments.getFirst());
            case "XRAY" -> NEVER_TRACED.contains(nameOf(arguments)) ? REFUSED : trace(arguments);
            case "RESET" -> reset();
            case "WATCH" -> isInTransaction ? REFUSED : okAfter(() -> arguments.forEach(key -> watched.add(placeOf(key))));
            case "UNWATCH" -> okAfter(this::unwatch);
            case "MULTI" -> isInTransaction ? REFUSED : okAfter(() -> isInTransaction = true);
            case "EXEC" -> isInTransaction ? exec() : REFUSED;
            case "DISCARD" -> isInTransaction ? okAfter(this::endTransaction) : REFUSED;
            default -> okAfter(() -> execute(words));
        };
    }

    private void execute(List<String> words) {
        log.accept(executionOf(String.join(" ", words)));
        if (nameOf(words).equals("INCR") && watched.contains(placeOf(words.getLast()))) {
            hasWatchedKeyChanged = true;
        }
    }

    private String placeOf(String key) {
        return database + " " + key;
    }

    private Reply trace(List<String> words) {
        return Reply.array(Reply.bulk("reply"), answer(String.join(" ", words)));
    }

    private Reply logIn(String user, String password) {
        return password.equals(user + "-pw") ? okAfter(() -> login = user) : REFUSED;
    }

    private Reply hello(List<String> arguments) {
        int auth = arguments.stream().map(word -> word.toUpperCase(Locale.ROOT)).toList().indexOf("AUTH");
        if (auth >= 0 && logIn(arguments.get(auth + 1), arguments.get(auth + 2)).equals(REFUSED)) {
            return REFUSED;
        }
        protocol = arguments.isEmpty() ? protocol : arguments.getFirst();
        return protocol.equals("3") ? new Reply.Map(List.of()) : Reply.EMPTY_ARRAY;
    }

    /// Entering a namespace needs the permission for SELECT.
    private Reply useNamespace(String name) {
        boolean isRefused = refusedCommands.contains("SELECT") && !database.equals(name);
        return isRefused ? REFUSED : select(name, Reply.integer(NAMESPACE_NUMBER));
    }

    private Reply select(String name, Reply reply) {
        database = name;
        return reply;
    }

    private Reply reset() {
        endTransaction();
        login = "nobody";
        database = "0";
        protocol = "2";
        return Reply.simple("RESET");
    }

    private Reply exec() {
        Reply reply = hasQueueingFailed ? ABORTED
                : hasWatchedKeyChanged ? Reply.NULL_ARRAY : new Reply.Array(queue.stream().map(this::run).toList());
        endTransaction();
        return reply;
    }

    private void endTransaction() {
        isInTransaction = false;
        hasQueueingFailed = false;
        queue.clear();
        unwatch();
    }

    private void unwatch() {
        watched.clear();
        hasWatchedKeyChanged = false;
    }

    private static Reply okAfter(Runnable change) {
        change.run();
        return Reply.OK;
    }

    private static String nameOf(List<String> words) {
        return words.getFirst().toUpperCase(Locale.ROOT);
    }
}
