package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.seed.Seed;
import readis.server.Server;
import readis.storage.HandClock;

class CollectorPausesTest {

    private final Server server = new Server(new HandClock(), Seed.random());

    /// Another collection may come between two ticks, but not between all of them.
    @Test
    void aCollectionIsReportedOnce() {
        ask("CONFIG SET latency-monitor-threshold 1");
        ask("MEMORY PURGE");

        assertThat(eventsOfATick()).contains("gc-pause");
        assertThat(Stream.generate(this::eventsOfATick).limit(3)).anyMatch(events -> !events.contains("gc-pause"));
    }

    private String eventsOfATick() {
        ask("LATENCY RESET");
        server.tick();
        return ask("LATENCY LATEST");
    }

    private String ask(String line) {
        return ReplyText.of(server.dispatch(server.newSession(), Request.of(line.split(" ", -1))));
    }
}
