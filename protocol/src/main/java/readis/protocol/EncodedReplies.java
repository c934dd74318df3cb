package readis.protocol;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The items of a long array as the bytes that will be sent: a million small strings then take the memory of their bytes,
/// where objects would take ten times as much (Redis writes straight into the client's output buffer).
///
/// Only what looks alike in RESP2 and RESP3 can be written before the client's version is known: strings, numbers, and
/// arrays of them. Code that looks at single items, such as a script, gets them as objects, made at the first look.
public final class EncodedReplies extends AbstractList<Reply> {

    /// Gathers replies one by one: a few as objects, and [#MANY] or more as bytes. With the first one that has two forms, or
    /// holds a long string, which costs less as an object, all become objects again.
    public static final class Builder {

        private static final int MANY = 64;
        private static final int LONG = 1024;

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

        /// Adds the string that stands in `source`. Among many it is copied only once, and never becomes an object.
        public Builder addBulk(byte[] source, int offset, int stringLength) {
            if (form != Form.ENCODED || stringLength >= LONG) {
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

        private static boolean hasOneForm(Reply reply) {
            return switch (reply) {
                case Reply.Bulk(Bytes value) -> value.length() < LONG;
                case Reply.Int(long _) -> true;
                case Reply.Array(EncodedReplies _) -> true;
                case Reply.Array(List<Reply> items) -> haveOneForm(items);
                default -> false;
            };
        }

        /// A plain loop: it runs for each of a million entries.
        private static boolean haveOneForm(List<Reply> items) {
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

        /// All that was added. Nothing can be added any more.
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

    /// `items`, which never change again: these, or a copy.
    static List<Reply> unchanging(List<Reply> items) {
        return items instanceof EncodedReplies ? items : List.copyOf(items);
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
