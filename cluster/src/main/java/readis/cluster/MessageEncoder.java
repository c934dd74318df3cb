package readis.cluster;

import static readis.cluster.MessageFormat.padded;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Content;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.cluster.ClusterMessage.Header;
import readis.cluster.ClusterMessage.ModuleMessage;
import readis.cluster.ClusterMessage.Nothing;
import readis.cluster.ClusterMessage.Publication;
import readis.cluster.MessageFormat.Extension;
import readis.protocol.Bytes;

/// Writes messages as Redis 7.2 does, byte for byte. `package-info` has the format.
final class MessageEncoder {

    private final ByteBuffer output;

    private MessageEncoder(int length) {
        output = ByteBuffer.allocate(length);
    }

    static byte[] encode(ClusterMessage message) {
        MessageEncoder encoder = new MessageEncoder(MessageFormat.HEADER + length(message.content()));
        encoder.header(message);
        encoder.content(message.content());
        return encoder.output.array();
    }

    private static int length(Content content) {
        return switch (content) {
            case Gossip(List<GossipEntry> entries, Extensions extensions) ->
                    entries.size() * MessageFormat.GOSSIP_ENTRY + length(extensions);
            case Failure _ -> MessageFormat.NAME;
            case Publication(Bytes channel, Bytes message) -> 2 * Integer.BYTES + channel.length() + message.length();
            case ModuleMessage(long _, int _, Bytes message) -> MessageFormat.MODULE_HEADER + message.length();
            case Claim _ -> MessageFormat.CLAIM;
            case Nothing() -> 0;
        };
    }

    private static int length(Extensions extensions) {
        return length(extensions.hostName()) + length(extensions.nickname())
                + extensions.forgotten().size() * (MessageFormat.EXTENSION_HEADER + MessageFormat.NAME + Long.BYTES)
                + (extensions.shardId().isEmpty() ? 0 : MessageFormat.EXTENSION_HEADER + MessageFormat.NAME);
    }

    /// Strings are NUL-terminated.
    private static int length(String text) {
        return text.isEmpty() ? 0
                : MessageFormat.EXTENSION_HEADER + padded(text.getBytes(StandardCharsets.UTF_8).length + 1);
    }

    private void header(ClusterMessage message) {
        Header header = message.header();
        output.putInt(MessageFormat.SIGNATURE).putInt(output.capacity()).putShort((short) MessageFormat.VERSION)
                .putShort((short) header.ports().port()).putShort((short) message.type().number())
                .putShort((short) (message.content() instanceof Gossip gossip ? gossip.entries().size() : 0))
                .putLong(header.currentEpoch()).putLong(header.configEpoch()).putLong(header.offset());
        text(header.id(), MessageFormat.NAME);
        slots(header.slots());
        text(header.master(), MessageFormat.NAME);
        text(header.ip(), MessageFormat.ADDRESS);
        int extensions = message.content() instanceof Gossip gossip ? count(gossip.extensions()) : 0;
        output.putShort((short) extensions).put(new byte[MessageFormat.RESERVED])
                .putShort((short) header.ports().tlsPort()).putShort((short) header.ports().busPort())
                .putShort((short) NodeFlag.bits(header.flags())).put((byte) (header.isUp() ? 0 : 1))
                .put((byte) ((header.isPaused() ? MessageFormat.PAUSED : 0)
                        | (header.isForced() ? MessageFormat.FORCE_ACK : 0)
                        | (extensions > 0 ? MessageFormat.HAS_EXTENSIONS : 0)))
                .putShort((short) 0);
    }

    private static int count(Extensions extensions) {
        return (extensions.hostName().isEmpty() ? 0 : 1) + (extensions.nickname().isEmpty() ? 0 : 1)
                + extensions.forgotten().size() + (extensions.shardId().isEmpty() ? 0 : 1);
    }

    private void text(String text, int length) {
        output.put(Arrays.copyOf(text.getBytes(StandardCharsets.UTF_8), length));
    }

    private void slots(BitSet slots) {
        output.put(Arrays.copyOf(slots.toByteArray(), MessageFormat.SLOTS));
    }

    private void content(Content content) {
        switch (content) {
            case Gossip(List<GossipEntry> entries, Extensions extensions) -> {
                entries.forEach(this::entry);
                extensions(extensions);
            }
            case Failure(String id) -> text(id, MessageFormat.NAME);
            case Publication(Bytes channel, Bytes message) ->
                    output.putInt(channel.length()).putInt(message.length()).put(channel.toArray()).put(message.toArray());
            case ModuleMessage(long module, int kind, Bytes message) ->
                    output.putLong(module).putInt(message.length()).put((byte) kind).put(message.toArray());
            case Claim(String id, long configEpoch, BitSet slots) -> {
                output.putLong(configEpoch);
                text(id, MessageFormat.NAME);
                slots(slots);
            }
            case Nothing() -> { }
        }
    }

    private void entry(GossipEntry entry) {
        text(entry.id(), MessageFormat.NAME);
        output.putInt((int) entry.pingSent()).putInt((int) entry.lastPong());
        text(entry.ip(), MessageFormat.ADDRESS);
        output.putShort((short) entry.ports().port()).putShort((short) entry.ports().busPort())
                .putShort((short) NodeFlag.bits(entry.flags())).putShort((short) entry.ports().tlsPort())
                .putShort((short) 0);
    }

    private void extensions(Extensions extensions) {
        name(Extension.HOST_NAME, extensions.hostName());
        name(Extension.NICKNAME, extensions.nickname());
        extensions.forgotten().forEach(node -> {
            extension(Extension.FORGOTTEN_NODE, MessageFormat.NAME + Long.BYTES);
            text(node.id(), MessageFormat.NAME);
            output.putLong(node.seconds());
        });
        if (!extensions.shardId().isEmpty()) {
            extension(Extension.SHARD_ID, MessageFormat.NAME);
            text(extensions.shardId(), MessageFormat.NAME);
        }
    }

    private void name(Extension kind, String name) {
        if (!name.isEmpty()) {
            int length = length(name) - MessageFormat.EXTENSION_HEADER;
            extension(kind, length);
            text(name, length);
        }
    }

    private void extension(Extension kind, int length) {
        output.putInt(MessageFormat.EXTENSION_HEADER + length).putShort((short) kind.number()).putShort((short) 0);
    }
}
