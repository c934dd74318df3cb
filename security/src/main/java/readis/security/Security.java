package readis.security;

import static readis.protocol.command.AclCategory.CONNECTION;
import static readis.protocol.command.CommandFlag.ALLOW_BUSY;
import static readis.protocol.command.CommandFlag.FAST;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.NO_AUTH;
import static readis.protocol.command.CommandFlag.STALE;

import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.protocol.command.UserRule;

/// Authentication and access control lists (Redis: `acl.c`).
///
/// A client is the user `default` until it authenticates with AUTH or HELLO. The [gates][#permissions] check every command
/// against its user's rules.
///
/// Owned by the command thread.
public final class Security implements Subsystem {

    private static final Reply.Error NO_PASSWORD_SET = Reply.error("ERR AUTH <password> called without any password "
            + "configured for the default user. Are you sure your configuration is correct?");

    private final Supplier<CommandTable> table;
    private final Map<String, UserRule> moduleRules = new TreeMap<>();
    private final SecuritySettings settings;
    private final Users users;
    private final AccessLog log;
    private final ConnectedClients clients;
    private final PermissionGates permissions;
    private final AclCommands commands;

    /// @param table all commands of the server
    /// @param file access to the file that `aclfile` names
    /// @param random the source for ACL GENPASS
    public Security(Supplier<CommandTable> table, ConnectedClients clients, AclFile file, InstantSource clock,
            RandomGenerator random) {
        this.table = table;
        this.clients = clients;
        settings = new SecuritySettings(this::users, file);
        users = new Users(() -> new RuleContext(table.get(), settings.allChannels(), moduleRules), clients);
        log = new AccessLog(clock, settings::logLength);
        permissions = new PermissionGates(log, clients);
        commands = new AclCommands(users, log, settings, random);
    }

    Users users() {
        return users;
    }

    @Override
    public List<Command> commands() {
        return List.of(commands.row(), Command.named("auth").group("connection").since("1.0.0")
                .summary("Authenticates the connection.")
                .complexity("O(N) where N is the number of passwords defined for the user")
                .syntax("[username]@6.0.0 password")
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY).categories(CONNECTION)
                .changed("6.0.0", "Added ACL style (username and password).")
                .runs(this::auth));
    }

    @Override
    public List<Directive<?>> directives() {
        return settings.directives();
    }

    @Override
    public void report(InfoPage page) {
        log.report(page);
    }

    /// Creates the users from the `user` directives or the ACL file.
    ///
    /// @throws IllegalArgumentException listing the errors; the server must not start then
    public void start() {
        settings.loadUsers();
    }

    /// Assigns a new client to the default user.
    public void connected(Session session) {
        session.grant(users.defaultUser());
    }

    /// Resets the client to the default user. The connection from a master has no user.
    @Override
    public void forget(Session session) {
        if (session.isReplay()) {
            return;
        }
        connected(session);
        if (!isRequired()) {
            session.authenticate();
        }
    }

    /// Reapplies all users' rules after a module has added or removed commands.
    public void commandsChanged() {
        users.all().forEach(user -> user.change(user.rules().appliedTo(table.get())));
    }

    /// Registers a module's rules for ACL SETUSER.
    ///
    /// @throws IllegalArgumentException if a name is taken; then none is added
    public void add(Collection<UserRule> rules) {
        for (UserRule rule : rules) {
            if (moduleRules.containsKey(rule.name())) {
                throw new IllegalArgumentException("the ACL rule '%s' already exists".formatted(rule.name()));
            }
        }
        rules.forEach(rule -> moduleRules.put(rule.name(), rule));
    }

    /// Unregisters a module's rules. No user may still have one of them.
    public void remove(Collection<UserRule> rules) {
        rules.forEach(rule -> moduleRules.remove(rule.name()));
    }

    /// All users, with what they may do.
    public List<Permissions> allUsers() {
        return List.copyOf(users.all());
    }

    /// The gates that check a client's permissions.
    public PermissionGates permissions() {
        return permissions;
    }

    /// The user of that name.
    public Optional<User> user(Bytes name) {
        return users.find(name);
    }

    /// Whether the user exists and is enabled.
    public boolean isActive(Bytes name) {
        return users.find(name).filter(user -> user.rules().enabled()).isPresent();
    }

    /// Whether the user exists and requires a password.
    public boolean hasPassword(Bytes name) {
        return users.find(name).filter(user -> !user.rules().passwords().any()).isPresent();
    }

    /// Authenticates the client as an existing user without a password. The caller has verified it in another way.
    public void actAs(Session session, Bytes name) {
        session.grant(users.find(name).orElseThrow());
        session.authenticate();
    }

    /// Whether the default user has no password, so that any client that can connect has its permissions.
    public boolean isOpen() {
        return users.defaultUser().rules().passwords().any();
    }

    /// Whether clients must authenticate before they run commands.
    public boolean isRequired() {
        return !isOpen() || !users.defaultUser().rules().enabled();
    }

    /// The authentication gate: an unauthenticated client may run only the commands flagged `no_auth`.
    public Gate.Verdict checkAuthenticated(Session session, Command command, Request request) {
        boolean passes = session.isAuthenticated() || !isRequired() || command.has(NO_AUTH);
        return passes ? Gate.Verdict.PASS : new Gate.Verdict.Answer(Errors.NO_AUTH);
    }

    private Reply auth(Session session, Request request) {
        if (request.size() > 3) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (request.size() == 2 && isOpen()) {
            throw new CommandException(NO_PASSWORD_SET);
        }
        Bytes name = request.size() == 3 ? request.word(1) : Users.DEFAULT;
        authenticate(session, name, request.word(request.size() - 1), request.name());
        return Reply.OK;
    }

    /// Authenticates the client, or throws `WRONGPASS`. The password is hashed even for an unknown user, so that timing
    /// does not reveal which users exist.
    ///
    /// @param command the command name as the client sent it, for ACL LOG
    public void authenticate(Session session, Bytes name, Bytes password, Bytes command) {
        Optional<User> user = users.find(name);
        boolean right = user.map(User::rules).map(UserRules::passwords).orElse(Passwords.NONE).accept(password);
        if (!right || !user.orElseThrow().rules().enabled()) {
            log.add(new AccessLog.Refusal(Denial.Reason.AUTH, clients.isInTransaction(session) ? AccessLog.Context.MULTI
                    : AccessLog.Context.TOPLEVEL, command, name), clients.describe(session));
            throw new CommandException(Errors.WRONG_PASSWORD);
        }
        session.grant(user.get());
        session.authenticate();
    }
}
