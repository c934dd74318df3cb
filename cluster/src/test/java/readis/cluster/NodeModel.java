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

/// What an operator's commands change on one node, in plain maps. [NodeModelReports] says how the node reports that state.
///
/// IDs and keys are written as in [ScriptedNode#request]. A refused command changes nothing.
final class NodeModel {

    private static final String INVALID_SLOT = "ERR Invalid or out of range slot";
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
            case "ADDSLOTS", "DELSLOTS" -> numbers(arguments).stream().allMatch(NodeModel::isSlot)
                    ? changeSlots(name.startsWith("ADD"), numbers(arguments), 1) : INVALID_SLOT;
            case "ADDSLOTSRANGE", "DELSLOTSRANGE" -> changeSlots(name.startsWith("ADD"), numbers(arguments), 2);
            case "FLUSHSLOTS" ->
                keys.isEmpty() ? release(slotsOf(myself)) : "ERR DB must be empty to perform CLUSTER FLUSHSLOTS.";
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

    static boolean isSlot(int number) {
        return number >= 0 && number < 16_384;
    }

    /// The first range with a fault decides the error.
    private String changeSlots(boolean isAdd, List<Integer> ends, int numbersPerRange) {
        List<Integer> slots = new ArrayList<>();
        for (int i = 0; i < ends.size(); i += numbersPerRange) {
            int first = ends.get(i);
            int last = ends.get(i + numbersPerRange - 1);
            if (!isSlot(first) || !isSlot(last)) {
                return INVALID_SLOT;
            } else if (first > last) {
                return "ERR start slot number " + first + " is greater than end slot number " + last;
            }
            for (int slot = first; slot <= last; slot++) {
                if (owners.containsKey(slot) == isAdd) {
                    return "ERR Slot " + slot + " is already " + (isAdd ? "busy" : "unassigned");
                } else if (slots.contains(slot)) {
                    return "ERR Slot " + slot + " specified multiple times";
                }
                slots.add(slot);
            }
        }
        slots.forEach(importing::remove);
        if (!isAdd) {
            return release(slots);
        }
        slots.forEach(slot -> owners.put(slot, myself.id));
        return OK;
    }

    /// The subscriptions to a slot's shard channels end. [ScriptedNode] has such channels in the slots 0 and 1.
    private String release(List<Integer> slots) {
        slots.forEach(owners::remove);
        slots.stream().filter(slot -> slot <= 1).forEach(slot -> calls.add("end #" + slot));
        return OK;
    }

    private String setSlot(int slot, String action, String id) {
        boolean isMine = myself.id.equals(owners.get(slot));
        if (myself.isReplica) {
            return "ERR Please use SETSLOT only with masters.";
        } else if (!isSlot(slot)) {
            return INVALID_SLOT;
        } else if (action.equals(isMine ? "IMPORTING" : "MIGRATING")) {
            return "ERR I'm " + (isMine ? "already" : "not") + " the owner of hash slot " + slot;
        } else if (action.equals("STABLE")) {
            migrating.remove(slot);
            importing.remove(slot);
            return OK;
        } else if (!members.containsKey(id)) {
            return (action.equals("NODE") ? "ERR Unknown node " : "ERR I don't know about node ") + id;
        } else if (!isMaster(id)) {
            return "ERR Target node is not a master";
        } else if (action.equals("NODE")) {
            return setOwner(slot, isMine, id);
        }
        (isMine ? migrating : importing).put(slot, id);
        return OK;
    }

    private String setOwner(int slot, boolean isMine, String id) {
        boolean isGivenAway = isMine && !id.equals(myself.id);
        if (keysIn(slot).isEmpty()) {
            migrating.remove(slot);
        } else if (isGivenAway) {
            return "ERR Can't assign hashslot " + slot + " to a different node while I still hold keys for this hash slot.";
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
        if (epoch < 0) {
            return "ERR Invalid config epoch specified: " + epoch;
        } else if (members.size() > 1) {
            return "ERR The user can assign a config epoch only when the node does not know any other node.";
        } else if (myself.epoch != 0) {
            return "ERR Node config epoch is already non-zero";
        }
        myself.epoch = epoch;
        currentEpoch = Math.max(currentEpoch, epoch);
        return OK;
    }

    private String replicate(String id) {
        if (!members.containsKey(id)) {
            return "ERR Unknown node " + id;
        } else if (id.equals(myself.id)) {
            return "ERR Can't replicate myself";
        } else if (!isMaster(id)) {
            return "ERR I can only replicate a master, not a replica.";
        } else if (!myself.isReplica && !(keys.isEmpty() && slotsOf(myself).isEmpty())) {
            return "ERR To set a master the node must be empty and without assigned slots.";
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
            return forgotten.contains(id) ? OK : "ERR Unknown node " + id;
        } else if (id.equals(myself.id)) {
            return "ERR I tried hard but I can't forget myself...";
        } else if (id.equals(myself.master)) {
            return "ERR Can't forget my master!";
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
            return "ERR CLUSTER RESET can't be called with master nodes containing keys";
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
