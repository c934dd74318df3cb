package readis.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import readis.protocol.Reply;

/// A model of what a server keeps for one connection. The password of user `ann` is `ann-pw`, and so on.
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

    private final Set<String> refusedCommands;
    private final Consumer<Execution> log;
    private final Set<String> watched = new HashSet<>();
    private final List<List<String>> queue = new ArrayList<>();
    private boolean isInTransaction;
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
        if (isInTransaction && !Set.of("EXEC", "DISCARD", "RESET").contains(nameOf(words))) {
            queue.add(words);
            return Reply.simple("QUEUED");
        }
        return refusedCommands.contains(nameOf(words)) ? REFUSED : run(words);
    }

    private Reply run(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        return switch (nameOf(words)) {
            case "AUTH" -> logIn(arguments.size() == 1 ? "default" : arguments.getFirst(), arguments.getLast());
            case "HELLO" -> hello(arguments);
            case "SELECT" -> arguments.contains("99") ? REFUSED : select(arguments.getFirst(), Reply.OK);
            case "NSUSE" -> select(arguments.getFirst(), Reply.integer(NAMESPACE_NUMBER));
            case "XRAY" -> Reply.array(Reply.bulk("reply"), run(arguments));
            case "RESET" -> reset();
            case "WATCH" -> okAfter(() -> watched.addAll(arguments));
            case "UNWATCH" -> okAfter(watched::clear);
            case "MULTI" -> okAfter(() -> isInTransaction = true);
            case "EXEC" -> isInTransaction ? exec() : REFUSED;
            case "DISCARD" -> isInTransaction ? okAfter(this::endTransaction) : REFUSED;
            default -> okAfter(() -> log.accept(executionOf(String.join(" ", words))));
        };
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
        List<Reply> results = queue.stream().map(this::run).toList();
        endTransaction();
        return new Reply.Array(results);
    }

    private void endTransaction() {
        isInTransaction = false;
        queue.clear();
        watched.clear();
    }

    private static Reply okAfter(Runnable change) {
        change.run();
        return Reply.OK;
    }

    private static String nameOf(List<String> words) {
        return words.getFirst().toUpperCase(Locale.ROOT);
    }
}
