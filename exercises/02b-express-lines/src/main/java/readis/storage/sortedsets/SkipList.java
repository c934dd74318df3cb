package readis.storage.sortedsets;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.storage.JavaHeap;

/// Members in the order of their scores, those of one score in the order of their bytes (Redis: `t_zset.c`).
///
/// A linked list with express lines. Each member has a node on the lowest level, a quarter of them have another one above it
/// on the next, a quarter of those on the one above that, and so on; a coin decides when the member comes. Who looks for a
/// place starts on the highest level, goes as far as it leads, and descends. That is about as short as halving, and nothing
/// is ever rebalanced.
///
///     level 2  ----------------------> c ---------------------------> end      spans 3, 4
///     level 1  ------> a ------------> c ------------> e -----------> end      spans 1, 2, 2, 2
///     level 0  ------> a ----> b ----> c ----> d ----> e ----> f ---> end      spans 1, 1, 1, 1, 1, 1, 1
///
/// Each link knows its *span*, how many places it leads ahead. The sum of the spans on the way to a node is its place, and
/// the first has place 1: so ranks are found, and nodes by their rank, without counting.
///
/// Each link is a signpost, too: it tells the score of the node to which it leads. So nobody has to visit a node to learn
/// that it is too far; most of the time that a search takes is waiting for memory.
///
/// Source: William Pugh, "Skip lists: a probabilistic alternative to balanced trees", 1990; the spans are in his
/// "A skip list cookbook".
///
/// Differs from Redis in: there a member has one node, at the end of which stands an array of its links. In Java that array
/// would be one more object to visit at each step, so each level is a linked list of its own.
///
/// Owned by the command thread.
final class SkipList {

    private static final int ONE_IN = 4;

    /// A member on one level, and the link to the next one there. Only its list may change it.
    ///
    /// It has the bare array of the member, behind what a search asks for, and a higher node has little more: what stands
    /// close together comes from memory together.
    abstract static sealed class Node {
        private Node next;
        private double nextScore;
        private int span;
        private final byte[] member;

        private Node(byte[] member) {
            this.member = member;
        }

        Bytes member() {
            return Bytes.owning(member);
        }

        abstract double score();

        /// The same member one level below; null on the lowest.
        abstract Node below();

        /// The same member on the lowest level.
        LowestNode lowest() {
            return below() == null ? (LowestNode) this : below().lowest();
        }

        int level() {
            return below() == null ? 0 : below().level() + 1;
        }

        /// The next one on this level; null behind the last.
        Node next() {
            return next;
        }

        /// How many places the link leads ahead; the last link of a level leads to behind the last member.
        int span() {
            return span;
        }

        void link(Node next, int span) {
            this.next = next;
            this.nextScore = next == null ? Double.NaN : next.score();
            this.span = span;
        }

        /// Links to where `other` does, which need not be visited for that.
        void linkLike(Node other, int span) {
            this.next = other.next;
            this.nextScore = other.nextScore;
            this.span = span;
        }

        /// Whether the link leads to somebody before this member with this score. NaN, at the end, is before nobody.
        boolean leadsBefore(Bytes member, double score) {
            return nextScore < score || nextScore == score && Arrays.compareUnsigned(next.member, member.lend()) < 0;
        }
    }

    /// A member on the lowest level, where all are. It alone knows the way back.
    static final class LowestNode extends Node {
        private static final long WEIGHT =
                JavaHeap.object(3 * JavaHeap.REFERENCE + 2 * Double.BYTES + Integer.BYTES);

        private double score;
        private LowestNode before;

        private LowestNode(Bytes member, double score) {
            super(member.lend());
            this.score = score;
        }

        @Override
        double score() {
            return score;
        }

        @Override
        Node below() {
            return null;
        }

        /// The next member; null behind the last.
        LowestNode after() {
            return (LowestNode) next();
        }

        /// The member before; the head before the first.
        LowestNode before() {
            return before;
        }
    }

    /// A member on a higher level.
    static final class HigherNode extends Node {
        private static final long WEIGHT = JavaHeap.object(3 * JavaHeap.REFERENCE + Double.BYTES + Integer.BYTES);

        private final Node below;

        private HigherNode(Node below) {
            super(below.member);
            this.below = below;
        }

        @Override
        double score() {
            return below.score();
        }

        @Override
        Node below() {
            return below;
        }
    }

    /// The way to a place: on each level the last node before it, and the place of that node; the head's is 0.
    private record Way(Node[] nodes, int[] places) {
        Way(int levels) {
            this(new Node[levels], new int[levels]);
        }

        /// The highest level on which the member stands that comes next.
        int highestLevel() {
            int level = nodes.length - 1;
            while (places[level] + nodes[level].span != places[0] + 1) {
                level--;
            }
            return level;
        }
    }

    private static final long ITSELF = JavaHeap.object(4 * JavaHeap.REFERENCE + 2 * Integer.BYTES + Long.BYTES);

