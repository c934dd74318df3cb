package readis.namespaces;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.protocol.command.CommandException;
import readis.protocol.command.Session;

/// All namespaces, by name and by the number of their database.
///
/// A [confined][Session#isConfined()] client sees only its own namespace. Enforcing that here covers every command.
final class NamespaceTable {

    private final Map<String, Namespace> byName = new TreeMap<>();
    private final Map<Integer, Namespace> byDatabase = new HashMap<>();
    private boolean hasTtl;

    Collection<Namespace> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /// Those that a client sees.
    Collection<Namespace> visibleTo(Session session) {
        return session.isConfined() ? in(session.database()).stream().toList() : all();
    }

    Optional<Namespace> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /// The namespace of that name, for a command of a client.
    ///
    /// @throws CommandException if it does not exist or is hidden from the client
    Namespace named(String name, Session session) {
        return visibleTo(session).stream().filter(namespace -> namespace.name().equals(name)).findFirst()
                .orElseThrow(() -> new CommandException(NamespaceErrors.unknown(name)));
    }

    /// The namespace of this database, if any.
    Optional<Namespace> in(int database) {
        return byDatabase.isEmpty() ? Optional.empty() : Optional.ofNullable(byDatabase.get(database));
    }

    /// Whether any namespace has a default TTL.
    boolean hasTtl() {
        return hasTtl;
    }

    private void changed() {
        hasTtl = byName.values().stream().anyMatch(namespace -> namespace.limits().ttl() > 0);
    }

    /// Adds a namespace, or replaces the one with the same name.
    void put(Namespace namespace) {
        byName.put(namespace.name(), namespace);
        byDatabase.put(namespace.database(), namespace);
        changed();
    }

    void remove(Namespace namespace) {
        byName.remove(namespace.name());
        byDatabase.remove(namespace.database());
        changed();
    }

    void clear() {
        byName.clear();
        byDatabase.clear();
        changed();
    }
}
