package readis.tagging;

import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.storage.Database;
import readis.storage.Effects;
import readis.storage.KeyspaceEvent;
import readis.storage.modules.ModuleContext;

/// Deletes (law TAG-2) or untags the keys with a tag on this server.
///
/// Deletions are propagated as UNLINK of the keys, so replicas and the AOF delete the same keys even without the tagging
/// module.
class Invalidation {

    private static final Bytes UNLINK = Bytes.of("UNLINK");
    /// The most keys that one propagated UNLINK names.
    private static final int KEYS_A_REQUEST = 1000;

    private final ModuleContext server;
    /// One tag index per database.
    private final TaggedKeys tagged;

    Invalidation(ModuleContext server, TaggedKeys tagged) {
        this.server = server;
        this.tagged = tagged;
    }

    /// Runs an INVALIDATE or TAGDEL `request` on the writable keys, and returns how many it changed.
    long apply(Database database, Request request, AllowedKeys writable) {
        return request.name().equalsIgnoreCase("INVALIDATE")
                ? invalidate(database, request.words().subList(1, request.size()), writable)
                : removeTag(database, request.word(1), writable);
    }

    /// Deletes the writable keys that have one of `tags`, and returns their number.
    private long invalidate(Database database, List<Bytes> tags, AllowedKeys writable) {
        List<Bytes> gone = new ArrayList<>();
        TagIndex index = tagged.in(database.index());
        tagged.deleteUnobserved(() -> tags.forEach(
                tag -> index.deleteAll(tag, key -> writable.contains(key) && delete(database, key, gone))));
        server.keyspace().changed(KeyspaceEvent.Kind.GENERIC, "del", database.index(), gone);
        repeat(database.index(), gone);
        return gone.size();
    }

    /// Returns whether the key is gone. An expired key is deleted without being counted, or kept if only the master may
    /// delete it.
    private static boolean delete(Database database, Bytes key, List<Bytes> gone) {
        return database.remove(key) ? gone.add(key) : database.contents().value(key).isEmpty();
    }

    private void repeat(int database, List<Bytes> gone) {
        Effects effects = server.effects();
        for (int i = 0; i < gone.size(); i += KEYS_A_REQUEST) {
            List<Bytes> some = gone.subList(i, Math.min(gone.size(), i + KEYS_A_REQUEST));
            effects.insteadOf(database, () -> {
                List<Bytes> words = new ArrayList<>(some.size() + 1);
                words.add(UNLINK);
                words.addAll(some);
                return Request.of(words);
            });
        }
    }

    /// Removes the tag from the writable keys, and returns their number. A replay has no user, so TAGDEL is the effect only
    /// if no key was spared.
    private long removeTag(Database database, Bytes tag, AllowedKeys writable) {
        TagIndex index = tagged.in(database.index());
        List<Bytes> keys = index.keys(tag).stream().filter(writable::contains).toList();
        for (Bytes key : keys) {
            database.beforeChange(key);
            index.remove(key, tag);
        }
        server.effects().changed(keys.size());
        if (index.count(tag) > 0) {
            keys.forEach(key -> server.effects().insteadOf(database.index(), Tagging.request("UNTAG", key, List.of(tag))));
        } else if (!keys.isEmpty()) {
            server.effects().insteadOf(database.index(), Request.of(List.of(Bytes.of("TAGDEL"), tag)));
        }
        return keys.size();
    }
}
