package readis.judge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Remembers which nodes have led and which were connected last, and chooses groups of nodes that overlap little.
final class Groups {

    final List<Node> all;
    /// The followers that a leader needs for a majority.
    final int half;
    /// The nodes that the latest election or write has reached.
    List<Node> informed;
    private final Swarm swarm;
    /// The nodes that were meant to lead, the latest last.
    private final List<Node> leaders = new ArrayList<>();

    Groups(List<Node> all, Swarm swarm) {
        this.all = all;
        this.swarm = swarm;
        half = all.size() / 2;
        informed = all;
    }

    static String names(List<Node> nodes) {
        return nodes.stream().map(Node::name).distinct().sorted().collect(Collectors.joining(" "));
    }

    Node leader() {
        return leaders.getLast();
    }

    void setLeader(Node node) {
        leaders.add(node);
    }

    boolean hasLed(Node node) {
        return leaders.contains(node);
    }

    boolean leadsAgain() {
        return leaders.indexOf(leader()) < leaders.size() - 1;
    }

    /// Usually the previous one.
    Node formerLeader() {
        List<Node> former = leaders.reversed().stream().filter(node -> !node.equals(leader())).distinct().toList();
        return former.isEmpty() ? swarm.pick(all) : swarm.chance(70) ? former.getFirst() : swarm.pick(former);
    }

    /// All nodes, the leader first.
    List<Node> everyone() {
        return of(leader(), all.size() - 1, List.of());
    }

    /// A bare majority with the leader and as many informed nodes as possible.
    List<Node> sameMajority() {
        return majority(leader(), others(informed));
    }

    List<Node> majority(Node first, List<Node> avoided) {
        return of(first, half, avoided);
    }

    /// `first` and so many other nodes, as few of them as possible from `avoided`.
    List<Node> of(Node first, int count, List<Node> avoided) {
        return Stream.concat(Stream.of(first), byPreference(avoided).stream()).distinct().limit(count + 1).toList();
    }

    /// All nodes in random order, except that `avoided` comes after the others, and the leader last within its part.
    List<Node> byPreference(List<Node> avoided) {
        return swarm.shuffled(all).stream()
                .sorted(Comparator.<Node, Boolean>comparing(avoided::contains).thenComparing(leader()::equals)).toList();
    }

    List<Node> others(List<Node> nodes) {
        return all.stream().filter(node -> !nodes.contains(node)).toList();
    }
}
