package readis.server.statistics;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import readis.observability.CommandLatencies;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.InfoPage;

/// Traffic and command counters for INFO.
///
/// Owned by the command thread.
public final class Statistics implements CommandLatencies {

    private static final int MAX_ERROR_CODES = 128;
    private static final int MAX_CODE_BYTES = 30;

    /// The counters of one command.
    private static final class Figures {
        private final Command command;
        private long calls;
        private long nanos;
        private long rejected;
        private long failed;
        private final LatencyHistogram latencies = new LatencyHistogram();

        Figures(Command command) {
            this.command = command;
        }

        @Override
        public String toString() {
            long micros = nanos / 1000;
            return "calls=" + calls + ",usec=" + micros
                    + ",usec_per_call=" + InfoPage.decimals(calls == 0 ? 0 : (double) micros / calls, 2)
                    + ",rejected_calls=" + rejected + ",failed_calls=" + failed;
        }
    }

    public long connectionsReceived;
    public long connectionsRejected;
    public long commandsProcessed;
    public long bytesRead;
    public long bytesWritten;
    /// The replication share of the traffic: bytes received from masters and sent to replicas.
    public long replicationBytesRead;
    public long replicationBytesWritten;
    public long reads;
    public long writes;
    /// Errors from commands replayed from the AOF, which should never occur.
    public long unexpectedErrors;
    /// The command that caused the latest of them.
    public Optional<String> lastUnexpectedError = Optional.empty();
    private long commandNanos;
    private long errors;
    private Figures[] commands = new Figures[0];
    private final Map<String, Long> errorsByCode = new TreeMap<>();
    private final Rate commandRate = new Rate();
    private final Rate inputRate = new Rate();
    private final Rate outputRate = new Rate();
    private final Rate replicationInputRate = new Rate();
    private final Rate replicationOutputRate = new Rate();
    private final LatencyTracking tracking = new LatencyTracking();
    private final EventLoopStatistics loop;

    /// @param nanoTime the monotonic clock
    public Statistics(LongSupplier nanoTime) {
        loop = new EventLoopStatistics(nanoTime);
    }

    /// Records a call of `command` and its duration in ns. If it `hasFailed`, the error is reported separately to
    /// [#failed].
    public void ran(Command command, long nanos, boolean hasFailed) {
        Figures figures = of(command);
        commandsProcessed++;
        figures.calls++;
        figures.nanos += nanos;
        if (tracking.isOn()) {
            figures.latencies.record(nanos);
        }
        if (hasFailed) {
            figures.failed++;
        }
    }

    /// Adds to the total command time in ns, which includes nested commands.
    public void spent(long nanos) {
        commandNanos += nanos;
    }

    /// The rounds of the event loop.
    public EventLoopStatistics loop() {
        return loop;
    }

    public List<Directive<?>> directives() {
        return tracking.directives();
    }

    /// Counts a call of `command` that a gate rejected.
    public void rejected(Command command, Reply.Error error) {
        of(command).rejected++;
        failed(error);
    }

    /// Counts a refused call inside a script. The command may be unknown.
    public void refused(Optional<Command> command, Reply.Error error) {
        command.ifPresentOrElse(known -> rejected(known, error), () -> failed(error));
    }

    private Figures of(Command command) {
        int number = command.number();
        if (number >= commands.length) {
            commands = Arrays.copyOf(commands, Math.max(number + 1, 2 * commands.length));
        }
        if (commands[number] == null) {
            commands[number] = new Figures(command);
        }
        return commands[number];
    }

    /// Drops the counters of removed commands, whose numbers may be reused.
    public void forget(List<Command> gone) {
        gone.stream().flatMap(Command::withSubcommands).filter(command -> command.number() < commands.length)
                .forEach(command -> commands[command.number()] = null);
    }

    /// Counts an error returned to a client or script. Scripts can invent error codes, so the number of tracked codes is
    /// capped.
    public void failed(Reply.Error error) {
        errors++;
        String code = code(error.text());
        if (errorsByCode.size() < MAX_ERROR_CODES || errorsByCode.containsKey(code)) {
            errorsByCode.merge(code, 1L, Long::sum);
        }
    }

