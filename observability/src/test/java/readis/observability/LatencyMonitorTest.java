package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

class LatencyMonitorTest {

    private static final long MILLI = 1_000_000;

    private final ObservedCommands commands = new ObservedCommands();
    private final LatencyMonitor latency = commands.observability.latency();

    @Test
    void usage() {
        commands.set("latency-monitor-threshold", 10);
        latency.add("expire-cycle", 9 * MILLI);
        assertThat(commands.ask("latency latest")).isEqualTo(Reply.EMPTY_ARRAY);
        latency.add("expire-cycle", 12 * MILLI);
        assertThat(commands.ask("latency history expire-cycle"))
                .isEqualTo(Reply.array(Reply.array(Reply.integer(second()), Reply.integer(12))));
    }

    @Test
    void ofASecondTheLongestEventIsKept() {
        commands.set("latency-monitor-threshold", 1);
        latency.add("aof-write", 5 * MILLI);
        latency.add("aof-write", 7 * MILLI);
        latency.add("aof-write", 6 * MILLI);
        assertThat(commands.ask("latency history aof-write"))
                .isEqualTo(Reply.array(Reply.array(Reply.integer(second()), Reply.integer(7))));
    }

    @Test
    void commandsAreEventsAsWell() {
        commands.set("latency-monitor-threshold", 1);
        commands.observe("get k", 2000);
        commands.observe("auth x", 3000);
        assertThat(commands.ask("latency latest").toString()).contains("fast-command", "command");
        assertThat(commands.ask("latency reset fast-command nosuch")).isEqualTo(Reply.integer(1));
    }

    @Test
    void theGraphShowsHeightsAndAges() {
        commands.set("latency-monitor-threshold", 1);
        for (int millis : new int[] {1, 4, 12}) {
            latency.add("command", millis * MILLI);
            commands.clock.advance(Duration.ofSeconds(61));
        }
        assertThat(((Reply.Verbatim) commands.ask("latency graph command")).text().toString()).isEqualTo("""
                command - high 12 ms, low 1 ms (all time high 12 ms)
                --------------------------------------------------------------------------------
                  #
                  |
                 _|
                _||
                  \s
                321
                mmm
                """);
    }

    @Test
    void theDoctorSaysWhatToDo() {
        assertThat(diagnosis()).contains("Latency monitoring is disabled");
        commands.set("latency-monitor-threshold", 1);
        assertThat(diagnosis()).contains("no latency spike was observed");
        latency.add("gc-pause", 50 * MILLI);
        assertThat(diagnosis()).contains("1. gc-pause: 1 latency spikes (average 50ms",
                "- Garbage collection paused the server");
    }

    @Test
    void theDoctorSummarizesEachEvent() {
        commands.set("latency-monitor-threshold", 1);
        commands.observe("get k", 1000);
        for (long millis : List.of(10L, 20L, 60L)) {
            commands.observe("exec", millis * 1000);
            commands.clock.advance(Duration.ofSeconds(2));
        }
        assertThat(diagnosis()).contains("2. fast-command: 1 ", "1. command: 3 latency spikes (average 30ms, mean deviation "
                + "20ms, period 2.00 sec). Worst all time event 60ms.");
    }

    @ParameterizedTest
    @CsvSource({"59, 59s", "60, 1m", "3599, 59m", "3600, 1h", "86399, 23h", "86400, 1d"})
    void anAgeIsWrittenDownwardsInItsLargestUnit(int seconds, String label) {
        commands.set("latency-monitor-threshold", 1);
        assertThatThrownBy(() -> commands.ask("latency graph e")).hasMessageContaining("No samples available for event 'e'");
        latency.add("e", MILLI);
        commands.clock.advance(Duration.ofSeconds(seconds));
        assertThat(ReplyText.of(commands.ask("latency graph e"))).endsWith(" \n" + label.replaceAll("\\w", "$0\n"));
    }

    private String diagnosis() {
        return ((Reply.Verbatim) commands.ask("latency doctor")).text().toString();
    }

    private long second() {
        return commands.clock.millis() / 1000;
    }
}
