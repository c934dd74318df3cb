package readis.protocol;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The items of a long array, already encoded. A million small strings would take ten times as much memory as objects
/// (Redis writes directly into the client's output buffer).
///
/// Only types with the same encoding in RESP2 and RESP3 can be encoded before the client's version is known: strings,
/// numbers, and arrays of them. Items are decoded lazily for code that reads them, such as a script.
public final class EncodedReplies extends AbstractList<Reply> {

    /// Collects replies as objects, or as bytes once there are [#MANY]. It reverts to objects at the first reply that
    /// depends on the protocol version or holds a string that is cheaper as an object.
    public static final class Builder {

        private static final int MANY = 64;
        private static final int LONG = 1024;
        /// The average bytes per reply below which long strings count as rare.
        private static final int SMALL_AVERAGE = 256;

        private enum Form { FEW_OBJECTS, ENCODED, OBJECTS }

        private final List<Reply> objects = new ArrayList<>();
        private final WireBuffer encoded = new WireBuffer();
        private Form form;
        private int size;

        public Builder() {
            this(0);
        }

        /// @param expected how many replies will be added, as far as that is known
        public Builder(long expected) {
            form = expected < MANY ? Form.FEW_OBJECTS : Form.ENCODED;
        }

        /// Adds a reply at the end.
        public Builder add(Reply reply) {
            if (form == Form.ENCODED && !hasOneForm(reply)) {
                objects.addAll(encoded());
                form = Form.OBJECTS;
            }
            if (form == Form.ENCODED) {
                encode(reply);
            } else {
                objects.add(reply);
            }
            size++;
            if (form == Form.FEW_OBJECTS && size == MANY) {
                encodeFirst();
            }
            return this;
        }

        /// Adds a string from `source`. In a long array it is copied once, without creating an object.
        public Builder addBulk(byte[] source, int offset, int stringLength) {
            if (form != Form.ENCODED || !isWorthCopying(stringLength)) {
                return add(Reply.bulk(Bytes.copyOf(source, offset, stringLength)));
            }
            ReplyEncoder.encodeBulk(source, offset, stringLength, encoded);
            size++;
            return this;
        }

        private void encodeFirst() {
            form = haveOneForm(objects) ? Form.ENCODED : Form.OBJECTS;
            if (form == Form.ENCODED) {
                objects.forEach(this::encode);
                objects.clear();
            }
        }

        private void encode(Reply reply) {
            ReplyEncoder.encode(reply, RespVersion.RESP2, encoded);
        }

        /// An object shares a long string, whereas encoding copies it, and a script then decodes a second copy. But a rare
        /// one costs less than turning all other replies into objects, unless the output would share it too.
        private boolean isWorthCopying(int length) {
            return length < LONG
                    || length < ChunkQueue.CHUNK && form == Form.ENCODED && encoded.length() < (long) size * SMALL_AVERAGE;
        }

        private boolean hasOneForm(Reply reply) {
            return switch (reply) {
                case Reply.Bulk(Bytes value) -> isWorthCopying(value.length());
                case Reply.Int(long _) -> true;
                case Reply.Array(EncodedReplies _) -> true;
                case Reply.Array(List<Reply> items) -> haveOneForm(items);
                default -> false;
            };
        }

        /// A plain loop: it runs for each of a million entries.
        private boolean haveOneForm(List<Reply> items) {
            for (Reply item : items) {
                if (!hasOneForm(item)) {
                    return false;
                }
            }
            return true;
        }

        private EncodedReplies encoded() {
            return new EncodedReplies(encoded, size);
        }

        public int size() {
            return size;
        }

        /// Returns the replies. No more can be added.
        public List<Reply> end() {
            return form == Form.ENCODED ? encoded() : List.copyOf(objects);
        }
    }

    private final WireBuffer encoded;
    private final int size;
    private Optional<List<Reply>> objects = Optional.empty();

    private EncodedReplies(WireBuffer encoded, int size) {
        this.encoded = encoded;
        this.size = size;
    }

    /// `items` if immutable, otherwise an immutable copy.
    static <T> List<T> unchanging(List<T> items) {
        return items instanceof EncodedReplies || items instanceof LazyList ? items : List.copyOf(items);
    }

    void writeTo(WireBuffer out) {
        out.write(encoded);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Reply get(int index) {
        if (objects.isEmpty()) {
            objects = Optional.of(decoded());
        }
        return objects.get().get(index);
    }

    private List<Reply> decoded() {
        List<Reply> replies = new ArrayList<>(size);
        ReplyDecoder decoder = new ReplyDecoder();
        for (ByteBuffer input : encoded.first(encoded.length())) {
            while (input.hasRemaining()) {
                if (decoder.decode(input) instanceof Decoded.Complete<Reply>(Reply reply)) {
                    replies.add(reply);
                }
            }
        }
        return replies;
    }
}
