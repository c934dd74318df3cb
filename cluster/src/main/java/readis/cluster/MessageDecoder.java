package readis.cluster;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Content;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.ForgottenNode;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.cluster.ClusterMessage.Header;
import readis.cluster.ClusterMessage.ModuleMessage;
import readis.cluster.ClusterMessage.Nothing;
import readis.cluster.ClusterMessage.Publication;
import readis.cluster.MessageFormat.Extension;
import readis.protocol.Bytes;

/// Parses a bus message, as the inverse of [MessageEncoder] (law CLU-10). The format is in `package-info`.
///
/// Names from a message end up in `nodes.conf`, so a name that contains one of that file's separators makes the message
/// invalid (law CLU-18).
final class MessageDecoder {

    private static final int TYPE_AT = 12;
    private static final int EXTENSIONS_AT = 2214;
    private static final int MARKS_AT = 2253;

    private final ByteBuffer input;
    private final int length;

    private MessageDecoder(ByteBuffer input) {
        this.input = input;
        length = input.remaining();
    }

    /// The message's type; empty if it is unknown.
    static Optional<MessageType> type(ByteBuffer message) {
        return MessageType.of(Short.toUnsignedInt(message.getShort(TYPE_AT)));
    }

    /// Returns the message, or empty if it has another protocol version.
    ///
    /// @throws IllegalArgumentException if a length or a name is invalid
    static Optional<ClusterMessage> decode(MessageType type, ByteBuffer message) {
        return new MessageDecoder(message.slice()).message(type);
    }

    private Optional<ClusterMessage> message(MessageType type) {
        input.getLong();
        if (input.getShort() != MessageFormat.VERSION) {
            return Optional.empty();
        }
        int port = number();
        input.getShort();
        int entries = number();
        Header header = header(port);
        int extensions = Short.toUnsignedInt(input.getShort(EXTENSIONS_AT));
        boolean hasExtensions = (input.get(MARKS_AT) & MessageFormat.HAS_EXTENSIONS) != 0;
        Content content = content(type, entries, hasExtensions ? extensions : 0);
        if (input.hasRemaining()) {
            throw invalid(type, length - input.remaining());
        }
        return Optional.of(new ClusterMessage(type, header, content));
    }

    private Header header(int port) {
        long currentEpoch = input.getLong();
        long configEpoch = input.getLong();
        long offset = input.getLong();
        String id = word(MessageFormat.NAME);
        if (!NodesFile.isId(id)) {
            throw new IllegalArgumentException("Received a packet from a node with an invalid ID");
        }
        BitSet slots = slots();
        String master = word(MessageFormat.NAME);
        String ip = word(MessageFormat.ADDRESS);
        input.position(input.position() + Short.BYTES + MessageFormat.RESERVED);
        Ports ports = new Ports(port, number(), number());
        Set<NodeFlag> flags = NodeFlag.fromBits(number());
        boolean isUp = input.get() == 0;
        int marks = input.get();
        input.getShort();
        return new Header(id, currentEpoch, configEpoch, offset, slots, master, ip, ports, flags, isUp,
                (marks & MessageFormat.PAUSED) != 0, (marks & MessageFormat.FORCE_ACK) != 0);
    }

    private IllegalArgumentException invalid(MessageType type, long expected) {
        return new IllegalArgumentException("Received invalid %s packet of length %s but expected length %s"
                .formatted(type, length, expected));
    }

    private Content content(MessageType type, int entries, int extensions) {
        return switch (type) {
            case PING, PONG, MEET -> {
                need(type, (long) entries * MessageFormat.GOSSIP_ENTRY);
                yield new Gossip(entries(entries), extensions(type, extensions));
            }
            case FAIL -> {
                need(type, MessageFormat.NAME);
                yield new Failure(word(MessageFormat.NAME));
            }
            case PUBLISH, PUBLISH_SHARD -> publication(type);
            case UPDATE -> {
                need(type, MessageFormat.CLAIM);
                long configEpoch = input.getLong();
                yield new Claim(word(MessageFormat.NAME), configEpoch, slots());
            }
            case AUTH_REQUEST, AUTH_ACK, MFSTART -> new Nothing();
            case MODULE -> {
                need(type, MessageFormat.MODULE_HEADER);
                long module = input.getLong();
                long size = Integer.toUnsignedLong(input.getInt());
                int kind = Byte.toUnsignedInt(input.get());
                need(type, size);
                yield new ModuleMessage(module, kind, bytes((int) size));
            }
        };
    }

