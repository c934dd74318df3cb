package readis.tagging;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestEncoder;
import readis.protocol.RequestLimits;
import readis.protocol.WireBuffer;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Permissions;
import readis.storage.Database;
import readis.storage.Effects;
import readis.storage.KeyspaceEvent;
import readis.storage.modules.ModuleContext;

/// Deletes (law TAG-2) or untags the keys with a tag, here and on the other masters of a cluster.
///
/// Deletions are propagated as UNLINK of the keys, so replicas and the AOF delete the same keys even without the tagging
/// module.
class Invalidation {

    private static final Bytes UNLINK = Bytes.of("UNLINK");
    private static final int KEYS_A_REQUEST = 1000;

    private final ModuleContext server;
    private final TaggedKeys tagged;

    Invalidation(ModuleContext server, TaggedKeys tagged) {
        this.server = server;
        this.tagged = tagged;
    }

    /// Deletes the writable keys that have one of `tags`, and returns their number.
    long invalidate(Database database, List<Bytes> tags, AllowedKeys writable) {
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
        return database.discard(key) ? gone.add(key) : database.contents().value(key).isEmpty();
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
    long removeTag(Database database, Bytes tag, AllowedKeys writable) {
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

    /// Asks the other masters of the cluster to do the same; a replayed request has reached them already. The message is the
    /// request in RESP, followed by the user's name unless that user may write every key.
    void sendToMasters(Request request, Permissions user) {
        if (!server.isReplaying()) {
            WireBuffer message = new WireBuffer();
            RequestEncoder.encode(request, message);
            if (!user.writableKeys(request).isEveryKey()) {
                RequestEncoder.encode(Request.of(List.of(user.name())), message);
            }
            server.sendToNodes(Bytes.owning(message.takeAll()));
        }
    }

    /// Applies what another master has [sent][#sendToMasters]. A replica waits for its own master's effects instead.
    void received(Bytes message) {
        ByteBuffer input = ByteBuffer.wrap(message.toArray());
        next(input).filter(request -> request.size() >= 2 && !server.isReplaying())
                .ifPresent(request -> apply(request, input.hasRemaining() ? keysOfUser(input, request) : AllowedKeys.ALL));
    }

    private static Optional<Request> next(ByteBuffer input) {
        return new RequestDecoder().decode(input, RequestLimits.DEFAULT) instanceof Decoded.Complete<Request>(Request next)
                ? Optional.of(next) : Optional.empty();
    }

    /// Each node has its own users, and this node's rules apply to its keys.
    private AllowedKeys keysOfUser(ByteBuffer input, Request request) {
        return next(input).map(Request::name)
                .flatMap(name -> server.users().stream().filter(user -> user.name().equals(name)).findFirst())
                .map(user -> user.writableKeys(request)).orElse(AllowedKeys.NONE);
    }

    private void apply(Request request, AllowedKeys writable) {
        Database database = server.keyspace().databases().getFirst();
        if (request.name().equalsIgnoreCase("INVALIDATE")) {
            invalidate(database, request.words().subList(1, request.size()), writable);
        } else {
            removeTag(database, request.word(1), writable);
        }
        server.effects().handOut();
    }
}
