package readis.replication;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.protocol.Decoded;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestLimits;
import readis.protocol.WireBuffer;

/// Splits the master's stream into units that are applied atomically: one command, or everything from MULTI to EXEC.
///
/// A unit counts only once its last byte has arrived. Wherever a link breaks, the replica's offset therefore lies between
/// two units.
///
/// Owned by the command thread.
final class MasterStream {

    private static final RequestLimits NO_LIMITS = new RequestLimits(true, Integer.MAX_VALUE, Long.MAX_VALUE);

    /// @param bytes the requests exactly as the master sent them; valid until the next call of [#next]
    record Unit(List<Request> requests, ByteBuffer bytes) {
    }

    private final RequestDecoder decoder = new RequestDecoder();
    private final WireBuffer incomplete = new WireBuffer();
    private final WireBuffer postponed = new WireBuffer();
    private List<Request> requests = new ArrayList<>();
    private boolean isInsideRequest;
    private boolean isBroken;

    /// Whether the master has violated the protocol.
    boolean isBroken() {
        return isBroken;
    }

    /// How many bytes of an incomplete unit have arrived.
    int incomplete() {
        return incomplete.size();
    }

    /// Buffers bytes that cannot be applied yet. Later bytes queue up after them until [#takePostponed()].
    void postpone(ByteBuffer bytes) {
        postponed.write(copy(bytes));
    }

    /// How many bytes are postponed.
    int postponed() {
        return postponed.size();
    }

    ByteBuffer takePostponed() {
        return ByteBuffer.wrap(postponed.takeAll());
    }

    /// Returns the next unit if `bytes` complete one. Otherwise consumes and buffers them.
    Optional<Unit> next(ByteBuffer bytes) {
        if (!postponed.isEmpty()) {
            postpone(bytes);
            return Optional.empty();
        }
        int start = bytes.position();
        while (bytes.hasRemaining() && !isBroken) {
            decode(bytes);
            if (isWhole()) {
                return Optional.of(unit(bytes.slice(start, bytes.position() - start)));
            }
        }
        incomplete.write(copy(bytes.slice(start, bytes.position() - start)));
        return Optional.empty();
    }

    /// Only empty lines may occur between requests. An inline command would be the middle of some value.
    private void decode(ByteBuffer bytes) {
        if (!isInsideRequest && bytes.get(bytes.position()) != '*') {
            isBroken = "\r\n".indexOf(bytes.get()) < 0;
            return;
        }
        switch (decoder.decode(bytes, NO_LIMITS)) {
            case Decoded.Complete<Request>(Request request) -> {
                requests.add(request);
                isInsideRequest = false;
            }
            case Decoded.Incomplete<Request>() -> isInsideRequest = true;
            case Decoded.Malformed<Request>(_) -> isBroken = true;
        }
    }

    private boolean isWhole() {
        return !requests.isEmpty() && (!requests.getFirst().name().equalsIgnoreCase("multi")
                || requests.getLast().name().equalsIgnoreCase("exec"));
    }

    private Unit unit(ByteBuffer last) {
        ByteBuffer bytes = last;
        if (!incomplete.isEmpty()) {
            incomplete.write(copy(last));
            bytes = ByteBuffer.wrap(incomplete.takeAll());
        }
        Unit unit = new Unit(requests, bytes);
        requests = new ArrayList<>();
        return unit;
    }

    private static byte[] copy(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        return copy;
    }
}
