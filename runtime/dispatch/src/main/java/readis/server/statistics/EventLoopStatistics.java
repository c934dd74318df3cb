package readis.server.statistics;

import java.util.function.LongSupplier;
import readis.protocol.command.InfoPage;

/// Counts event loop rounds and times each from the moment an event is ready (Redis 7.2: `durationAddSample`). Long rounds
/// delay all clients, however cheap their commands are.
///
/// Owned by the command thread.
public final class EventLoopStatistics {

    private static final long NANOS_PER_MICRO = 1000;

    private final LongSupplier stopwatch;
    private final Rate roundRate = new Rate();
    private final Rate durationRate = new Rate();
    private long rounds;
    private long nanos;
    private long longest;
    private long maxCommands;
    private long ticks;
    private long writing;
    private long begun;
    private long writingBegun;
    private long commandsBefore;

    /// @param stopwatch returns the time in ns
    EventLoopStatistics(LongSupplier stopwatch) {
        this.stopwatch = stopwatch;
    }

    /// Starts a round, given the number of commands run so far.
    public void begin(long commands) {
        begun = stopwatch.getAsLong();
        commandsBefore = commands;
    }

    /// Marks the end of the periodic tasks at the start of this round.
    public void ticked() {
        ticks += stopwatch.getAsLong() - begun;
    }

    /// Marks the start of this round's AOF write.
    public void beginToWrite() {
        writingBegun = stopwatch.getAsLong();
    }

    /// Marks the end of the AOF write.
    public void written() {
        writing += stopwatch.getAsLong() - writingBegun;
    }

    /// The round is over.
    public void end(long commands) {
        long duration = stopwatch.getAsLong() - begun;
        rounds++;
        nanos += duration;
        longest = Math.max(longest, duration);
        maxCommands = Math.max(maxCommands, commands - commandsBefore);
    }

    void sample(long now) {
        roundRate.sample(now, rounds);
        durationRate.sample(now, nanos);
    }

    /// @param commandNanos how long all commands together took, in ns
    void report(InfoPage page, long commandNanos) {
        double perSecond = roundRate.perSecond();
        page.add("Stats", "eventloop_cycles", rounds);
        page.add("Stats", "eventloop_duration_sum", nanos / NANOS_PER_MICRO);
        page.add("Stats", "eventloop_duration_cmd_sum", commandNanos / NANOS_PER_MICRO);
        page.add("Stats", "instantaneous_eventloop_cycles_per_sec", Math.round(perSecond));
        page.add("Stats", "instantaneous_eventloop_duration_usec",
                perSecond == 0 ? 0 : Math.round(durationRate.perSecond() / perSecond / NANOS_PER_MICRO));
        page.add("Debug", "eventloop_duration_aof_sum", writing / NANOS_PER_MICRO);
        page.add("Debug", "eventloop_duration_cron_sum", ticks / NANOS_PER_MICRO);
        page.add("Debug", "eventloop_duration_max", longest / NANOS_PER_MICRO);
        page.add("Debug", "eventloop_cmd_per_cycle_max", maxCommands);
    }

    /// Resets the counters.
    void reset() {
        rounds = 0;
        nanos = 0;
        longest = 0;
        maxCommands = 0;
        ticks = 0;
        writing = 0;
        roundRate.reset();
        durationRate.reset();
    }
}
