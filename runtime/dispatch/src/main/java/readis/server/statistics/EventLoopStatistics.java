package readis.server.statistics;

import java.util.function.LongSupplier;
import readis.protocol.command.InfoPage;

/// How often the event loop goes round, and how long a round takes from the moment at which something is ready (Redis 7.2:
/// `durationAddSample`). If rounds take long, all clients wait, whatever the commands cost.
///
/// Owned by the command thread.
public final class EventLoopStatistics {

    private static final long NANOS_A_MICRO = 1000;

    private final LongSupplier stopwatch;
    private final Rate roundRate = new Rate();
    private final Rate durationRate = new Rate();
    private long rounds;
    private long nanos;
    private long longest;
    private long mostCommands;
    private long ticks;
    private long writing;
    private long begun;
    private long writingBegun;
    private long commandsBefore;

    /// @param stopwatch tells ns
    EventLoopStatistics(LongSupplier stopwatch) {
        this.stopwatch = stopwatch;
    }

    /// A round begins; so many commands have run by now.
    public void begin(long commands) {
        begun = stopwatch.getAsLong();
        commandsBefore = commands;
    }

    /// The housekeeping is over, with which this round began.
    public void ticked() {
        ticks += stopwatch.getAsLong() - begun;
    }

    /// What the commands of this round have changed is to be written into the AOF.
    public void beginToWrite() {
        writingBegun = stopwatch.getAsLong();
    }

    /// It has been written.
    public void written() {
        writing += stopwatch.getAsLong() - writingBegun;
    }

    /// The round is over.
    public void end(long commands) {
        long duration = stopwatch.getAsLong() - begun;
        rounds++;
        nanos += duration;
        longest = Math.max(longest, duration);
        mostCommands = Math.max(mostCommands, commands - commandsBefore);
    }

    void sample(long now) {
        roundRate.sample(now, rounds);
        durationRate.sample(now, nanos);
    }

    /// @param commandNanos how long all commands together took, in ns
    void report(InfoPage page, long commandNanos) {
        double perSecond = roundRate.perSecond();
        page.add("Stats", "eventloop_cycles", rounds);
        page.add("Stats", "eventloop_duration_sum", nanos / NANOS_A_MICRO);
        page.add("Stats", "eventloop_duration_cmd_sum", commandNanos / NANOS_A_MICRO);
        page.add("Stats", "instantaneous_eventloop_cycles_per_sec", Math.round(perSecond));
        page.add("Stats", "instantaneous_eventloop_duration_usec",
                perSecond == 0 ? 0 : Math.round(durationRate.perSecond() / perSecond / NANOS_A_MICRO));
        page.add("Debug", "eventloop_duration_aof_sum", writing / NANOS_A_MICRO);
        page.add("Debug", "eventloop_duration_cron_sum", ticks / NANOS_A_MICRO);
        page.add("Debug", "eventloop_duration_max", longest / NANOS_A_MICRO);
        page.add("Debug", "eventloop_cmd_per_cycle_max", mostCommands);
    }

    /// Begins to count anew.
    void reset() {
        rounds = 0;
        nanos = 0;
        longest = 0;
        mostCommands = 0;
        ticks = 0;
        writing = 0;
        roundRate.reset();
        durationRate.reset();
    }
}
