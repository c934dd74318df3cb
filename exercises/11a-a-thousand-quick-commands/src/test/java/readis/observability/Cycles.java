package readis.observability;

import java.time.Duration;
import java.util.List;
import readis.protocol.Reply;
import readis.protocol.command.Command;

/// Test fixture: a simulated event loop in which the test sets each command's duration. Do not modify it.
final class Cycles {

    private static final long NANOS_A_MICRO = 1000;

    private final ObservedCommands server = new ObservedCommands();
    private final CommandBursts bursts = server.observability.latency().bursts();

    /// @param millis the latency monitor's threshold
    Cycles(long millis) {
        threshold(millis);
    }

    /// Changes `latency-monitor-threshold`; 0 switches it off.
    void threshold(long millis) {
        server.set("latency-monitor-threshold", millis);
    }

    /// Runs a command with the given duration in µs.
    void run(String name, long micros) {
        run(name, micros, () -> { });
    }

    /// Runs a command with the given duration in µs, which includes the nested commands in `inside`.
    void run(String name, long micros, Runnable inside) {
        bursts.starts();
        inside.run();
        bursts.ended(command(name), micros * NANOS_A_MICRO);
    }

    /// @param name such as `get`, or `config|get` for a subcommand
    private static Command command(String name) {
        int bar = name.indexOf('|');
        Command command = Command.named(name.substring(bar + 1)).runs((_, _) -> Reply.OK);
        if (bar >= 0) {
            Command.named(name.substring(0, bar)).holds(command);
        }
        return command;
    }

    /// Runs the given number of commands of 1 ms each.
    void quick(String name, int count) {
        for (int i = 0; i < count; i++) {
            run(name, 1000);
        }
    }

    /// Starts a command that never ends, as if it had thrown an unexpected exception.
    void fail() {
        bursts.starts();
    }

    /// Ends the cycle. The next one starts a second later.
    void end() {
        bursts.cycleEnds();
        server.clock.advance(Duration.ofSeconds(1));
    }

    /// The durations of the recorded bursts, in ms.
    List<Long> bursts() {
        return ((Reply.Array) server.ask("latency history command-burst")).items().stream()
                .map(sample -> ((Reply.Int) ((Reply.Array) sample).items().getLast()).value()).toList();
    }

    /// The report of LATENCY DOCTOR.
    String doctor() {
        return ((Reply.Verbatim) server.ask("latency doctor")).text().toString();
    }

    /// LATENCY RESET.
    void reset() {
        server.ask("latency reset");
    }
}
