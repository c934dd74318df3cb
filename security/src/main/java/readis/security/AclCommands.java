package readis.security;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.OWN_DATABASE;
import static readis.protocol.command.CommandFlag.STALE;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AclCategory;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;

/// ACL and its subcommands (Redis: `aclCommand`).
final class AclCommands {

    private static final int DEFAULT_BITS = 256;
    private static final int MAX_BITS = 4096;
    private static final int BITS_PER_DIGIT = 4;
    private static final long SHOWN_ENTRIES = 10;

    private static final Reply.Error NO_FILE = Reply.error("ERR This Redis instance is not configured to use an ACL file. "
            + "You may want to specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have "
            + "a Redis configuration file set) in order to store users in the Redis configuration.");

    private final Users users;
    private final AccessLog log;
    private final SecuritySettings settings;
    private final RandomGenerator random;

    AclCommands(Users users, AccessLog log, SecuritySettings settings, RandomGenerator random) {
        this.users = users;
        this.log = log;
        this.settings = settings;
        this.random = random;
    }

    Command row() {
        return base("acl", "6.0.0", "A container for Access List Control commands.").complexity("Depends on subcommand.")
                .flags().holds(Stream.of(forEveryone(), aboutUsers(), aboutFilesAndLog(), List.of(AclHelp.row()))
                        .flatMap(List::stream).toArray(Command[]::new));
    }

    private List<Command> forEveryone() {
        return List.of(
                base("cat", "6.0.0", "Lists the ACL categories, or the commands inside a category.")
                        .complexity("O(1) since the categories and commands are a fixed set.")
                        .syntax("[category]").arity(-2).runs(this::categories),
                base("genpass", "6.0.0", "Generates a pseudorandom, secure password that can be used to identify ACL users.")
                        .syntax("[bits:integer]").arity(-2).runs(this::password),
                base("whoami", "6.0.0", "Returns the authenticated username of the current connection.").arity(2)
                        .flags(NOSCRIPT, LOADING, STALE, OWN_DATABASE)
                        .runs((session, _) -> session.permissions() instanceof User user
                                ? Reply.bulk(user.name()) : Reply.NULL));
    }

    private List<Command> aboutUsers() {
        return List.of(
                admin("setuser", "6.0.0", "Creates and modifies an ACL user and its rules.")
                        .complexity("O(N). Where N is the number of rules provided.").syntax("username [rule]...").arity(-3)
                        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
                        .changed("6.2.0", "Added Pub/Sub channel patterns.")
                        .changed("7.0.0", "Added selectors and key based permissions.").runs(this::setUser),
                admin("getuser", "6.0.0", "Lists the ACL rules of a user.")
                        .complexity("O(N). Where N is the number of password, command and pattern rules that the user has.")
                        .syntax("username").arity(3).changed("6.2.0", "Added Pub/Sub channel patterns.")
                        .changed("7.0.0", "Added selectors and changed the format of key and channel patterns from a list "
                                + "to their rule representation.")
                        .runs((_, request) -> users.find(request.word(2)).map(UserReply::of).orElse(Reply.NULL)),
                admin("deluser", "6.0.0", "Deletes ACL users, and terminates their connections.")
                        .complexity("O(1) amortized time considering the typical user.").syntax("username...").arity(-3)
                        .tips("request_policy:all_nodes", "response_policy:all_succeeded").runs(this::deleteUsers),
                admin("list", "6.0.0", "Dumps the effective rules in ACL file format.")
                        .complexity("O(N). Where N is the number of configured users.").arity(2)
                        .runs((_, _) -> each(user -> Bytes.ofLatin1(user.toString()))),
                admin("users", "6.0.0", "Lists all ACL users.")
                        .complexity("O(N). Where N is the number of configured users.").arity(2)
                        .runs((_, _) -> each(User::name)),
                admin("dryrun", "7.0.0", "Simulates the execution of a command by a user, without executing the command.")
                        .complexity("O(1).").syntax("username command [arg]...").arity(-4).runs(this::dryRun));
    }

    private List<Command> aboutFilesAndLog() {
        return List.of(
                admin("load", "6.0.0", "Reloads the rules from the configured ACL file.")
                        .complexity("O(N). Where N is the number of configured users.").arity(2).runs(this::load),
                admin("save", "6.0.0", "Saves the effective ACL rules in the configured ACL file.")
                        .complexity("O(N). Where N is the number of configured users.").arity(2)
                        .tips("request_policy:all_nodes", "response_policy:all_succeeded").runs(this::save),
                admin("log", "6.0.0", "Lists recent security events generated due to ACL rules.")
                        .complexity("O(N) with N being the number of entries shown.")
                        .syntax("[<operation=count:integer | RESET>]").arity(-2)
                        .changed("7.2.0", "Added entry ID, timestamp created, and timestamp last updated.")
                        .runs(this::log));
    }

