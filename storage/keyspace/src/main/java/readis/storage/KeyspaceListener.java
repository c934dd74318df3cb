package readis.storage;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Hears of every event in the keyspace, at the moment it happens, on the command thread.
@FunctionalInterface
public interface KeyspaceListener {

    /// Called when the change is done. Must not change the keyspace itself.
    void on(KeyspaceEvent event);

    /// Whether it has use for events just now. As long as nobody has, none is made.
    default boolean listens() {
        return true;
    }

    /// Whether it has use for events of this kind. Asked only when it [listens][#listens()] at all.
    default boolean listens(KeyspaceEvent.Kind kind) {
        return true;
    }

    /// A command that only reads has looked for this key in vain. Nothing has changed.
    default void onMiss(int database, Bytes key) {
    }

    /// Why MOVE or COPY must not bring a key from another database into this place, if there is a reason. What clients do in
    /// their own database is for a [gate][readis.protocol.command.Gate].
    default Optional<Reply.Error> refusal(Place arrival) {
        return Optional.empty();
    }

    /// RENAME, MOVE or COPY has given the value of one key to another one, which has just come into being by that. The
    /// events about both follow; by them a listener learns whether the first one is gone.
    default void onCopy(Place from, Place to) {
    }

    /// All keys of the database with this number are gone, without an event each.
    default void onFlush(int database) {
    }

    /// Somebody has ordered that all keys of all databases go; they are gone.
    default void onFlushAll() {
    }

    /// The databases with these numbers have exchanged all their keys.
    default void onSwap(int one, int other) {
    }
}
