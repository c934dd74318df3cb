package readis.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;

/// Labels the bytes of one write between two nodes. A write may hold several messages, such as a PING followed by a vote
/// request, and counts as a heartbeat only if all of them are.
final class Messages {

    private static final int MAX_LABEL = 200;
    private static final int BUS_LENGTH_OFFSET = 4;
    private static final int BUS_TYPE_OFFSET = 12;
    private static final int BUS_EPOCH_OFFSET = 16;
    private static final int BUS_HEADER = 2256;
    private static final List<String> BUS_TYPES = List.of("PING", "PONG", "MEET", "FAIL", "PUBLISH",
            "FAILOVER_AUTH_REQUEST", "FAILOVER_AUTH_ACK", "UPDATE", "MFSTART", "MODULE", "PUBLISHSHARD");
    private static final Pattern SNAPSHOT = Pattern.compile("\\$EOF:|(\\$\\d+\r\n)?REDIS\\d{4}");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^!-~]+");
    private static final Pattern HEARTBEAT = Pattern.compile(
            "(?i)\\+?P[IO]NG$|INFO$|# Server|REPLCONF ACK|:\\d+$|\\w+ __sentinel__|CLIENT SETNAME sentinel|\\(newline");

    private Messages() {
    }

    static Run.Event describe(long time, String from, String to, String bytes) {
        List<String> all = labels(bytes);
        List<String> notable = all.stream().filter(label -> !HEARTBEAT.matcher(label).lookingAt()).toList();
        String label = String.join("; ", notable.isEmpty() ? all : notable);
        label = label.length() > MAX_LABEL ? label.substring(0, MAX_LABEL) + "..." : label;
        return new Run.Event(time, notable.isEmpty() ? Run.Kind.HEARTBEAT : Run.Kind.MESSAGE, to, from,
                UNPRINTABLE.matcher(label).replaceAll(" "));
    }

    private static List<String> labels(String bytes) {
        ByteBuffer input = ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1));
        List<String> labels = new ArrayList<>();
        ReplyDecoder decoder = new ReplyDecoder();
        while (input.hasRemaining()) {
            int start = input.position();
            if (bytes.startsWith("RCmb", start) && input.remaining() >= BUS_HEADER) {
                labels.add(busMessage(input));
            } else if (bytes.charAt(start) == '\n') {
                labels.add("(newline, to keep the link alive)");
                input.get();
            } else if (decoder.decode(input) instanceof Decoded.Complete<Reply>(Reply reply)) {
                labels.add(text(reply));
            } else {
                boolean isSnapshot = SNAPSHOT.matcher(bytes).region(start, bytes.length()).lookingAt();
                labels.add((isSnapshot ? "(RDB snapshot, " : "(fragment, ") + (bytes.length() - start) + " bytes)");
                break;
            }
        }
        return labels;
    }

    private static String busMessage(ByteBuffer input) {
        ByteBuffer message = input.slice();
        int length = Math.clamp(message.getInt(BUS_LENGTH_OFFSET), BUS_HEADER, input.remaining());
        input.position(input.position() + length);
        int number = message.getChar(BUS_TYPE_OFFSET);
        String type = number < BUS_TYPES.size() ? BUS_TYPES.get(number) : "bus message " + number;
        if (type.equals("FAIL")) {
            return type + " " + StandardCharsets.ISO_8859_1.decode(message.limit(length).position(BUS_HEADER));
        }
        return type.startsWith("FAILOVER") ? type + " epoch " + message.getLong(BUS_EPOCH_OFFSET) : type;
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> "+" + text.toLatin1();
            case Reply.Error(Bytes text) -> "-" + text.toLatin1();
            case Reply.Int(long value) -> ":" + value;
            case Reply.Bulk(Bytes text) -> text.slice(0, Math.min(text.length(), MAX_LABEL + 1)).toLatin1();
            case Reply.Array(List<Reply> items) -> items.stream().map(Messages::text).collect(Collectors.joining(" "));
            default -> "(nil)";
        };
    }
}
