package readis.tagging;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.storage.Dict;
import readis.storage.SipHash;

/// The keys with one tag, in insertion order.
///
/// The order gives INVALIDATE locality: keys added in sequence are close in memory, and cache misses take half of a
/// deletion's time.
final class Bearers {

    private static final class Node {
        private final Bytes key;
        private Node previous;
        private Node next;

        Node(Bytes key, Node previous) {
            this.key = key;
            this.previous = previous;
        }
    }

    private final Set<Bytes> tagAlone;
    private final Dict<Node> nodes;
    private final Node head = new Node(Bytes.EMPTY, null);
    private Node last = head;

    Bearers(Bytes tag, SipHash hashing) {
        tagAlone = Set.of(tag);
        nodes = new Dict<>(hashing);
    }

    Bytes tag() {
        return tagAlone.iterator().next();
    }

    /// The singleton set shared by all keys that have only this tag.
    Set<Bytes> tagAlone() {
        return tagAlone;
    }

    int size() {
        return nodes.size();
    }

    /// Adds a key that is not there yet.
    void add(Bytes key) {
        last.next = new Node(key, last);
        last = last.next;
        nodes.put(key, last);
    }

    /// Removes a key that is there.
    void remove(Bytes key) {
        Node node = nodes.remove(key).orElseThrow();
        node.previous.next = node.next;
        if (node.next == null) {
            last = node.previous;
        } else {
            node.next.previous = node.previous;
        }
    }

    /// A copy of all keys.
    List<Bytes> all() {
        List<Bytes> keys = new ArrayList<>(size());
        for (Node node = head.next; node != null; node = node.next) {
            keys.add(node.key);
        }
        return keys;
    }

    boolean anyMatch(Predicate<Bytes> condition) {
        return Stream.iterate(head.next, Objects::nonNull, node -> node.next).anyMatch(node -> condition.test(node.key));
    }

    /// One step of a scan: see [Dict#scan].
    long scan(long cursor, Consumer<Bytes> visitor) {
        return nodes.scan(cursor, (key, _) -> visitor.accept(key));
    }
}
