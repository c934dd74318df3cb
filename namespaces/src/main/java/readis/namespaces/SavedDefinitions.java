package readis.namespaces;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.storage.Database;
import readis.storage.modules.ModuleContext;

/// Restores namespaces from the rules of their users (law NSP-6).
///
/// Users are saved in the ACL or configuration file, and namespaces with the data, which a cache may never save. So a saved
/// rule includes its namespace's definition. That is only a fallback: a namespace from the data or from a master wins.
final class SavedDefinitions {

    private final ModuleContext server;
    private final NamespaceTable table;
    private final Map<String, Namespace> pending = new TreeMap<>();

    SavedDefinitions(ModuleContext server, NamespaceTable table) {
        this.server = server;
        this.table = table;
    }

    void add(Namespace namespace) {
        pending.put(namespace.name(), namespace);
    }

    /// The current definition of a namespace, or else the one that is waiting to be restored.
    Optional<Namespace> find(String name) {
        return table.named(name).or(() -> Optional.ofNullable(pending.get(name)));
    }

    /// Creates the missing namespaces, once this server is a master with its data loaded, and may write.
    void restore() {
        if (pending.isEmpty() || server.isReplaying() || server.isPaused()) {
            return;
        }
        for (Namespace namespace : pending.values()) {
            if (table.named(namespace.name()).isEmpty() && hasUser(namespace) && isFree(namespace.database())) {
                table.put(namespace);
                server.effects().begin();
                server.effects().changed(1);
                server.effects().end(0, namespace.creation());
            }
        }
        pending.clear();
    }

    /// A rule is also parsed for an ACL SETUSER or ACL LOAD that then fails.
    private boolean hasUser(Namespace namespace) {
        return server.users().stream().anyMatch(user -> user.rule(HomeRule.NAME).equals(Optional.of(namespace.name())));
    }

    /// Keys that are already in the database may belong to another application. A cluster has no namespaces.
    private boolean isFree(int index) {
        List<Database> databases = server.keyspace().databases();
        return databases.size() > Math.max(1, index) && databases.get(index).size() == 0 && table.in(index).isEmpty();
    }
}
