package readis.judge;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Checks that what the clients have seen is linearizable.
///
/// In general that takes a search through all orders. Here every write appends a new element to one list, so the replies
/// reveal the order. The history is linearizable exactly if
///
/// 1. all replies agree on one list, in which each element was pushed, was not redirected, and occurs once, and
/// 2. each operation comes after all that any client had seen before the operation was sent.
///
/// A write without an answer may be in the list or not. The check is complete once the whole list has been read.
final class History {

    static final String KEY = "list";

    /// That `witness` has seen the list with this length, or an element at this position.
    private record Sighting(long position, Operation witness) {
    }

    private final Map<Bytes, Operation> pushes = new HashMap<>();
    private final Map<Operation, Sighting> positions = new HashMap<>();
    private final Map<Long, Operation> occupants = new HashMap<>();
    /// The longest list that had been seen when each operation was sent.
    private final Map<Operation, Sighting> floors = new HashMap<>();
    private Optional<Sighting> longest = Optional.empty();
    private List<Operation> evidence = List.of();

    void sent(Operation operation) {
        if (operation.type == Operation.Type.NUMBERED) {
            return;
        }
        longest.ifPresent(floor -> floors.put(operation, floor));
        if (operation.type == Operation.Type.PUSH) {
            pushes.put(element(operation), operation);
        }
    }

    /// @throws Violation if no order of the operations explains this answer
    void answered(Operation operation) {
        if (operation.isRedirected) {
            if (positions.containsKey(operation)) {
                throw redirectedButApplied(operation, positions.get(operation).witness());
            }
            return;
        }
        switch (operation.reply.orElseThrow()) {
            case Reply.Int(long position) when operation.type == Operation.Type.PUSH && position > 0 -> {
                place(operation, new Sighting(position, operation));
                sawLength(operation, position);
            }
            case Reply.Int(long length) when operation.type == Operation.Type.LENGTH && length >= 0 ->
                    sawLength(operation, length);
            case Reply.Array(List<Reply> items) when operation.type == Operation.Type.RANGE -> sawList(operation, items);
            case Reply reply when operation.type == Operation.Type.BULK && reply.equals(Reply.OK) -> { }
            default -> throw violation("this is not a valid reply to the command", operation);
        }
    }

    /// The operations that the violation names.
    List<Operation> evidence() {
        return evidence;
    }

    private void sawList(Operation read, List<Reply> items) {
        for (int i = 0; i < items.size(); i++) {
            if (!(items.get(i) instanceof Reply.Bulk(Bytes element)) || !pushes.containsKey(element)) {
                throw violation("no client has pushed " + Labels.of(items.get(i)), read);
            }
            place(pushes.get(element), new Sighting(i + 1, read));
        }
        sawLength(read, items.size());
    }

    private void sawLength(Operation operation, long length) {
        Sighting floor = floors.get(operation);
        if (floor != null && length < floor.position()) {
            throw violation("a read finds the length %s, but it was %s earlier: the read is stale, or a write is lost"
                    .formatted(length, floor.position()), floor.witness(), operation);
        }
        if (length > pushes.size()) {
            throw violation("the list has %s elements after only %s pushes".formatted(length, pushes.size()), operation);
        }
        if (longest.isEmpty() || length > longest.get().position()) {
            longest = Optional.of(new Sighting(length, operation));
        }
    }

    private void place(Operation push, Sighting now) {
        Sighting before = positions.putIfAbsent(push, now);
        if (before != null) {
            if (before.position() != now.position()) {
                throw violation("%s is at position %s and at position %s: it was moved, or applied twice"
                        .formatted(element(push), before.position(), now.position()), before.witness(), now.witness());
            }
            return;
        }
        if (push.isRedirected) {
            throw redirectedButApplied(push, now.witness());
        }
        Operation rival = occupants.putIfAbsent(now.position(), push);
        if (rival != null) {
            throw violation("position %s of the list holds both %s and %s: one of these writes is lost"
                    .formatted(now.position(), element(rival), element(push)),
                    positions.get(rival).witness(), now.witness());
        }
        Sighting floor = floors.get(push);
        if (floor != null && now.position() <= floor.position()) {
            throw violation("%s is at position %s, but the length was %s before it was sent: a write is lost"
                    .formatted(element(push), now.position(), floor.position()), floor.witness(), push, now.witness());
        }
    }

    private Violation redirectedButApplied(Operation push, Operation witness) {
        return violation(element(push) + " is in the list, although its client was redirected", push, witness);
    }

    private Violation violation(String claim, Operation... operations) {
        return violation("linearizability", claim, operations);
    }

    Violation violation(String check, String claim, Operation... operations) {
        evidence = Stream.of(operations).distinct().toList();
        return new Violation(check,
                claim + evidence.stream().map(operation -> "\n- " + operation).collect(Collectors.joining()));
    }

    private static Bytes element(Operation push) {
        return push.command.words().getLast();
    }
}
