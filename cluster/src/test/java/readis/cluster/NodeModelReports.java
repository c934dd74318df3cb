package readis.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.cluster.NodeModel.Member;

/// The replies that describe a [NodeModel], in the form of `ReplyText`: `[an array]` and `{a=map}`.
///
/// @param pingSent when the node sent each peer a PING, which none has answered
record NodeModelReports(NodeModel node, long pingSent) {

    /// The reply to each query about the node.
    Map<String, String> all() {
        Map<String, String> replies = new LinkedHashMap<>();
        replies.put("CLUSTER NODES", members().map(member -> line(member) + "\n").collect(Collectors.joining()));
        replies.put("CLUSTER SLOTS", slots());
        replies.put("CLUSTER SHARDS", array(members().map(member -> member.shard).distinct().map(this::shard)));
        replies.put("CLUSTER MYID", node.myself.id);
        replies.put("CLUSTER MYSHARDID", node.myself.shard);
        replies.put("DBSIZE", String.valueOf(node.keys.size()));
        return replies;
    }

    /// The reply to each query about one ID and one slot, which need not be valid.
    Map<String, String> about(String id, int slot, int count) {
        Member member = node.members.get(id);
        Map<String, String> replies = new LinkedHashMap<>();
        String unknown = "ERR Unknown node " + id;
        replies.put("CLUSTER REPLICAS " + id, member == null ? unknown
                : member.isReplica ? "ERR The specified node is not a master" : array(replicasOf(id).map(this::line)));
        replies.put("CLUSTER SLAVES " + id, replies.get("CLUSTER REPLICAS " + id));
        replies.put("CLUSTER COUNT-FAILURE-REPORTS " + id,
                member == null ? unknown : String.valueOf(member.reporters.size()));
        replies.put("CLUSTER COUNTKEYSINSLOT " + slot,
                NodeModel.isSlot(slot) ? String.valueOf(node.keysIn(slot).size()) : "ERR Invalid slot");
        replies.put("CLUSTER GETKEYSINSLOT " + slot + " " + count, NodeModel.isSlot(slot) && count >= 0
                ? array(node.keysIn(slot).stream().limit(count)) : "ERR Invalid slot or number of keys");
        return replies;
    }

    /// The lines of CLUSTER INFO before the counts of messages. Unlike Redis's, the size is current from the start.
    List<String> info() {
        return List.of("cluster_state:" + (isUp() ? "ok" : "fail"), "cluster_slots_assigned:" + node.owners.size(),
                "cluster_slots_ok:" + countSlots(""), "cluster_slots_pfail:" + countSlots("fail?"),
                "cluster_slots_fail:" + countSlots("fail"), "cluster_known_nodes:" + node.members.size(),
                "cluster_size:" + node.owners.values().stream().distinct().filter(node::isMaster).count(),
                "cluster_current_epoch:" + node.currentEpoch, "cluster_my_epoch:" + masterOrSelf(node.myself).epoch);
    }

    /// Full coverage is not required here. A master stays down for two seconds after its start, and no time passes.
    private boolean isUp() {
        List<Member> voters = members().filter(member -> !member.isReplica && !node.slotsOf(member).isEmpty()).toList();
        return node.myself.isReplica && 2 * voters.stream().filter(voter -> voter.failure.isEmpty()).count() > voters.size();
    }

    private long countSlots(String failure) {
        return node.owners.values().stream().filter(id -> node.members.get(id).failure.equals(failure)).count();
    }

