package readis.namespaces;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.protocol.command.UserRule;
import readis.storage.Database;
import readis.storage.modules.LoadableModule;
import readis.storage.modules.ModuleContext;
import readis.storage.modules.ModuleIdentity;

/// Namespaces: databases with names and limits, to which users can belong.
///
/// This module accesses the server only through its [ModuleContext].
public class Namespaces implements LoadableModule {

    private final NamespaceTable table = new NamespaceTable();
    private ModuleContext server;
    private SavedDefinitions definitions;
    private NamespaceGate gate;
    private List<Command> rows = List.of();

    @Override
    public ModuleIdentity identity() {
        return new ModuleIdentity("namespaces", 1, API_VERSION);
    }

    /// @throws IllegalArgumentException when there are arguments: it takes none
    @Override
    public void load(ModuleContext server, List<Bytes> arguments) {
        if (!arguments.isEmpty()) {
            throw new IllegalArgumentException("it takes no arguments");
        }
        this.server = server;
        Quotas quotas = new Quotas(server);
        NamespaceObserver observer = new NamespaceObserver(server, table, quotas);
        server.observe(observer);
        definitions = new SavedDefinitions(server, table);
        gate = new NamespaceGate(server, table, quotas, definitions, observer);
        rows = Stream.of(new NamespaceCommands(server, table).rows(), new AdministrationCommands(server, table).rows())
                .flatMap(List::stream).toList();
    }

    /// Without the module, limits would not be enforced and names would not be saved.
    @Override
    public void unload() {
        table.all().stream().findFirst().ifPresent(namespace -> {
            throw new IllegalStateException(
                    "there are namespaces, such as '%s': delete them with NSDEL first".formatted(namespace.name()));
        });
    }

    @Override
    public List<Command> commands() {
        return rows;
    }

    @Override
    public Optional<Gate> gate() {
        return Optional.of(gate);
    }

    @Override
    public List<UserRule> userRules() {
        return List.of(new HomeRule(definitions));
    }

    @Override
    public List<Request> saved() {
        return table.all().stream().map(Namespace::creation).toList();
    }

    @Override
    public void clear() {
        table.clear();
    }

    /// One line per namespace, in the format of the Keyspace section.
    @Override
    public void report(InfoPage page) {
        for (Namespace namespace : table.all()) {
            Database database = server.keyspace().databases().get(namespace.database());
            Limits limits = namespace.limits();
            page.add("", namespace.name(), "db=%s,keys=%s,memory=%s,maxkeys=%s,maxmemory=%s,ttl=%s".formatted(
                    database.index(), database.size(), server.memoryUsage(database),
                    limits.keys(), limits.memory(), limits.ttl()));
        }
    }
}
