package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.storage.HandClock;

/// What INFO tells, and of what.
class ReportTest {

    private final HandClock clock = new HandClock();
    private final Server house = new Server(clock, Seed.random());
    private final Session session = house.newSession();

    @Test
    void usage() {
        call("SET", "k", "v");
        call("GET");
        call("NONSENSE");
        assertThat(info("commandstats")).containsPattern("cmdstat_set:calls=1,usec=\\d+,usec_per_call=\\d+\\.\\d\\d,"
                + "rejected_calls=0,failed_calls=0\r\n").contains("cmdstat_get:calls=0,", "rejected_calls=1");
        assertThat(info("errorstats")).isEqualTo("# Errorstats\r\nerrorstat_ERR:count=2\r\n");
    }

    @Test
    void theCommandsAreOnlyToldToThoseWhoAskForAll() {
        assertThat(info("default")).doesNotContain("# Commandstats").contains("# Server", "# CPU", "# Errorstats");
        assertThat(info("all")).contains("# Commandstats", "# Server");
        assertThat(info("nonsense")).isEmpty();
    }

    /// A subsystem that skips its report must know all the sections that it adds to.
    @Test
    void aSectionAloneHasTheFieldsThatItHasAmongAll() {
        call("SET", "k", "v");
        info("all");
        for (String section : info("all").split("\r\n\r\n", -1)) {
            String name = section.substring("# ".length()).lines().findFirst().orElseThrow();
            assertThat(fieldsOf(info(name))).isEqualTo(fieldsOf(section));
        }
    }

    /// Those of the first section: INFO modules also shows each module's own.
    private static List<String> fieldsOf(String text) {
        return text.lines().takeWhile(line -> !line.isEmpty()).map(line -> line.replaceFirst(":.*", "")).toList();
    }

    @Test
    void percentilesOfWhatCommandsTook() {
        call("SET", "k", "v");
        assertThat(info("latencystats")).containsPattern(
                "latency_percentiles_usec_set:p50=\\d+\\.\\d{3},p99=\\d+\\.\\d{3},p99.9=\\d+\\.\\d{3}\r\n");
        call("CONFIG", "SET", "latency-tracking-info-percentiles", "0 12.5 100");
        assertThat(info("latencystats")).containsPattern("usec_set:p0=\\d+\\.\\d{3},p12.5=\\d+\\.\\d{3},p100=");
        call("CONFIG", "SET", "latency-tracking", "no");
        assertThat(info("latencystats")).isEqualTo("# Latencystats\r\n");
    }

    @Test
    void whoWorksOnTheServerAsksForDebug() {
        assertThat(info("everything")).doesNotContain("# Debug");
        assertThat(info("debug")).contains("eventloop_duration_max:");
    }

    @Test
    void aWrongPasswordIsCountedForGood() {
        call("CONFIG", "SET", "requirepass", "secret");
        call("AUTH", "guess");
        assertThat(info("stats")).contains("acl_access_denied_auth:1\r\n");
        call("CONFIG", "RESETSTAT");
        assertThat(info("stats")).contains("acl_access_denied_auth:1\r\n");
    }

    @Test
    void thoseWhoWaitAreCounted() {
        call("BLPOP", "a", "b", "10");
        assertThat(info("clients")).contains("blocked_clients:1\r\n", "clients_in_timeout_table:1\r\n",
                "total_blocking_keys:2\r\n", "total_blocking_keys_on_nokey:0\r\n");
    }

    @Test
    void ratesFollowTheTraffic() {
        for (int tenths = 0; tenths < 17; tenths++) {
            house.tick();
            List.of(1, 2, 3).forEach(_ -> call("PING"));
            clock.advance(Duration.ofMillis(100));
        }
        assertThat(info("stats")).contains("instantaneous_ops_per_sec:30\r\n");
    }

    @Test
    void resetstatBeginsAnew() {
        call("GET", "k");
        call("CONFIG", "RESETSTAT");
        assertThat(info("stats")).contains("total_commands_processed:1\r\n", "keyspace_misses:0\r\n");
        assertThat(info("latencystats")).doesNotContain("usec_get:");
    }

    @Test
    void sizesAreReadable() {
        assertThat(List.of(InfoPage.human(1023), InfoPage.human(1_113_856), InfoPage.human(25_276_514_304L)))
                .containsExactly("1023B", "1.06M", "23.54G");
    }

    private Reply call(String... words) {
        return house.dispatch(session, Request.of(words));
    }

    private String info(String section) {
        return ((Reply.Verbatim) call("INFO", section)).text().toString();
    }
}
