package readis.storage;

import static readis.storage.DatabaseModel.in;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;

/// Records the calls that a [KeyspaceListener] receives besides events.
final class CallbackLog implements KeyspaceListener {

    private final List<String> calls = new ArrayList<>();

    CallbackLog(Keyspace keyspace) {
        keyspace.listen(this);
    }

    List<String> calls() {
        return calls;
    }

    @Override
    public void on(KeyspaceEvent event) {
    }

    @Override
    public void onMiss(int database, Bytes key) {
        calls.add("miss " + in(database, key));
    }

    @Override
    public void onCopy(Place from, Place to) {
        calls.add("copy " + in(from.database(), from.key()) + " " + in(to.database(), to.key()));
    }

    @Override
    public void onFlush(int database) {
        calls.add("flush " + database);
    }

    @Override
    public void onFlushAll() {
        calls.add("flushall");
    }

    @Override
    public void onSwap(int one, int other) {
        calls.add("swap " + one + " " + other);
    }
}
