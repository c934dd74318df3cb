package readis.simulation;

import java.util.List;
import java.util.regex.Pattern;

/// Labels the bytes of one write between two nodes by the message that they start with.
final class Messages {

    private static final int BUS_TYPE_OFFSET = 13;
    private static final List<String> BUS_TYPES = List.of("PING", "PONG", "MEET", "FAIL", "PUBLISH",
            "FAILOVER_AUTH_REQUEST", "FAILOVER_AUTH_ACK", "UPDATE", "MFSTART");
    private static final Pattern FRAMING = Pattern.compile("(?:[*$]\\d+\r\n|[^!-~])+");
    private static final Pattern HEARTBEAT =
            Pattern.compile("(?i)$|\\+?P[IO]NG|INFO|# Server|REPLCONF ACK|:\\d+$|\\w+ __sentinel__");

    private Messages() {
    }

    static Run.Event describe(long time, String from, String to, String bytes) {
        boolean isBus = bytes.startsWith("RCmb") && bytes.length() > BUS_TYPE_OFFSET
                && bytes.charAt(BUS_TYPE_OFFSET) < BUS_TYPES.size();
        String label = isBus ? BUS_TYPES.get(bytes.charAt(BUS_TYPE_OFFSET))
                : FRAMING.matcher(bytes.substring(0, Math.min(bytes.length(), 120))).replaceAll(" ").strip();
        return new Run.Event(time, HEARTBEAT.matcher(label).lookingAt() ? Run.Kind.HEARTBEAT : Run.Kind.MESSAGE, to, from,
                label);
    }
}
