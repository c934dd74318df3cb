package readis.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;

/// CLUSTER ADDSLOTS, DELSLOTS, SETSLOT and related subcommands. An invalid call changes nothing.
final class SlotChanges {

    private static final int FIRST = 2;

    private final ClusterContext cluster;
    private final ClusterBus bus;

    SlotChanges(ClusterContext cluster, ClusterBus bus) {
        this.cluster = cluster;
        this.bus = bus;
    }

    /// Parses a slot number.
    static int slot(Bytes word) {
        OptionalLong number = Integers.parse(word);
        if (number.isEmpty() || number.getAsLong() < 0 || number.getAsLong() >= HashSlot.COUNT) {
            throw error("Invalid or out of range slot");
        }
        return (int) number.getAsLong();
    }

    static CommandException error(String text) {
        return new CommandException(Reply.error("ERR " + text));
    }

    /// ADDSLOTS and DELSLOTS.
    Reply changeSlots(Request request, boolean isAdd) {
        List<ClusterMap.Range> ranges = new ArrayList<>();
        for (Bytes word : request.words().subList(FIRST, request.size())) {
            ranges.add(new ClusterMap.Range(slot(word), slot(word)));
        }
        BitSet slots = new BitSet();
        ranges.forEach(range -> collect(range, isAdd, slots));
        return change(slots, isAdd);
    }

    /// ADDSLOTSRANGE and DELSLOTSRANGE.
    Reply changeRanges(Request request, boolean isAdd) {
        if (request.size() % 2 != 0) {
            throw new CommandException(Errors.wrongArity(isAdd ? "cluster|addslotsrange" : "cluster|delslotsrange"));
        }
        BitSet slots = new BitSet();
        for (int i = FIRST; i < request.size(); i += 2) {
            ClusterMap.Range range = new ClusterMap.Range(slot(request.word(i)), slot(request.word(i + 1)));
            if (range.first() > range.last()) {
                throw error("start slot number %s is greater than end slot number %s"
                        .formatted(range.first(), range.last()));
            }
            collect(range, isAdd, slots);
        }
        return change(slots, isAdd);
    }

    private void collect(ClusterMap.Range range, boolean isAdd, BitSet slots) {
        for (int slot = range.first(); slot <= range.last(); slot++) {
            if (cluster.map().owner(slot).isPresent() == isAdd) {
                throw error("Slot %s is already %s".formatted(slot, isAdd ? "busy" : "unassigned"));
            }
            if (slots.get(slot)) {
                throw error("Slot %s specified multiple times".formatted(slot));
            }
            slots.set(slot);
        }
    }

    private Reply change(BitSet slots, boolean isAdd) {
        ClusterMap map = cluster.map();
        slots.stream().forEach(map::stopImporting);
        if (isAdd) {
            slots.stream().forEach(slot -> map.assign(slot, map.myself()));
        } else {
            cluster.release(slots);
        }
        return Reply.OK;
    }

    /// FLUSHSLOTS.
    Reply flush() {
        if (cluster.database().size() > 0) {
            throw error("DB must be empty to perform CLUSTER FLUSHSLOTS.");
        }
        cluster.release(cluster.myself().slots());
        return Reply.OK;
    }

    /// SETSLOT. A migration sends IMPORTING to the target and MIGRATING to the source, moves the keys, then sends NODE to
    /// both.
    Reply set(Request request) {
        ClusterMap map = cluster.map();
        if (map.myself().isReplica()) {
            throw error("Please use SETSLOT only with masters.");
        }
        int slot = slot(request.word(FIRST));
        String action = request.word(FIRST + 1).toLowerCase().toLatin1() + "/" + request.size();
        switch (action) {
            case "migrating/5" -> {
                if (!map.isMine(slot)) {
                    throw error("I'm not the owner of hash slot " + slot);
                }
                map.startMigrating(slot, master("I don't know about node ", request));
            }
            case "importing/5" -> {
                if (map.isMine(slot)) {
                    throw error("I'm already the owner of hash slot " + slot);
                }
                map.startImporting(slot, master("I don't know about node ", request));
            }
            case "stable/4" -> map.close(slot);
            case "node/5" -> setOwner(slot, master("Unknown node ", request));
            default -> throw error("Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP");
        }
        return Reply.OK;
    }

    private ClusterNode master(String unknownPrefix, Request request) {
        String id = request.word(FIRST + 2).toString();
        ClusterNode node = cluster.map().node(id).orElseThrow(() -> error(unknownPrefix + id));
        if (node.isReplica()) {
            throw error("Target node is not a master");
        }
        return node;
    }

    private void setOwner(int slot, ClusterNode owner) {
        ClusterMap map = cluster.map();
        boolean wasMine = map.isMine(slot);
        boolean isEmpty = cluster.index().keys(slot).isEmpty();
        if (wasMine && owner != map.myself() && !isEmpty) {
            throw error("Can't assign hashslot %s to a different node while I still hold keys for this hash slot."
                    .formatted(slot));
        }
        if (isEmpty) {
            map.stopMigrating(slot);
        }
        BitSet changed = new BitSet();
        changed.set(slot);
        cluster.assign(changed, owner);
        if (wasMine && owner != map.myself() && map.myself().slotCount() == 0
                && cluster.settings().allowReplicaMigration().value()) {
            bus.roles().follow(owner);
        }
        if (owner == map.myself() && map.importingFrom(slot).isPresent()) {
            if (map.bumpConfigEpoch()) {
                cluster.notices().notice("configEpoch updated after importing slot " + slot);
            }
            map.stopImporting(slot);
            bus.sender().broadcastPong(_ -> true);
        }
    }
}
