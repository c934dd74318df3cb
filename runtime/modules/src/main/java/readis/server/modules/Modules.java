package readis.server.modules;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import readis.persistence.ModuleState;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.client.Client;
import readis.server.client.ClientState;
import readis.server.client.Clients;
import readis.server.client.ProtectedAction;
import readis.server.process.Log;
import readis.storage.Contents;
import readis.storage.Database;
import readis.storage.modules.LoadableModule;

/// The modules from jars that are loaded. To the rest of the server they are one subsystem (Redis: `module.c`).
///
/// Owned by the command thread.
public final class Modules implements Subsystem, ModuleState {

    private static final Log LOG = Log.of(Modules.class);

    private final Clients clients;
    private final Directive<String> permission = ProtectedAction.directive("enable-module-command");
    private final ModuleSettings settings = new ModuleSettings(this);
    private final BundledModules bundled = BundledModules.ofThisServer();
    private final Map<String, LoadedModule> loaded = new LinkedHashMap<>();
    private List<Gate> gates = List.of();
    private final ModuleHost host;
    private boolean hasSkipped;

    public Modules(Clients clients, ModuleHost host) {
        this.clients = clients;
        this.host = host;
    }

    Collection<LoadedModule> all() {
        return Collections.unmodifiableCollection(loaded.values());
    }

    /// Resolves a path given by a setting or a client.
    Path resolve(String path) {
        return host.folder().resolve(path).toAbsolutePath().normalize();
    }

    /// What to write into a configuration to load `module` again.
    String reference(LoadedModule module) {
        return bundled.reference(module.path());
    }

    /// Loads the module in a jar (law SRV-15).
    ///
    /// @param jar its path, or the name of a module that comes with Readis
    /// @param values for its settings
    /// @throws IllegalArgumentException with the reason if it is refused; the server is then unchanged
    void load(String jar, List<Bytes> arguments, Map<String, String> values) {
        Path path = bundled.find(jar).orElseGet(() -> resolve(jar));
        Optional<LoadedModule> begun = Optional.empty();
        try {
            if (!host.hasData()) {
                throw new IllegalArgumentException("a sentinel has no modules");
            }
            if (!Files.exists(path)) {
                throw new IllegalArgumentException(
                        "there is no such file. Modules that come with Readis: " + bundled.names());
            }
            begun = Optional.of(new LoadedModule(host, ModuleJar.read(path), path, arguments));
            String name = begun.get().identity().name();
            if (loaded.containsKey(name)) {
                throw new IllegalArgumentException("a module called '%s' is loaded already".formatted(name));
            }
            begun.get().join(values);
            loaded.put(name, begun.get());
            changed(List.of());
            LOG.notice("Module '{}' loaded from {}", name, path);
        } catch (RuntimeException | LinkageError | ServiceConfigurationError | StackOverflowError | AssertionError broken) {
            begun.ifPresent(LoadedModule::leave);
            throw new IllegalArgumentException(
                    "Module %s failed to load: %s".formatted(path, reason(broken)), broken);
        }
    }

    private static String reason(Throwable broken) {
        if (broken instanceof ServiceConfigurationError) {
            return broken.getCause() == null ? broken.getMessage() : "it cannot be made: " + broken.getCause();
        }
        return broken instanceof IllegalArgumentException && broken.getMessage() != null ? broken.getMessage()
                : "it has failed: " + broken;
    }

    /// Unloads a module and everything it has registered (law SRV-15).
    ///
    /// @throws IllegalArgumentException with the reason if it cannot be unloaded
    void unload(String name) {
        LoadedModule module = loaded.get(name);
        if (module == null) {
            throw new IllegalArgumentException("no such module with that name");
        }
        if (clients.all().stream().map(Client::session).anyMatch(session -> session.isBlocked()
                && ClientState.of(session).lastCommand().flatMap(Command::module).filter(name::equals).isPresent())) {
            throw new IllegalArgumentException(
                    "the module has blocked clients. Please wait for them to be unblocked and try again");
        }
        if (!module.boundUsers().isEmpty()) {
            throw new IllegalArgumentException("users have rules of this module, such as '%s': ACL SETUSER takes them away"
                    .formatted(module.boundUsers().getFirst().name()));
        }
        try {
            module.module().unload();
        } catch (IllegalStateException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        } catch (RuntimeException | LinkageError broken) {
            LOG.warning("Module {} has failed at its end", name, broken);
        }
        loaded.remove(name);
        module.leave();
        clients.all().forEach(client -> client.session().detach(module::owns));
        changed(module.commands());
        LOG.notice("Module {} unloaded", name);
    }

