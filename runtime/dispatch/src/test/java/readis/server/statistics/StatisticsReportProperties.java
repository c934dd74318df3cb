package readis.server.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;
import readis.server.client.TestClock;

/// The values that [Statistics] adds to INFO.
class StatisticsReportProperties {

    private final Command get = Command.named("get").runs((_, _) -> Reply.OK);
    private final Command set = Command.named("set").runs((_, _) -> Reply.OK);
    private final TestClock time = new TestClock();
    private final Statistics statistics = new Statistics(time::nanoTime);

    StatisticsReportProperties() {
        // A table numbers its commands.
        assertThat(new CommandTable(List.of(get, set)).all().map(Command::number)).containsExactly(0, 1);
    }

    /// Each step is 50 ms or more after the one before, and adds one to the counter for each ms.
    @Property(tries = 100)
    void aRateIsTheMeanOfTheLastSixteenSamples(@ForAll @Size(max = 40) List<@IntRange(min = 1, max = 3) Integer> steps) {
        Rate rate = new Rate();
        List<Double> samples = new ArrayList<>(Collections.nCopies(16, 0.0));
        long now = TestClock.START;
        long count = 500;
        long sampledAt = now;
        long sampledCount = count;
        rate.sample(now, count);
        for (int step : steps) {
            now += 50L * step;
            count += (long) step * step;
            rate.sample(now, count);
            if (now - sampledAt >= 100) {
                samples.add(1000.0 * (count - sampledCount) / (now - sampledAt));
                sampledAt = now;
                sampledCount = count;
            }
            assertThat(rate.perSecond()).isCloseTo(
                    samples.reversed().stream().limit(16).mapToDouble(sample -> sample).sum() / 16, within(1e-9));
        }
    }

    @Property(tries = 100)
    void theHistogramCountsTheCallsUpToEachPowerOfTwo(@ForAll @Size(max = 8) List<@IntRange(max = 12) Integer> doublings) {
        LatencyHistogram histogram = new LatencyHistogram();
        doublings.forEach(doubling -> histogram.record(1000L << doubling));
        List<Integer> sorted = doublings.stream().sorted().toList();

        List<Map.Entry<Long, Long>> buckets = List.copyOf(histogram.distribution().upTo().entrySet());

        assertThat(buckets).zipSatisfy(sorted.stream().distinct().toList(), (bucket, doubling) -> {
            assertThat(bucket.getKey()).isBetween((1024L << doubling) / 1000, (1035L << doubling) / 1000);
            assertThat(bucket.getValue()).isEqualTo(sorted.lastIndexOf(doubling) + 1);
        });
    }

    @Example
    void everyCounterHasItsFieldAndIsReset() {
        Map<String, Map<String, String>> empty = report().sections();
        statistics.sample(1000);
        countTraffic();
        statistics.ran(get, 5000, false);
        statistics.refused(Optional.of(set), Reply.error("NOPERM no"));
        statistics.refused(Optional.empty(), Reply.error("ERR unknown"));
        statistics.spent(5000);
        round(0, 2, 3);
        round(4, 10, 20);
        statistics.commandsProcessed = 16;
        statistics.sample(1125);

        assertThat(lines("Stats")).contains("total_connections_received:1", "rejected_connections:2",
                "total_reads_processed:3", "total_writes_processed:4", "unexpected_error_replies:5",
                "last_unexpected_error_command:incr", "total_error_replies:2", "instantaneous_ops_per_sec:8",
                "total_net_input_bytes:2048", "total_net_output_bytes:4096", "total_net_repl_input_bytes:512",
                "total_net_repl_output_bytes:1024", "instantaneous_input_kbps:1.00", "instantaneous_output_kbps:2.00",
                "instantaneous_input_repl_kbps:0.25", "instantaneous_output_repl_kbps:0.50", "eventloop_cycles:2",
                "eventloop_duration_sum:38", "eventloop_duration_cmd_sum:5", "instantaneous_eventloop_cycles_per_sec:1",
                "instantaneous_eventloop_duration_usec:19");
        assertThat(lines("Debug")).contains("eventloop_duration_aof_sum:23", "eventloop_duration_cron_sum:12",
                "eventloop_duration_max:32", "eventloop_cmd_per_cycle_max:4");
        assertThat(lines("Commandstats")).contains(
                "cmdstat_get:calls=1,usec=5,usec_per_call=5.00,rejected_calls=0,failed_calls=0",
                "cmdstat_set:calls=0,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=0");
        assertThat(statistics.distributions()).containsOnlyKeys("get");

        statistics.reset();
        assertThat(report().sections()).isEqualTo(empty);
    }

    private void countTraffic() {
        statistics.connectionsReceived = 1;
        statistics.connectionsRejected = 2;
        statistics.reads = 3;
        statistics.writes = 4;
        statistics.unexpectedErrors = 5;
        statistics.lastUnexpectedError = Optional.of("incr");
        statistics.bytesRead = 2048;
        statistics.bytesWritten = 4096;
        statistics.replicationBytesRead = 512;
        statistics.replicationBytesWritten = 1024;
    }

    /// A round of the event loop. Its commands take 1 µs, and one more if there are any.
    private void round(int commands, long tickMicros, long aofMicros) {
        time.sleep(1_000_000);
        statistics.loop().begin(100);
        time.sleep(1000 * tickMicros);
        statistics.loop().ticked();
        time.sleep(commands == 0 ? 1000 : 2000);
        statistics.loop().beginToWrite();
        time.sleep(1000 * aofMicros);
        statistics.loop().written();
        statistics.loop().end(100 + commands);
    }

    @Example
    void theSettingsChooseWhichPercentilesAreShown() {
        Directive<?> tracking = statistics.directives().getFirst();
        Directive<?> percentiles = statistics.directives().get(1);
        statistics.ran(get, 4000, false);
        assertThat(lines("Latencystats")).contains("latency_percentiles_usec_get:p50=4.015,p99=4.015,p99.9=4.015");

        tracking.set("no");
        statistics.ran(set, 4000, false);
        assertThat(report().sections()).doesNotContainKey("Latencystats");

        tracking.set("yes");
        percentiles.set("0 100.0");
        assertThat(lines("Latencystats"))
                .containsExactly("# Latencystats", "latency_percentiles_usec_get:p0=4.000,p100=4.015");
        assertThatThrownBy(() -> percentiles.set("x")).hasMessage("Invalid latency-tracking-info-percentiles parameters");
        List.of("-1", "100.1").forEach(value ->
                assertThatThrownBy(() -> percentiles.set(value)).hasMessageEndingWith("should sit between [0.0,100.0]"));
        assertThat(percentiles.text()).isEqualTo("0 100");
        percentiles.set("");
        assertThat(percentiles.text()).isEmpty();
    }

    @Example
    void anUnloadedCommandLosesItsCounters() {
        statistics.ran(get, 1, false);
        statistics.forget(List.of(get, set));
        statistics.ran(set, 1, false);
        assertThat(statistics.distributions()).containsOnlyKeys("set");
    }

    private InfoPage report() {
        InfoPage page = new InfoPage();
        statistics.report(page);
        return page;
    }

    /// Reports only that section, as `INFO section` does.
    private List<String> lines(String section) {
        InfoPage page = new InfoPage(section::equals);
        statistics.report(page);
        return page.text(section).lines().toList();
    }
}