    /// Throws unless that many bytes remain.
    private void need(MessageType type, long bytes) {
        if (input.remaining() < bytes) {
            throw invalid(type, length - input.remaining() + bytes);
        }
    }

    private Publication publication(MessageType type) {
        need(type, 2 * Integer.BYTES);
        long channel = Integer.toUnsignedLong(input.getInt());
        long message = Integer.toUnsignedLong(input.getInt());
        need(type, channel + message);
        return new Publication(bytes((int) channel), bytes((int) message));
    }

    private List<GossipEntry> entries(int count) {
        List<GossipEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String id = word(MessageFormat.NAME);
            long pingSent = Integer.toUnsignedLong(input.getInt());
            long lastPong = Integer.toUnsignedLong(input.getInt());
            String ip = word(MessageFormat.ADDRESS);
            int port = number();
            int busPort = number();
            Set<NodeFlag> flags = NodeFlag.fromBits(number());
            entries.add(new GossipEntry(id, pingSent, lastPong, ip, new Ports(port, number(), busPort), flags));
            input.getShort();
        }
        return entries;
    }

    private Extensions extensions(MessageType type, int count) {
        Map<Extension, List<ByteBuffer>> parts = new EnumMap<>(Extension.class);
        for (int i = 0; i < count; i++) {
            need(type, MessageFormat.EXTENSION_HEADER);
            int size = input.getInt() - MessageFormat.EXTENSION_HEADER;
            int kind = number();
            input.getShort();
            if (size < 0 || size % Long.BYTES != 0) {
                throw new IllegalArgumentException("Received a %s packet without proper padding (%s bytes)"
                        .formatted(type, size + MessageFormat.EXTENSION_HEADER));
            }
            need(type, size);
            ByteBuffer part = input.slice(input.position(), size);
            Extension.of(kind).ifPresent(known -> parts.computeIfAbsent(known, _ -> new ArrayList<>()).add(part));
            input.position(input.position() + size);
        }
        return new Extensions(last(parts, Extension.HOST_NAME), last(parts, Extension.NICKNAME),
                parts.getOrDefault(Extension.FORGOTTEN_NODE, List.of()).stream().map(MessageDecoder::forgotten).toList(),
                last(parts, Extension.SHARD_ID));
    }

    private static String last(Map<Extension, List<ByteBuffer>> parts, Extension kind) {
        return parts.containsKey(kind) ? word(parts.get(kind).getLast(), parts.get(kind).getLast().remaining()) : "";
    }

    private static ForgottenNode forgotten(ByteBuffer part) {
        if (part.remaining() != MessageFormat.NAME + Long.BYTES) {
            throw new IllegalArgumentException("Received a forgotten-node extension with an invalid length of %s bytes"
                    .formatted(part.remaining()));
        }
        return new ForgottenNode(word(part, MessageFormat.NAME), part.getLong());
    }

    private String word(int size) {
        return word(input, size);
    }

    private static String word(ByteBuffer from, int size) {
        byte[] bytes = new byte[size];
        from.get(bytes);
        int end = 0;
        while (end < size && bytes[end] != 0) {
            if (isSeparator(bytes[end])) {
                throw new IllegalArgumentException("Received a name with spaces, commas or equals signs");
            }
            end++;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }

    private static boolean isSeparator(byte character) {
        return switch (character) {
            case ' ', '\t', '\n', '\u000b', '\f', '\r', ',', '=' -> true;
            default -> false;
        };
    }

    private BitSet slots() {
        byte[] bytes = new byte[MessageFormat.SLOTS];
        input.get(bytes);
        return BitSet.valueOf(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asLongBuffer());
    }

    private int number() {
        return Short.toUnsignedInt(input.getShort());
    }

    private Bytes bytes(int count) {
        byte[] bytes = new byte[count];
        input.get(bytes);
        return Bytes.owning(bytes);
    }
}