    private static Command.Row base(String name, String since, String summary) {
        return Command.named(name).group("server").since(since).summary(summary).flags(NOSCRIPT, LOADING, STALE);
    }

    private static Command.Row admin(String name, String since, String summary) {
        return base(name, since, summary).flags(ADMIN, NOSCRIPT, LOADING, STALE);
    }

    private Reply each(Function<User, Bytes> text) {
        return new Reply.Array(users.all().stream().<Reply>map(user -> Reply.bulk(text.apply(user))).toList());
    }

    private Reply categories(Session session, Request request) {
        atMost(3, request);
        if (request.size() == 2) {
            return new Reply.Array(Stream.of(AclCategory.values())
                    .<Reply>map(category -> Reply.bulk(category.name().toLowerCase(Locale.ROOT))).toList());
        }
        AclCategory category = Categories.named(request.word(2).toLatin1()).orElseThrow(
                () -> failed("Unknown category '" + Errors.shown(request.word(2)) + "'"));
        return new Reply.Array(Categories.commands(category, users.context().table()).stream()
                .<Reply>map(command -> Reply.bulk(command.fullName())).toList());
    }

    private Reply password(Session session, Request request) {
        atMost(3, request);
        long bits = request.size() == 2 ? DEFAULT_BITS : number(request.word(2));
        if (bits <= 0 || bits > MAX_BITS) {
            throw failed("ACL GENPASS argument must be the number of bits for the output password, a positive number up to "
                    + MAX_BITS);
        }
        int digits = (int) (bits + BITS_PER_DIGIT - 1) / BITS_PER_DIGIT;
        byte[] secret = new byte[(digits + 1) / 2];
        random.nextBytes(secret);
        return Reply.bulk(HexFormat.of().formatHex(secret).substring(0, digits));
    }

    private Reply setUser(Session session, Request request) {
        if (RuleText.hasSpaces(request.word(2))) {
            throw failed("Usernames can't contain spaces or null characters");
        }
        users.set(request.word(2), request.words().stream().skip(3).map(Bytes::toLatin1).toList(), session);
        return Reply.OK;
    }

    private Reply deleteUsers(Session session, Request request) {
        List<Bytes> names = request.words().subList(2, request.size());
        if (names.contains(Users.DEFAULT)) {
            throw failed("The 'default' user cannot be removed");
        }
        return Reply.integer(names.stream().filter(name -> users.delete(name, session)).count());
    }

    private Reply dryRun(Session session, Request request) {
        User user = users.find(request.word(2)).orElseThrow(
                () -> failed("User '" + Errors.shown(request.word(2)) + "' not found"));
        Request tried = Request.of(request.words().subList(3, request.size()));
        Command command = users.context().table().find(tried).filter(found -> !found.isContainer() || tried.size() == 1)
                .orElseThrow(() -> failed("Command '" + Errors.shown(tried.name()) + "' not found"));
        if (!command.accepts(tried.size())) {
            throw new CommandException(Errors.wrongArity(command));
        }
        Optional<Denial> denial = user.check(command, tried);
        return denial.<Reply>map(found -> Reply.bulk(Bytes.ofLatin1(found.fullText(user.name(), command, tried))))
                .orElse(Reply.OK);
    }

    private Reply load(Session session, Request request) {
        requireFile();
        try {
            users.replace(settings.readFile(), session);
        } catch (InvalidRuleException refused) {
            throw failed(refused.getMessage());
        }
        return Reply.OK;
    }

    private Reply save(Session session, Request request) {
        requireFile();
        try {
            settings.writeFile();
        } catch (IOException failed) {
            throw failed("There was an error trying to save the ACLs. Please check the server logs for more information");
        }
        return Reply.OK;
    }

    private void requireFile() {
        if (!settings.hasFile()) {
            throw new CommandException(NO_FILE);
        }
    }

    private Reply log(Session session, Request request) {
        atMost(3, request);
        if (request.size() == 3 && request.word(2).equalsIgnoreCase("reset")) {
            log.clear();
            return Reply.OK;
        }
        return log.latest(request.size() == 2 ? SHOWN_ENTRIES : number(request.word(2)));
    }

    private static long number(Bytes word) {
        return Integers.parse(word).orElseThrow(() -> new CommandException(Errors.NOT_AN_INTEGER));
    }

    private static void atMost(int words, Request request) {
        if (request.size() > words) {
            throw new CommandException(Errors.badSubcommandCall("acl", request));
        }
    }

    private static CommandException failed(String reason) {
        return new CommandException(Reply.error("ERR " + reason));
    }
}
