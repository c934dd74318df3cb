package readis.cluster;

import static readis.protocol.command.CommandFlag.PUBSUB;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.KeySpec;
import readis.storage.Database;

/// Summarizes the keys of a request or transaction: their slot and, only while that slot is migrating or importing, which of
/// them exist on this node.
final class RequestedSlot {

    static final int NONE = -1;

    private final ClusterContext cluster;
    private int slot = NONE;
    private Bytes first = Bytes.EMPTY;
    private boolean isOpen;
    private boolean isCrossSlot;
    private boolean hasSeveral;
    private boolean isWrite;
    private boolean hasKey;
    private Optional<Command> channelCommand = Optional.empty();
    private int present;
    private int missing;

    RequestedSlot(ClusterContext cluster) {
        this.cluster = cluster;
    }

    /// Adds the keys of `request`. The most common case, one key at a fixed position, avoids building a list.
    void add(Command command, Request request) {
        isWrite |= command.flags(request).contains(WRITE);
        if (command.onlyKey() > 0) {
            add(request.word(command.onlyKey()), command.keys().getFirst(), command, request);
            return;
        }
        for (KeySpec keys : command.keys()) {
            for (int position : keys.positions(request).orElse(List.of())) {
                add(request.word(position), keys, command, request);
            }
        }
    }

    /// A shard channel has a slot but is never missing. `isNoKeyIn` is evaluated last because it may scan all options.
    private void add(Bytes key, KeySpec keys, Command command, Request request) {
        if (key.isEmpty() && !keys.isNoKey() && keys.isNoKeyIn(request)) {
            return;
        }
        if (command.has(PUBSUB)) {
            channelCommand = Optional.of(command);
        } else {
            hasKey = true;
        }
        int own = HashSlot.of(key);
        if (slot == NONE) {
            slot = own;
            first = key;
            isOpen = cluster.map().isOpen(own);
        }
        isCrossSlot |= own != slot;
        if (isOpen && !keys.isNoKeyIn(request)) {
            hasSeveral |= !key.equals(first);
            Database database = cluster.database();
            boolean isHere = database.contents().value(key).isPresent() && !database.isDead(key);
            present += isHere ? 1 : 0;
            missing += isHere ? 0 : 1;
        }
    }

    /// The slot of the first key, or [#NONE].
    int number() {
        return slot;
    }

    /// Whether the keys belong to more than one slot.
    boolean isCrossSlot() {
        return isCrossSlot;
    }

    boolean hasChannel() {
        return channelCommand.isPresent();
    }

    /// A command that names a shard channel, if no command names a key or writes.
    Optional<Command> commandIfOnlyChannels() {
        return hasKey || isWrite ? Optional.empty() : channelCommand;
    }

    boolean hasPresent() {
        return present > 0;
    }

    boolean hasMissing() {
        return missing > 0;
    }

    /// Whether the request names at least two different keys.
    boolean hasSeveral() {
        return hasSeveral;
    }

    /// Whether any of the commands writes.
    boolean isWrite() {
        return isWrite;
    }
}
