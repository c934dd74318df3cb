package readis.server.check;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Recognizes Redis, Valkey and Readis by behaviour, for `--own-work`.
///
/// Names prove nothing: a student's server may report a `redis_version`, and a script may start Redis under any name. But
/// a student's server does not implement most of a dozen rare commands that no stage teaches.
final class RedisDetector {

    /// Reads of missing keys, so that replicas answer them too. No reply is right for more than three of them.
    private static final Map<String, String> RARE_COMMANDS = Map.ofEntries(
            Map.entry("LCS rare other LEN", ":0\r\n"),
            Map.entry("SINTERCARD 1 rare", ":0\r\n"),
            Map.entry("ZLEXCOUNT rare - +", ":0\r\n"),
            Map.entry("PEXPIRETIME rare", ":-2\r\n"),
            Map.entry("BITPOS rare 1", ":-1\r\n"),
            Map.entry("SORT_RO rare", "*0\r\n"),
            Map.entry("ZDIFF 1 rare", "*0\r\n"),
            Map.entry("BITFIELD_RO rare GET u8 0", "*1\r\n:0\r\n"),
            Map.entry("SMISMEMBER rare a b", "*2\r\n:0\r\n:0\r\n"),
            Map.entry("GEOHASH rare a", "*1\r\n$-1\r\n"),
            Map.entry("SUBSTR rare 0 1", "$0\r\n\r\n"),
            Map.entry("COMMAND GETKEYS MSET a 1", "*1\r\n$1\r\na\r\n"));
    /// Short, because a server may never reply to a command that it does not know.
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /// A client that no stage uses.
    private static final int CLIENT = 0;

    private RedisDetector() {
    }

    static boolean recognizes(Target target) {
        int known = 0;
        try {
            for (Map.Entry<String, String> rare : RARE_COMMANDS.entrySet()) {
                List<String> words = Resp.split(rare.getKey());
                Received received = ask(target.client(CLIENT), Resp.encode(words));
                if (!received.isComplete()) {
                    break;
                }
                known += received.bytes().equals(rare.getValue()) ? 1 : 0;
            }
        } catch (IOException | StageFailure notServing) {
            return false;
        }
        return 2 * known > RARE_COMMANDS.size();
    }

    private static Received ask(Link link, String request) {
        Deadline deadline = Deadline.after(TIMEOUT);
        Received received = link.ask(request, deadline);
        while (received.bytes().startsWith("-LOADING") && deadline.allowsRetry()) {
            received = link.ask(request, deadline);
        }
        return received;
    }
}