    private final RandomGenerator random;
    private final LowestNode head = new LowestNode(Bytes.EMPTY, Double.NaN);
    private Node top = head;
    private LowestNode last = head;
    private int size;
    private int nodes = 1;
    private long passed;

    /// An empty list in which `random` tosses the coins.
    SkipList(RandomGenerator random) {
        this.random = random;
        head.link(null, 1);
    }

    int size() {
        return size;
    }

    /// How many bytes it takes in the Java heap, but for the arrays of its members.
    long weightWithoutArrays() {
        return ITSELF + (size + 1) * LowestNode.WEIGHT + (nodes - size - 1) * HigherNode.WEIGHT;
    }

    /// How many nodes have been passed since the list was made: what the time that it takes depends on.
    long passed() {
        return passed;
    }

    /// The head of the highest level, where each search begins: a node before the first one. There is one on each level.
    Node top() {
        return top;
    }

    /// The lowest node of the member at `rank`, counted from 0. There must be one.
    LowestNode at(int rank) {
        throw new UnsupportedOperationException("02b task 2: Find a member by rank");
    }

    /// How many members come before that of `node`, which is in the list.
    int rank(Node node) {
        Bytes member = node.member();
        double score = node.score();
        return count(at -> at.leadsBefore(member, score));
    }

    /// How many members come before `interval`.
    int countBefore(Interval interval) {
        return count(at -> interval.isAfter(at.next.member(), at.nextScore));
    }

    /// How many members come before the end of `interval`: those before it and those in it.
    int countThrough(Interval interval) {
        return count(at -> !interval.isBefore(at.next.member(), at.nextScore));
    }

    /// How many members are early, which those are that come first: `early` says whether the link of a node leads to one.
    private int count(Predicate<Node> early) {
        throw new UnsupportedOperationException("02b task 1: A rank is a sum of spans");
    }

    /// Adds a member that is not there yet, and returns the highest of its nodes, by which it is known from now on.
    Node insert(Bytes member, double score) {
        throw new UnsupportedOperationException("02b task 4: Insert a member and update the spans");
    }

    /// The nodes of a member, one above the other, as many as the coins say; but at most one level is new to the list.
    private Node tossed(Bytes member, double score) {
        Node highest = new LowestNode(member, score);
        while (highest.level() <= top.level() && random.nextInt(ONE_IN) == 0) {
            highest = new HigherNode(highest);
        }
        return highest;
    }

    /// Puts a member that is not in the list into its place, with all its nodes.
    private void insert(Node highest) {
        throw new UnsupportedOperationException("02b task 4: Insert a member and update the spans");
    }

    /// Removes a member of this list, given by its highest node, and returns the lowest. On the lowest level, where the
    /// search would take longest, the member itself knows who stands before it.
    LowestNode remove(Node highest) {
        Way way = wayTo(highest.member(), highest.score(), 1);
        way.nodes[0] = highest.lowest().before;
        return unlink(way, highest.level());
    }

    /// Removes `count` members from `rank` on and shows them to `removed`. There must be so many.
    void remove(int rank, int count, Consumer<Node> removed) {
        Way way = wayTo(rank);
        for (int i = 0; i < count; i++) {
            removed.accept(unlink(way, way.highestLevel()));
        }
    }

    /// Gives a member of this list another score, and with it another place, if it has to have one. Three quarters of the
    /// members have only one node, and so only one link that tells their score: these can also stay where they are.
    void move(Node highest, double score) {
        if (highest instanceof LowestNode only && fits(only, score)) {
            only.score = score;
            only.before.link(only, 1);
        } else {
            remove(highest).score = score;
            insert(highest);
        }
    }

    /// Whether a member with this score would stand between the same neighbours.
    private boolean fits(LowestNode node, double score) {
        return !node.leadsBefore(node.member(), score)
                && (node.before == head || node.before.before.leadsBefore(node.member(), score));
    }

    /// Takes out the member to which `way` leads and which stands on all levels up to `highestLevel`, and returns its lowest
    /// node. Then the way leads to the one behind it.
    private LowestNode unlink(Way way, int highestLevel) {
        throw new UnsupportedOperationException("02b task 5: Remove a member and update the spans");
    }

    /// Lets `node`, or the end of the list, know who stands before it on the lowest level.
    private void setBefore(LowestNode node, LowestNode before) {
        if (node == null) {
            last = before;
        } else {
            node.before = before;
        }
    }

    /// The way to the place where this member with this score stands, or would stand, down to `lastLevel`.
    private Way wayTo(Bytes member, double score, int lastLevel) {
        throw new UnsupportedOperationException("02b task 3: Record the search path");
    }

    /// The way to the member at `rank`, counted from 0.
    private Way wayTo(int rank) {
        throw new UnsupportedOperationException("02b task 3: Record the search path");
    }
}
