package readis.server;

import java.time.Duration;
import org.slf4j.helpers.MessageFormatter;
import readis.server.process.Log;

/// Reads the log of one of several [InMemoryServers], which share a thread.
public final class CapturedLog {

    private CapturedLog() {
    }

    /// What the server at `ip` logs during `event` and the next five seconds, one entry per line.
    public static String of(InMemoryServers servers, String ip, Runnable event) {
        StringBuilder log = new StringBuilder();
        Log.capture((text, values) -> {
            if (servers.running().equals(ip)) {
                log.append(MessageFormatter.basicArrayFormat(text, values)).append('\n');
            }
        }, () -> {
            event.run();
            servers.runFor(Duration.ofSeconds(5));
        });
        return log.toString();
    }
}
