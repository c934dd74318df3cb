package readis.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// What an operator's commands change on one node, in plain maps. [NodeModelReports] says how the node reports that state.
///
/// IDs and keys are written as in [ScriptedNode#request]. A refused command replies `ERR`, and changes nothing.
final class NodeModel {

    static final String REFUSED = "ERR";
    private static final String OK = "OK";

    /// What the node knows about a member of the cluster, which may be itself.
    static final class Member {
        final String ip;
        /// The IDs of the masters that cannot reach it.
        final Set<String> reporters = new TreeSet<>();
        String id;
        String shard;
        /// The ID of its master; `-` if it has none, or if that has been forgotten.
        String master;
        boolean isReplica;
        /// Empty, `fail?` or `fail`.
        String failure;
        String hostName = "";
        long epoch;
        long offset;

        Member(String name, String master, long epoch, String failure) {
            ip = name;
            id = "@" + name;
            isReplica = !master.equals("-");
            shard = isReplica ? master : id;
            this.master = master;
            this.epoch = epoch;
            this.failure = failure;
        }
    }

    final Map<String, Member> members = new LinkedHashMap<>();
    final Member myself;
    /// These three maps lead from a slot to the ID of a node.
    final Map<Integer, String> owners = new TreeMap<>();
    final Map<Integer, String> migrating = new TreeMap<>();
    final Map<Integer, String> importing = new TreeMap<>();
    final SequencedSet<String> keys = new LinkedHashSet<>();
    final Map<String, String> settings = new HashMap<>();
    /// What the last command has asked of the server, as in [ScriptedNode#calls].
    final Set<String> calls = new TreeSet<>();
    long currentEpoch;
    long lastVote;
    private final Set<String> forgotten = new TreeSet<>();

    NodeModel(String name, List<Member> all) {
        all.forEach(member -> members.put(member.id, member));
        myself = members.get("@" + name);
    }

    /// Runs a command that may change the node, and returns its reply.
    String run(String line) {
        calls.clear();
        List<String> words = List.of(line.split(" ", -1));
        switch (words.getFirst()) {
            case "SET" -> keys.add(words.get(1));
            case "FLUSHALL" -> keys.clear();
            case "CONFIG" -> settings.put(words.get(2), words.get(3));
            default -> {
                return runSubcommand(words.get(1), words.subList(2, words.size()));
            }
        }
        myself.hostName = settings.getOrDefault("cluster-announce-hostname", "");
        return OK;
    }