    /// The first word, or ERR if it is too long or the only one (Redis: `afterErrorReply`).
    private static String code(Bytes text) {
        int space = text.toLatin1().indexOf(' ');
        return space < 0 || space > MAX_CODE_BYTES ? "ERR" : text.slice(0, space).toString();
    }

    /// Samples the rates.
    public void sample(long now) {
        commandRate.sample(now, commandsProcessed);
        inputRate.sample(now, bytesRead);
        outputRate.sample(now, bytesWritten);
        replicationInputRate.sample(now, replicationBytesRead);
        replicationOutputRate.sample(now, replicationBytesWritten);
        loop.sample(now);
    }

    public void report(InfoPage page) {
        if (page.wants("Stats")) {
            reportTraffic(page);
        }
        loop.report(page, commandNanos);
        reportCommands(page);
        errorsByCode.forEach((code, count) -> page.add("Errorstats", "errorstat_" + code, "count=" + count));
    }

    private void reportTraffic(InfoPage page) {
        page.add("Stats", "total_connections_received", connectionsReceived);
        page.add("Stats", "total_commands_processed", commandsProcessed);
        page.add("Stats", "instantaneous_ops_per_sec", Math.round(commandRate.perSecond()));
        page.add("Stats", "total_net_input_bytes", bytesRead);
        page.add("Stats", "total_net_output_bytes", bytesWritten);
        page.add("Stats", "total_net_repl_input_bytes", replicationBytesRead);
        page.add("Stats", "total_net_repl_output_bytes", replicationBytesWritten);
        page.add("Stats", "instantaneous_input_kbps", kilobytes(inputRate));
        page.add("Stats", "instantaneous_output_kbps", kilobytes(outputRate));
        page.add("Stats", "instantaneous_input_repl_kbps", kilobytes(replicationInputRate));
        page.add("Stats", "instantaneous_output_repl_kbps", kilobytes(replicationOutputRate));
        page.add("Stats", "rejected_connections", connectionsRejected);
        page.add("Stats", "unexpected_error_replies", unexpectedErrors);
        lastUnexpectedError.ifPresent(command -> page.add("Stats", "last_unexpected_error_command", command));
        page.add("Stats", "total_error_replies", errors);
        page.add("Stats", "total_reads_processed", reads);
        page.add("Stats", "total_writes_processed", writes);
        page.add("Stats", "io_threaded_reads_processed", 0);
        page.add("Stats", "io_threaded_writes_processed", 0);
    }

    private void reportCommands(InfoPage page) {
        if (!page.wants("Commandstats") && !page.wants("Latencystats")) {
            return;
        }
        for (Figures figures : commands) {
            if (figures != null) {
                page.add("Commandstats", "cmdstat_" + figures.command.fullName(), figures);
                if (tracking.isOn() && !figures.latencies.isEmpty()) {
                    page.add("Latencystats", "latency_percentiles_usec_" + figures.command.fullName(),
                            tracking.summary(figures.latencies));
                }
            }
        }
    }

    @Override
    public Map<String, Distribution> distributions() {
        Map<String, Distribution> all = new TreeMap<>();
        for (Figures figures : commands) {
            if (figures != null && !figures.latencies.isEmpty()) {
                all.put(figures.command.fullName(), figures.latencies.distribution());
            }
        }
        return all;
    }

    private static String kilobytes(Rate rate) {
        return InfoPage.decimals(rate.perSecond() / 1024, 2);
    }

    /// Resets the counters.
    public void reset() {
        connectionsReceived = 0;
        connectionsRejected = 0;
        commandsProcessed = 0;
        bytesRead = 0;
        bytesWritten = 0;
        replicationBytesRead = 0;
        replicationBytesWritten = 0;
        reads = 0;
        writes = 0;
        unexpectedErrors = 0;
        lastUnexpectedError = Optional.empty();
        commandNanos = 0;
        errors = 0;
        commands = new Figures[0];
        errorsByCode.clear();
        List.of(commandRate, inputRate, outputRate, replicationInputRate, replicationOutputRate).forEach(Rate::reset);
        loop.reset();
    }
}
