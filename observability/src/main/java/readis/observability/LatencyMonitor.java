package readis.observability;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.STALE;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Directive;
import readis.protocol.command.HelpText;
import readis.protocol.command.Session;

/// LATENCY: records named events that took at least `latency-monitor-threshold` (Redis: `latency.c`).
public final class LatencyMonitor {

    private static final long NANOS_A_MILLI = 1_000_000;

    private final InstantSource clock;
    private final CommandLatencies commands;
    private final Map<String, LatencySeries> events = new TreeMap<>();
    private final Directive<Long> threshold = Directive.integer("latency-monitor-threshold", 0, 0, Long.MAX_VALUE);

    LatencyMonitor(InstantSource clock, CommandLatencies commands) {
        this.clock = clock;
        this.commands = commands;
    }

    List<Directive<?>> directives() {
        return List.of(threshold);
    }

    /// The shortest duration that is recorded, in ns.
    long threshold() {
        long millis = threshold.value();
        return millis == 0 ? Long.MAX_VALUE : Math.min(millis, Long.MAX_VALUE / NANOS_A_MILLI) * NANOS_A_MILLI;
    }

    /// Whether monitoring is enabled. If not, callers can skip their measurements.
    public boolean isOn() {
        return threshold.value() > 0;
    }

    /// Runs `work`, and records its duration if it reaches the threshold.
    ///
    /// @param stopwatch a monotonic clock in ns
    public void measure(String event, LongSupplier stopwatch, Runnable work) {
        if (!isOn()) {
            work.run();
            return;
        }
        long start = stopwatch.getAsLong();
        work.run();
        add(event, stopwatch.getAsLong() - start);
    }

    /// Records an event if its duration reaches the threshold.
    public void add(String event, long nanos) {
        if (nanos >= threshold()) {
            events.computeIfAbsent(event, _ -> new LatencySeries()).add(seconds(), nanos / NANOS_A_MILLI);
        }
    }

    private long seconds() {
        return clock.millis() / 1000;
    }

    Command row() {
        return Command.named("latency").group("server").since("2.8.13")
                .summary("A container for latency diagnostics commands.")
                .complexity("Depends on subcommand.").holds(
                        row("latest", "2.8.13", "Returns the latest latency samples for all events.").arity(2)
                                .runs((_, _) -> latest()),
                        row("history", "2.8.13", "Returns timestamp-latency samples for an event.").syntax("event").arity(3)
                                .runs((_, request) -> history(request.word(2))),
                        row("graph", "2.8.13", "Returns a latency graph for an event.").syntax("event").arity(3)
                                .runs((_, request) -> graph(request.word(2))),
                        row("doctor", "2.8.13", "Returns a human-readable latency analysis report.").arity(2)
                                .runs((_, _) -> text(LatencyDoctor.diagnosis(events, isOn(), seconds()))),
                        Command.named("reset").group("server").since("2.8.13").complexity("O(1)")
                                .summary("Resets the latency data for one or more events.").syntax("[event...]").arity(-2)
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                                .tips("request_policy:all_nodes", "response_policy:agg_sum").runs(this::reset),
                        row("histogram", "7.0.0", "Returns the cumulative distribution of latencies of a subset or all "
                                + "commands.").syntax("[command...]").arity(-2)
                                .complexity("O(N) where N is the number of commands with latency information being "
                                        + "retrieved.")
                                .runs(this::histogram),
                        help());
    }

    private static Command.Row row(String name, String since, String summary) {
        return Command.named(name).group("server").since(since).summary(summary).complexity("O(1)")
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special");
    }

    private Reply latest() {
        return new Reply.Array(events.entrySet().stream().<Reply>map(event -> {
            LatencySeries.Sample last = event.getValue().latest();
            return Reply.array(Reply.bulk(event.getKey()), Reply.integer(last.second()), Reply.integer(last.millis()),
                    Reply.integer(event.getValue().longest()));
        }).toList());
    }

    private Reply history(Bytes event) {
        LatencySeries series = events.get(event.toString());
        return series == null ? Reply.EMPTY_ARRAY : new Reply.Array(series.samples().stream().<Reply>map(
                sample -> Reply.array(Reply.integer(sample.second()), Reply.integer(sample.millis()))).toList());
    }

    private Reply graph(Bytes event) {
        LatencySeries series = events.get(event.toString());
        if (series == null) {
            throw new CommandException(Reply.error("ERR No samples available for event '" + event.toLatin1() + "'"));
        }
        return text(new LatencyGraph(series, seconds()).text(event.toString()));
    }

    private static Reply text(String text) {
        return new Reply.Verbatim(Bytes.of("txt"), Bytes.of(text));
    }

    private Reply reset(Session session, Request request) {
        int before = events.size();
        if (request.size() == 2) {
            events.clear();
        }
        request.words().stream().skip(2).forEach(event -> events.keySet().removeIf(event::equalsIgnoreCase));
        return Reply.integer(before - events.size());
    }

    /// A container command selects all its subcommands. Unknown names are ignored.
    private Reply histogram(Session session, Request request) {
        List<String> wanted = request.words().stream().skip(2).map(word -> word.toLowerCase().toString()).toList();
        List<Reply.Entry> entries = new ArrayList<>();
        Map<String, CommandLatencies.Distribution> distributions = commands.distributions();
        for (String command : wanted.isEmpty() ? distributions.keySet() : wanted) {
            distributions.forEach((name, distribution) -> {
                if (name.equals(command) || !wanted.isEmpty() && name.startsWith(command + "|")) {
                    entries.add(Reply.entry(name, described(distribution)));
                }
            });
        }
        return new Reply.Map(entries);
    }

    private static Reply described(CommandLatencies.Distribution distribution) {
        List<Reply.Entry> buckets = distribution.upTo().entrySet().stream()
                .map(bucket -> new Reply.Entry(Reply.integer(bucket.getKey()), Reply.integer(bucket.getValue()))).toList();
        return new Reply.Map(List.of(Reply.entry("calls", Reply.integer(distribution.calls())),
                Reply.entry("histogram_usec", new Reply.Map(buckets))));
    }

    private static Command help() {
        return HelpText.row("latency", "server", "2.8.13", List.of(),
                "DOCTOR",
                "    Return a human readable latency analysis report.",
                "GRAPH <event>",
                "    Return an ASCII latency graph for the <event> class.",
                "HISTORY <event>",
                "    Return time-latency samples for the <event> class.",
                "LATEST",
                "    Return the latest latency samples for all events.",
                "RESET [<event> ...]",
                "    Reset latency data of one or more <event> classes.",
                "    (default: reset all data for all event classes)",
                "HISTOGRAM [COMMAND ...]",
                "    Return a cumulative distribution of latencies in the format of a histogram for the specified command "
                        + "names.",
                "    If no commands are specified then all histograms are replied.");
    }
}
