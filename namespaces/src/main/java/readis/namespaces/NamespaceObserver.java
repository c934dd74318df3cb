package readis.namespaces;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Database;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Place;
import readis.storage.modules.ModuleContext;

/// Applies the default TTL (law NSP-3), and checks keys that arrive from another database.
///
/// The TTL is applied after the command, which may set one itself. It is propagated like an EXPIRE.
class NamespaceObserver implements KeyspaceListener {

    private final ModuleContext server;
    private final NamespaceTable table;
    private final NamespaceGate gate;
    private final Set<Place> written = new LinkedHashSet<>();

    NamespaceObserver(ModuleContext server, NamespaceTable table, NamespaceGate gate) {
        this.server = server;
        this.table = table;
        this.gate = gate;
    }

    @Override
    public boolean listens() {
        return table.hasTtl();
    }

    @Override
    public void on(KeyspaceEvent event) {
        if (hasNewValue(event) && ttl(event.database()) > 0 && !server.isReplaying()) {
            if (written.isEmpty()) {
                server.effects().afterCommand(this::setDeadlines);
            }
            written.add(event.place());
        }
    }

    /// Whether the key was created or overwritten, which clears any TTL. An in-place update keeps the TTL, and an explicit
    /// PERSIST is respected.
    private static boolean hasNewValue(KeyspaceEvent event) {
        return event.kind() == KeyspaceEvent.Kind.NEW || event.name().equals("set") || event.name().endsWith("store");
    }

    private long ttl(int database) {
        return table.in(database).map(namespace -> namespace.limits().ttl()).orElse(0L);
    }

    private void setDeadlines() {
        List<Place> places = List.copyOf(written);
        written.clear();
        for (Place place : places) {
            Database database = server.keyspace().databases().get(place.database());
            if (database.peek(place.key()).isPresent() && database.deadline(place.key()).isEmpty()) {
                setDeadline(database, place.key(), server.clock().millis() + ttl(place.database()) * 1000);
            }
        }
    }

    private void setDeadline(Database database, Bytes key, long deadline) {
        database.setDeadline(key, deadline);
        database.changed(KeyspaceEvent.Kind.GENERIC, "expire", key);
        server.effects().also(database.index(), Request.of(
                List.of(Bytes.of("PEXPIREAT"), key, Bytes.of(Long.toString(deadline)))));
    }

    @Override
    public Optional<Reply.Error> refusal(Place arrival) {
        return table.in(arrival.database()).flatMap(namespace -> gate.refusal(namespace, arrival.key()));
    }
}
