package readis.server.modules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.Directive;
import readis.protocol.command.Gate;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.protocol.command.UserRule;
import readis.storage.KeyspaceListener;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleIdentity;

/// A module and everything it has registered, so that it can be [unloaded][#leave] completely, even after a partial load.
///
/// Owned by the command thread.
final class LoadedModule {

    private static final String NAME = "[!-~&&[^,=|.]]{1,64}";

    private final ModuleHost host;
    private final LoadableModule module;
    private final ModuleIdentity identity;
    private final Path path;
    private final List<Bytes> arguments;
    private final ModuleFailures failures;
    private final Runnable onActivation;
    private final List<KeyspaceListener> listeners = new ArrayList<>();
    private List<Directive<?>> directives = List.of();
    private List<Command> commands = List.of();
    private List<UserRule> userRules = List.of();
    private Optional<Gate> gate = Optional.empty();
    private boolean isActive;

    /// @throws IllegalArgumentException if the module is not valid for this server
    LoadedModule(ModuleHost host, LoadableModule module, Path path, List<Bytes> arguments, Runnable onActivation) {
        this.onActivation = onActivation;
        this.host = host;
        this.module = module;
        this.path = path;
        this.arguments = arguments;
        identity = module.identity();
        if (identity.apiVersion() != LoadableModule.API_VERSION) {
            throw new IllegalArgumentException(("it was built for version %s of the module API, but this server has "
                    + "version %s: recompile it against this server").formatted(identity.apiVersion(),
                            LoadableModule.API_VERSION));
        }
        if (!identity.name().matches(NAME)) {
            throw new IllegalArgumentException(("invalid module name '%s': it must have 1 to 64 printable ASCII "
                    + "characters, with no spaces and none of ',=|.'").formatted(identity.name()));
        }
        failures = new ModuleFailures(identity.name(), host.clock());
    }

    /// Registers everything the module provides.
    ///
    /// @param settings values for its settings
    /// @param reserve is given its [names][#names()] before they are registered
    void join(Map<String, String> settings, Consumer<List<String>> reserve) {
        List<Directive<?>> offered = List.copyOf(module.directives());
        host.configuration().add(identity.name(), offered, settings);
        directives = offered;
        module.load(new HostedContext(host, number(), this::observe), arguments);
        List<Command> rows = List.copyOf(module.commands());
        List<UserRule> rules = module.userRules().stream()
                .<UserRule>map(rule -> new GuardedRule(rule.name(), rule, failures, this::activate)).toList();
        reserve.accept(names(rows, rules));
        host.table().add(identity.name(), rows, handler -> activating(failures.guarded(handler)));
        commands = rows;
        host.security().add(rules);
        userRules = rules;
        gate = module.gate().map(failures::guarded);
    }

    /// The names of its commands and ACL rules.
    List<String> names() {
        return names(commands, userRules);
    }

    private static List<String> names(List<Command> rows, List<UserRule> rules) {
        return Stream.concat(rows.stream().map(Command::name), rules.stream().map(rule -> rule.name() + "=")).toList();
    }

    private CommandHandler activating(CommandHandler handler) {
        return (session, request) -> {
            if (!isActive && host.table().findReplayed(request).orElseThrow().has(CommandFlag.WRITE)) {
                activate();
            }
            return handler.handle(session, request);
        };
    }

    /// Connects its gate, listeners and periodic work. For a module loaded by default this waits for its first write
    /// command, ACL rule or cluster message. Until then it has no state, and other commands do not pay for it.
    void activate() {
        if (!isActive) {
            isActive = true;
            listeners.forEach(host.keyspace()::listen);
            onActivation.run();
        }
    }

    boolean isActive() {
        return isActive;
    }

    boolean hasClassOf(LoadedModule other) {
        return module.getClass() == other.module.getClass();
    }

    /// Unregisters everything the module has registered.
    void leave() {
        listeners.forEach(host.keyspace()::removeListener);
        host.configuration().remove(directives);
        host.table().remove(commands);
        host.security().remove(userRules);
    }

    LoadableModule module() {
        return module;
    }

    ModuleIdentity identity() {
        return identity;
    }

    /// The module's ID in messages between nodes: the FNV-1a hash of its name, and so the same on every node.
    long number() {
        long hash = 0xcbf29ce484222325L;
        for (byte letter : Bytes.of(identity.name()).toArray()) {
            hash = (hash ^ letter) * 0x100000001b3L;
        }
        return hash;
    }

    Path path() {
        return path;
    }

    List<Bytes> arguments() {
        return arguments;
    }

    List<Command> commands() {
        return commands;
    }

    Optional<Gate> gate() {
        return gate;
    }

    ModuleFailures failures() {
        return failures;
    }

    /// Whether this attachment's class comes from the module's jar or, on the server's class path, from its package.
    boolean owns(Session.Attachment<?> attachment) {
        Class<?> owner = attachment.initial().getClass();
        return module.getClass().getClassLoader() instanceof ModuleClassLoader jar ? owner.getClassLoader() == jar
                : owner.getPackageName().equals(module.getClass().getPackageName());
    }

    private void observe(KeyspaceListener listener) {
        KeyspaceListener guarded = new GuardedListener(listener, failures);
        listeners.add(guarded);
        if (isActive) {
            host.keyspace().listen(guarded);
        }
    }

    /// The users to which one of its ACL rules applies.
    List<Permissions> boundUsers() {
        return host.security().allUsers().stream()
                .filter(user -> userRules.stream().anyMatch(rule -> user.rule(rule.name()).isPresent())).toList();
    }
}
