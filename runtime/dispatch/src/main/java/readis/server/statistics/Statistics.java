package readis.server.statistics;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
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

/// What is counted about traffic and commands, for INFO.
///
/// Owned by the command thread.
public final class Statistics implements CommandLatencies {

    private static final int MOST_CODES = 128;

    /// What is counted about one command.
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
            return "calls=%d,usec=%d,usec_per_call=%s,rejected_calls=%d,failed_calls=%d".formatted(calls, micros,
                    String.format(Locale.ROOT, "%.2f", calls == 0 ? 0 : (double) micros / calls), rejected, failed);
        }
    }

    public long connectionsReceived;
    public long connectionsRejected;
    public long commandsProcessed;
    public long bytesRead;
    public long bytesWritten;
    /// How many of both belong to replication: what masters have sent, and what replicas have got.
    public long replicationBytesRead;
    public long replicationBytesWritten;
    public long reads;
    public long writes;
    /// Errors that should be impossible: those of commands of an AOF.
    public long unexpectedErrors;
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

    /// `command` has run, for so many ns, and gave an error if it `hasFailed`: that one is told to [#failed].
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

    /// All commands together, each with those that it runs inside, have taken so many ns more.
    public void spent(long nanos) {
        commandNanos += nanos;
    }

    /// The rounds of the event loop.
    public EventLoopStatistics loop() {
        return loop;
    }

    List<Directive<?>> directives() {
        return tracking.directives();
    }

    /// A gate answered instead of `command`.
    public void rejected(Command command, Reply.Error error) {
        of(command).rejected++;
        failed(error);
    }

    /// A call inside a script was refused; there need not be such a command.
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

    /// These commands are gone, and their numbers may be given to others.
    public void forget(List<Command> gone) {
        gone.stream().flatMap(Command::withSubcommands).filter(command -> command.number() < commands.length)
                .forEach(command -> commands[command.number()] = null);
    }

    /// A client, or a script, got an error. A script can make ever new codes, so only so many are counted one by one.
    public void failed(Reply.Error error) {
        errors++;
        String code = code(error.text());
        if (errorsByCode.size() < MOST_CODES || errorsByCode.containsKey(code)) {
            errorsByCode.merge(code, 1L, Long::sum);
        }
    }

    private static String code(Bytes text) {
        String line = text.toLatin1();
        int blank = line.indexOf(' ');
        return blank < 0 ? line : line.substring(0, blank);
    }

    /// Measures the rates anew.
    void sample(long now) {
        commandRate.sample(now, commandsProcessed);
        inputRate.sample(now, bytesRead);
        outputRate.sample(now, bytesWritten);
        replicationInputRate.sample(now, replicationBytesRead);
        replicationOutputRate.sample(now, replicationBytesWritten);
        loop.sample(now);
    }

    void report(InfoPage page) {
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
        page.add("Stats", "total_error_replies", errors);
        page.add("Stats", "total_reads_processed", reads);
        page.add("Stats", "total_writes_processed", writes);
        page.add("Stats", "io_threaded_reads_processed", 0);
        page.add("Stats", "io_threaded_writes_processed", 0);
        loop.report(page, commandNanos);
        reportCommands(page);
        errorsByCode.forEach((code, count) -> page.add("Errorstats", "errorstat_" + code, "count=" + count));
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
        return String.format(Locale.ROOT, "%.2f", rate.perSecond() / 1024);
    }

    /// Begins to count anew.
    void reset() {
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
        commandNanos = 0;
        errors = 0;
        commands = new Figures[0];
        errorsByCode.clear();
        List.of(commandRate, inputRate, outputRate, replicationInputRate, replicationOutputRate).forEach(Rate::reset);
        loop.reset();
    }
}