    private String line(Member member) {
        boolean isMyself = member.equals(node.myself);
        String address = member.ip + ":6379@16379" + (member.hostName.isEmpty() ? "" : "," + member.hostName);
        String flags = (isMyself ? "myself," : "") + (member.isReplica ? "slave" : "master")
                + (member.failure.isEmpty() ? "" : "," + member.failure);
        List<String> words = new ArrayList<>(List.of(member.id, address, flags, member.master,
                isMyself ? "0" : String.valueOf(pingSent), "0", String.valueOf(masterOrSelf(member).epoch), "connected"));
        ranges(member).forEach((first, last) -> words.add(first.equals(last) ? first.toString() : first + "-" + last));
        if (isMyself) {
            Map<Integer, String> open = new TreeMap<>();
            node.importing.forEach((slot, source) -> open.put(slot, "[" + slot + "-<-" + source + "]"));
            node.migrating.forEach((slot, target) -> open.put(slot, "[" + slot + "->-" + target + "]"));
            words.addAll(open.values());
        }
        return String.join(" ", words);
    }

    /// Clients are offered only the replicas that have data and have not failed.
    private String slots() {
        Map<Integer, String> byFirstSlot = new TreeMap<>();
        for (Member owner : node.members.values()) {
            Stream<Member> usable = replicasOf(owner.id).filter(replica -> health(replica).equals("online"));
            String addresses = Stream.concat(Stream.of(owner), usable).map(this::address).collect(Collectors.joining(" "));
            ranges(owner).forEach((first, last) -> byFirstSlot.put(first, "[" + first + " " + last + " " + addresses + "]"));
        }
        return array(byFirstSlot.values().stream());
    }

    /// The preferred endpoint comes first, and the other addresses last.
    private String address(Member member) {
        String hostName = member.hostName.isEmpty() ? "" : "hostname=" + member.hostName;
        String portAndId = " 6379 " + member.id;
        return switch (endpointType()) {
            case "ip" -> "[" + member.ip + portAndId + " {" + hostName + "}]";
            case "hostname" -> "[" + endpoint(member) + portAndId + " {ip=" + member.ip + "}]";
            default -> "[Null[]" + portAndId + " {" + ("ip=" + member.ip + " " + hostName).strip() + "}]";
        };
    }

    /// Unlike in Redis, a failed master's slots are listed, and those of a master's master never are.
    private String shard(String id) {
        List<Member> shard = members().filter(member -> member.shard.equals(id)).toList();
        Stream<String> ends = ranges(masterOrSelf(shard.getFirst())).entrySet().stream()
                .map(range -> range.getKey() + " " + range.getValue());
        return "{slots=" + array(ends) + " nodes=" + array(shard.stream().map(this::details)) + "}";
    }

    private String details(Member member) {
        return "{id=" + member.id + " port=6379 ip=" + member.ip + " endpoint=" + endpoint(member)
                + (member.hostName.isEmpty() ? "" : " hostname=" + member.hostName)
                + " role=" + (member.isReplica ? "replica" : "master") + " replication-offset=" + member.offset
                + " health=" + health(member) + "}";
    }

    private static String health(Member member) {
        return member.failure.equals("fail") ? "fail" : member.isReplica && member.offset == 0 ? "loading" : "online";
    }

    private String endpoint(Member member) {
        return switch (endpointType()) {
            case "ip" -> member.ip;
            case "hostname" -> member.hostName.isEmpty() ? "?" : member.hostName;
            default -> "";
        };
    }

    private String endpointType() {
        return node.settings.getOrDefault("cluster-preferred-endpoint-type", "ip");
    }

    /// Maps the first slot of each run of consecutive slots to its last.
    private Map<Integer, Integer> ranges(Member member) {
        Map<Integer, Integer> ranges = new TreeMap<>();
        List<Integer> slots = node.slotsOf(member);
        int first = 0;
        for (int slot : slots) {
            first = slots.contains(slot - 1) ? first : slot;
            ranges.put(first, slot);
        }
        return ranges;
    }

    private Stream<Member> members() {
        return node.members.values().stream();
    }

    private Stream<Member> replicasOf(String id) {
        return members().filter(member -> member.master.equals(id));
    }

    private Member masterOrSelf(Member member) {
        return node.members.getOrDefault(member.master, member);
    }

    private static String array(Stream<String> items) {
        return items.collect(Collectors.joining(" ", "[", "]"));
    }
}
