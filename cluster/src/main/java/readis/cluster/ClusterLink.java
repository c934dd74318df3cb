package readis.cluster;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/// One TCP connection of the bus, with its receive buffer (Redis: `clusterLink`). Each pair of nodes has two: a node sends
/// PINGs on its outbound link and receives the PONGs there.
final class ClusterLink {

    private static final int PREFIX = 8;
    private static final long MAX_LENGTH = 1L << 30;

    final long number;
    /// In Unix ms.
    final long createdAt;
    final boolean isInbound;
    /// The peer. Empty on an inbound link until a member sends a message.
    Optional<ClusterNode> node;
    String localIp = "";
    String remoteIp = "";
    private boolean isClosed;
    private byte[] received = {};
    private int count;

    private ClusterLink(long number, long createdAt, Optional<ClusterNode> node) {
        this.number = number;
        this.createdAt = createdAt;
        this.node = node;
        isInbound = node.isEmpty();
    }

    static ClusterLink to(ClusterNode node, long number, long now) {
        ClusterLink link = new ClusterLink(number, now, Optional.of(node));
        link.remoteIp = node.ip();
        return link;
    }

    static ClusterLink from(String remoteIp, String localIp, long number, long now) {
        ClusterLink link = new ClusterLink(number, now, Optional.empty());
        link.remoteIp = remoteIp;
        link.localIp = localIp;
        return link;
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
    }

    /// Consumes bytes up to the end of the next message, and returns that message once it is complete.
    ///
    /// @throws IllegalArgumentException if its signature or length is invalid
    Optional<ByteBuffer> readFrame(ByteBuffer bytes) {
        if (!fill(bytes, PREFIX)) {
            return Optional.empty();
        }
        ByteBuffer prefix = ByteBuffer.wrap(received);
        int signature = prefix.getInt();
        long length = Integer.toUnsignedLong(prefix.getInt());
        if (signature != MessageFormat.SIGNATURE || length < MessageFormat.HEADER || length > MAX_LENGTH) {
            throw new IllegalArgumentException("Bad message length or signature received on the Cluster bus from "
                    + remoteIp);
        }
        if (!fill(bytes, (int) length)) {
            return Optional.empty();
        }
        ByteBuffer message = ByteBuffer.wrap(received, 0, count);
        received = new byte[0];
        count = 0;
        return Optional.of(message);
    }

    /// True once `length` bytes are buffered. The buffer grows with the bytes that arrive, not with the declared length.
    private boolean fill(ByteBuffer bytes, int length) {
        int taken = Math.min(bytes.remaining(), length - count);
        if (taken > 0) {
            if (received.length < count + taken) {
                received = Arrays.copyOf(received, Math.min(length, Math.max(count + taken, 2 * received.length)));
            }
            bytes.get(received, count, taken);
            count += taken;
        }
        return count >= length;
    }

    /// The size of the receive buffer.
    int memoryUsage() {
        return received.length;
    }
}