    private String runSubcommand(String name, List<String> arguments) {
        return switch (name) {
            case "ADDSLOTS" -> addSlots(numbers(arguments));
            case "DELSLOTS" -> deleteSlots(numbers(arguments));
            case "ADDSLOTSRANGE" -> addSlots(slotsInRanges(numbers(arguments)));
            case "DELSLOTSRANGE" -> deleteSlots(slotsInRanges(numbers(arguments)));
            case "FLUSHSLOTS" -> keys.isEmpty() ? release(slotsOf(myself)) : REFUSED;
            case "SETSLOT" -> setSlot(Integer.parseInt(arguments.getFirst()), arguments.get(1), arguments.getLast());
            case "BUMPEPOCH" -> bumpEpoch();
            case "SET-CONFIG-EPOCH" -> setEpoch(Long.parseLong(arguments.getFirst()));
            case "REPLICATE" -> replicate(arguments.getFirst());
            case "FORGET" -> forget(arguments.getFirst());
            case "RESET" -> reset(arguments.contains("HARD"));
            case "SAVECONFIG" -> OK;
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static List<Integer> numbers(List<String> words) {
        return words.stream().map(Integer::valueOf).toList();
    }

    /// Empty if a range ends before it begins.
    private static List<Integer> slotsInRanges(List<Integer> ends) {
        List<Integer> slots = new ArrayList<>();
        for (int i = 0; i < ends.size(); i += 2) {
            if (ends.get(i) > ends.get(i + 1)) {
                return List.of();
            }
            IntStream.rangeClosed(ends.get(i), ends.get(i + 1)).forEach(slots::add);
        }
        return slots;
    }

    static boolean isSlot(int number) {
        return number >= 0 && number < 16_384;
    }

    private static boolean areDistinctSlots(List<Integer> slots) {
        return !slots.isEmpty() && slots.stream().allMatch(NodeModel::isSlot) && Set.copyOf(slots).size() == slots.size();
    }

    private String addSlots(List<Integer> slots) {
        if (!areDistinctSlots(slots) || slots.stream().anyMatch(owners::containsKey)) {
            return REFUSED;
        }
        slots.forEach(importing::remove);
        slots.forEach(slot -> owners.put(slot, myself.id));
        return OK;
    }

    private String deleteSlots(List<Integer> slots) {
        if (!areDistinctSlots(slots) || !owners.keySet().containsAll(slots)) {
            return REFUSED;
        }
        slots.forEach(importing::remove);
        return release(slots);
    }

    /// The subscriptions to a slot's shard channels end. [ScriptedNode] has such channels in the slots 0 and 1.
    private String release(List<Integer> slots) {
        slots.forEach(owners::remove);
        slots.stream().filter(slot -> slot <= 1).forEach(slot -> calls.add("end #" + slot));
        return OK;
    }

    private String setSlot(int slot, String action, String id) {
        if (myself.isReplica || !isSlot(slot) || !action.equals("STABLE") && !isMaster(id)) {
            return REFUSED;
        }
        boolean isMine = myself.id.equals(owners.get(slot));
        if (action.equals("MIGRATING") && isMine) {
            migrating.put(slot, id);
        } else if (action.equals("IMPORTING") && !isMine) {
            importing.put(slot, id);
        } else if (action.equals("STABLE")) {
            migrating.remove(slot);
            importing.remove(slot);
        } else {
            return action.equals("NODE") ? setOwner(slot, isMine, id) : REFUSED;
        }
        return OK;
    }

    private String setOwner(int slot, boolean isMine, String id) {
        boolean isGivenAway = isMine && !id.equals(myself.id);
        if (keysIn(slot).isEmpty()) {
            migrating.remove(slot);
        } else if (isGivenAway) {
            return REFUSED;
        }
        release(List.of(slot));
        owners.put(slot, id);
        if (isGivenAway && slotsOf(myself).isEmpty() && !"no".equals(settings.get("cluster-allow-replica-migration"))) {
            follow(members.get(id));
        }
        if (id.equals(myself.id) && importing.remove(slot) != null) {
            bumpEpoch();
        }
        return OK;
    }

    private String bumpEpoch() {
        if (myself.epoch != 0 && myself.epoch == currentEpoch) {
            return "STILL " + myself.epoch;
        }
        currentEpoch++;
        myself.epoch = currentEpoch;
        return "BUMPED " + myself.epoch;
    }

    private String setEpoch(long epoch) {
        if (epoch < 0 || members.size() > 1 || myself.epoch != 0) {
            return REFUSED;
        }
        myself.epoch = epoch;
        currentEpoch = Math.max(currentEpoch, epoch);
        return OK;
    }

    private String replicate(String id) {
        boolean isEmpty = keys.isEmpty() && slotsOf(myself).isEmpty();
        if (!isMaster(id) || id.equals(myself.id) || !myself.isReplica && !isEmpty) {
            return REFUSED;
        }
        follow(members.get(id));
        return OK;
    }

    private void follow(Member master) {
        myself.isReplica = true;
        myself.master = master.id;
        myself.shard = master.shard;
        migrating.clear();
        importing.clear();
        calls.add("follow " + master.ip);
    }

    private String forget(String id) {
        if (!members.containsKey(id)) {
            return forgotten.contains(id) ? OK : REFUSED;
        }
        if (id.equals(myself.id) || id.equals(myself.master)) {
            return REFUSED;
        }
        forgotten.add(id);
        migrating.values().removeIf(id::equals);
        importing.values().removeIf(id::equals);
        for (Member member : members.values()) {
            member.reporters.remove(id);
            member.master = member.master.equals(id) ? "-" : member.master;
        }
        return release(slotsOf(members.remove(id)));
    }

    private String reset(boolean isHard) {
        if (!myself.isReplica && !keys.isEmpty()) {
            return REFUSED;
        }
        if (myself.isReplica) {
            calls.add("promote");
        }
        myself.isReplica = false;
        myself.master = "-";
        if (isHard) {
            myself.id = "@new";
            myself.shard = "@new";
            myself.epoch = 0;
            currentEpoch = 0;
            lastVote = 0;
        }
        members.clear();
        members.put(myself.id, myself);
        keys.clear();
        forgotten.clear();
        migrating.clear();
        importing.clear();
        return release(List.copyOf(owners.keySet()));
    }

    boolean isMaster(String id) {
        return members.containsKey(id) && !members.get(id).isReplica;
    }

    List<Integer> slotsOf(Member member) {
        return owners.keySet().stream().filter(slot -> owners.get(slot).equals(member.id)).toList();
    }

    /// The latest first.
    List<String> keysIn(int slot) {
        return keys.reversed().stream().filter(key -> key.startsWith("#" + slot)).toList();
    }
}
