package readis.server.modules;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Place;

/// Wraps a module's listener so that its failure does not fail the command that triggered it.
record GuardedListener(KeyspaceListener listener, ModuleFailures failures) implements KeyspaceListener {

    @Override
    public void on(KeyspaceEvent event) {
        failures.run(() -> listener.on(event));
    }

    @Override
    public boolean listens() {
        return failures.ask(listener::listens, false);
    }

    @Override
    public boolean listens(KeyspaceEvent.Kind kind) {
        return failures.ask(() -> listener.listens(kind), false);
    }

    @Override
    public void onMiss(int database, Bytes key) {
        failures.run(() -> listener.onMiss(database, key));
    }

    @Override
    public Optional<Reply.Error> refusal(Place arrival) {
        return failures.ask(() -> listener.refusal(arrival), Optional.empty());
    }

    @Override
    public void onCopy(Place from, Place to) {
        failures.run(() -> listener.onCopy(from, to));
    }

    @Override
    public void onFlush(int database) {
        failures.run(() -> listener.onFlush(database));
    }

    @Override
    public void onFlushAll() {
        failures.run(listener::onFlushAll);
    }

    @Override
    public void onSwap(int one, int other) {
        failures.run(() -> listener.onSwap(one, other));
    }
}
