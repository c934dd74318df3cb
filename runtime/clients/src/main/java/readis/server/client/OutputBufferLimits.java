package readis.server.client;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.command.Directive;
import readis.protocol.command.MemorySize;
import readis.protocol.command.Spelling;

/// `client-output-buffer-limit`: bounds the replies buffered for a slow client. The first 16 KB do not count.
///
/// Three kinds of clients have limits of their own. Replicas have the largest.
public record OutputBufferLimits(Map<Kind, Limit> limits) {

    private static final long MEGABYTE = 1L << 20;
    private static final int WORDS = 4;

    public OutputBufferLimits {
        limits = new EnumMap<>(limits);
    }

    /// The kinds of clients, in the order in which CONFIG GET shows them.
    enum Kind {
        NORMAL("normal"), REPLICA("slave"), PUBSUB("pubsub");

        private final String shown;

        Kind(String shown) {
            this.shown = shown;
        }

        private static Kind named(String word) {
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "normal" -> NORMAL;
                case "slave", "replica" -> REPLICA;
                case "pubsub" -> PUBSUB;
                default -> throw new IllegalArgumentException(
                        "Invalid client class specified in buffer limit configuration.");
            };
        }
    }

    /// A client is disconnected above `hard` bytes, or after `seconds` continuously above `soft` bytes; 0 means no limit.
    public record Limit(long hard, long soft, long seconds) {
        static final Limit NONE = new Limit(0, 0, 0);

        /// Whether `waiting` bytes exceed the limit, given that `soft` has been exceeded since `softSince` (Unix ms).
        public boolean isExceeded(long waiting, OptionalLong softSince, long now) {
            boolean tooLong = softSince.isPresent() && now - softSince.getAsLong() > seconds * 1000;
            return hard > 0 && waiting > hard || tooLong;
        }

        /// The same limit, but never below `bytes`.
        public Limit atLeast(long bytes) {
            return hard == 0 ? this : new Limit(Math.max(hard, bytes), soft, seconds);
        }

        public boolean isAboveSoft(long waiting) {
            return soft > 0 && waiting > soft;
        }

        private String spelled() {
            return Spelling.memory(hard) + " " + Spelling.memory(soft) + " " + seconds;
        }

        @Override
        public String toString() {
            return hard + " " + soft + " " + seconds;
        }
    }

    private static OutputBufferLimits defaults() {
        return new OutputBufferLimits(Map.of(Kind.NORMAL, Limit.NONE,
                Kind.REPLICA, new Limit(256 * MEGABYTE, 64 * MEGABYTE, 60),
                Kind.PUBSUB, new Limit(32 * MEGABYTE, 8 * MEGABYTE, 60)));
    }

    public static Directive<OutputBufferLimits> directive() {
        return Directive.words("client-output-buffer-limit", defaults(), (text, before) -> before.with(text),
                OutputBufferLimits::text).writtenAs(OutputBufferLimits::lines);
    }

    /// The limit for clients of that type.
    public Limit of(ClientType type) {
        return limits.get(switch (type) {
            case NORMAL, MASTER -> Kind.NORMAL;
            case REPLICA -> Kind.REPLICA;
            case PUBSUB -> Kind.PUBSUB;
        });
    }

    /// These limits, changed for the kinds that `text` names.
    private OutputBufferLimits with(String text) {
        String[] words = text.isEmpty() ? new String[0] : text.split(" ", -1);
        if (words.length % WORDS != 0) {
            throw new IllegalArgumentException("Wrong number of arguments in buffer limit configuration.");
        }
        Map<Kind, Limit> changed = new EnumMap<>(limits);
        for (int i = 0; i < words.length; i += WORDS) {
            changed.put(Kind.named(words[i]), limit(words[i + 1], words[i + 2], words[i + 3]));
        }
        return new OutputBufferLimits(changed);
    }

    private static Limit limit(String hard, String soft, String seconds) {
        OptionalLong duration = Integers.parse(Bytes.of(seconds));
        if (duration.isEmpty() || duration.getAsLong() < 0 || duration.getAsLong() > Integer.MAX_VALUE) {
            throw badLimit();
        }
        try {
            return new Limit(MemorySize.parse(hard), MemorySize.parse(soft), duration.getAsLong());
        } catch (IllegalArgumentException | ArithmeticException noSize) {
            throw badLimit();
        }
    }

    private static IllegalArgumentException badLimit() {
        return new IllegalArgumentException("Error in hard, soft or soft_seconds setting in buffer limit configuration.");
    }

    /// One line per kind whose limit differs from the default.
    private List<Directive.Line> lines() {
        return new EnumMap<>(limits).entrySet().stream().map(limit -> new Directive.Line(
                "client-output-buffer-limit %s %s".formatted(limit.getKey().name().toLowerCase(Locale.ROOT),
                        limit.getValue().spelled()),
                !limit.getValue().equals(defaults().limits.get(limit.getKey())))).toList();
    }

    private String text() {
        return new EnumMap<>(limits).entrySet().stream().map(limit -> limit.getKey().shown + " " + limit.getValue())
                .collect(Collectors.joining(" "));
    }
}