    private void changed(List<Command> gone) {
        gates = loaded.values().stream().flatMap(module -> module.gate().stream()).toList();
        host.changed(gone);
    }

    /// Whether any module has a gate.
    public boolean hasGates() {
        return !gates.isEmpty();
    }

    /// The gates of all modules.
    public Gate.Verdict check(Session session, Command command, Request request) {
        for (Gate gate : gates) {
            Gate.Verdict verdict = gate.check(session, command, request);
            if (verdict != Gate.Verdict.PASS) {
                return verdict;
            }
        }
        return Gate.Verdict.PASS;
    }

    /// Another node has sent `message` to the module with this [number][LoadedModule#number].
    public void received(long number, Bytes message) {
        loaded.values().stream().filter(module -> module.number() == number)
                .forEach(module -> module.failures().run(() -> module.module().received(message)));
    }

    @Override
    public List<Command> commands() {
        return List.of(new ModuleCommands(this, new ProtectedAction(permission, clients)).row());
    }

    @Override
    public List<Directive<?>> directives() {
        List<Directive<?>> all = new ArrayList<>(settings.directives());
        all.add(permission);
        return all;
    }

    private void forEach(Consumer<LoadableModule> action) {
        if (!loaded.isEmpty()) {
            loaded.values().forEach(module -> module.failures().run(() -> action.accept(module.module())));
        }
    }

    /// Each module has its own sections. Section and field names are prefixed with the module's name.
    @Override
    public void report(InfoPage page) {
        if (!loaded.isEmpty()) {
            page.add("Modules", "module", loaded.values().stream().map(Modules::line)
                    .collect(Collectors.joining("\r\nmodule:")));
        }
        for (LoadedModule module : loaded.values()) {
            String name = module.identity().name();
            InfoPage own = new InfoPage();
            module.failures().run(() -> module.module().report(own));
            own.sections().forEach((section, figures) -> figures.forEach((figure, value) ->
                    page.add(section.isEmpty() ? name : name + "_" + section, name + "_" + figure, value)));
        }
    }

    private static String line(LoadedModule module) {
        return "name=%s,ver=%d,api=%d,filters=%d,usedby=[],using=[],options=[]".formatted(module.identity().name(),
                module.identity().version(), module.identity().apiVersion(), module.gate().isPresent() ? 1 : 0);
    }

    /// The modules' memory use in bytes, excluding keys and values.
    public long memoryUsage() {
        long bytes = 0;
        for (LoadedModule module : loaded.values()) {
            bytes += module.failures().ask(module.module()::memoryUsage, 0L);
        }
        return bytes;
    }

    @Override
    public void resetFigures() {
        forEach(Subsystem::resetFigures);
    }

    @Override
    public void forget(Session session) {
        forEach(module -> module.forget(session));
    }

    @Override
    public void beforeSleep() {
        forEach(Subsystem::beforeSleep);
    }

    @Override
    public void tick() {
        forEach(Subsystem::tick);
    }

    @Override
    public boolean isEmpty() {
        return loaded.isEmpty();
    }

    @Override
    public List<Request> saved() {
        return loaded.values().stream()
                .flatMap(module -> module.failures().ask(module.module()::saved, List.<Request>of()).stream()).toList();
    }

    @Override
    public ModuleState forSnapshot() {
        return new SavedModules(this, host.keyspace().databases().stream().map(Database::contents).toList());
    }

    /// The commands that recreate the modules' data for a key.
    public List<Request> saved(Contents contents, Bytes key) {
        return loaded.values().stream().flatMap(module ->
                module.failures().ask(() -> module.module().saved(contents, key), List.<Request>of()).stream()).toList();
    }

    /// Runs only module commands, so that an untrusted file cannot execute anything else. Their changes are part of the
    /// file and are not propagated.
    @Override
    public void run(int database, Request request) {
        Optional<Command> command = host.table().findReplayed(request)
                .filter(found -> found.module().isPresent() && found.accepts(request.size()));
        if (command.isEmpty()) {
            skip(request);
            return;
        }
        Session session = Session.forReplay();
        session.select(database);
        host.keyspace().effects().muted(() -> host.replay(session, command.get(), request));
    }

    private void skip(Request request) {
        if (!hasSkipped) {
            hasSkipped = true;
            LOG.warning("The data set has data of a module that is not loaded, such as for its command '{}': they are left "
                    + "out, and lost when the data set is saved next", request.name());
        }
    }

    @Override
    public void clear() {
        hasSkipped = false;
        forEach(LoadableModule::clear);
    }
}
