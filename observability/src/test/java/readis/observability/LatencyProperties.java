package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.observability.CommandLatencies.Distribution;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// Law OBS-5: the latency monitor against a map from each second to its longest event.
class LatencyProperties {

    record Spike(int millisBefore, long millis) {
    }

    @Property(tries = 200)
    @Law("OBS-5")
    void theLongestEventOfEachSecondIsKept(@ForAll @IntRange(max = 3) int threshold, @ForAll("spikes") List<Spike> spikes) {
        ObservedCommands commands = new ObservedCommands();
        commands.set("latency-monitor-threshold", threshold);
        TreeMap<Long, Long> model = new TreeMap<>();
        for (Spike spike : spikes) {
            commands.clock.advance(Duration.ofMillis(spike.millisBefore()));
            long[] nanos = {5_000_000};
            commands.observability.latency().measure("e", () -> nanos[0], () -> nanos[0] += spike.millis() * 1_000_000);
            assertThat(nanos[0]).as("the work runs once").isEqualTo((5 + spike.millis()) * 1_000_000);
            if (threshold > 0 && spike.millis() >= threshold) {
                model.merge(commands.clock.instant().getEpochSecond(), spike.millis(), Math::max);
            }
        }
        assertThat(commands.items("latency history e")).isEqualTo(model.keySet().stream()
                .skip(Math.max(0, model.size() - 160)).map(second -> "[" + second + " " + model.get(second) + "]").toList());
        assertThat(commands.items("latency latest")).isEqualTo(model.isEmpty() ? List.of() : List.of(
                "[e %s %s %s]".formatted(model.lastKey(), model.lastEntry().getValue(), Collections.max(model.values()))));
        assertThat(commands.ask("latency reset")).isEqualTo(Reply.integer(model.isEmpty() ? 0 : 1));
        Statistics.label("overflow").collect(model.size() > 160).coverage(seen -> seen.check(true).count(n -> n > 5));
    }

    @Provide
    static Arbitrary<List<Spike>> spikes() {
        Arbitrary<Spike> spike = Combinators.combine(Arbitraries.of(0, 1000, 2500), Arbitraries.longs().between(0, 20))
                .as(Spike::new);
        return Arbitraries.oneOf(spike.list().ofMaxSize(6), spike.list().ofSize(350));
    }

    @Property(tries = 100)
    @Law("OBS-5")
    void eachEventIsKeptUntilItIsReset(@ForAll @Size(max = 30) List<@From("lines") String> lines) {
        ObservedCommands commands = new ObservedCommands();
        commands.set("latency-monitor-threshold", 1);
        Map<String, TreeMap<Long, Long>> model = new TreeMap<>();
        for (String line : lines) {
            List<String> words = List.of(line.toLowerCase(Locale.ROOT).split(" "));
            if (words.get(1).equals("reset")) {
                int before = model.size();
                model.keySet().removeIf(event -> words.size() == 2 || words.contains(event));
                assertThat(commands.ask(line)).as(line).isEqualTo(Reply.integer(before - model.size()));
                Statistics.label("some events stay").collect(before > model.size() && !model.isEmpty());
            } else {
                commands.clock.advance(Duration.ofSeconds(1));
                long millis = Long.parseLong(words.get(1));
                commands.observability.latency().add(words.getFirst(), millis * 1_000_000);
                model.computeIfAbsent(words.getFirst(), _ -> new TreeMap<>()).put(commands.clock.millis() / 1000, millis);
            }
            assertThat(commands.items("LATENCY LATEST")).isEqualTo(model.keySet().stream().map(event -> "[%s %s %s %s]"
                    .formatted(event, model.get(event).lastKey(), model.get(event).lastEntry().getValue(),
                            Collections.max(model.get(event).values()))).toList());
        }
        Statistics.label("some events stay").coverage(seen -> seen.check(true).count(n -> n > 5));
    }

    /// An event with its duration in ms, or a reset.
    @Provide
    static Arbitrary<String> lines() {
        return Arbitraries.of("a 1", "a 5", "b 2", "b 3", "ab 4", "latency reset", "LATENCY RESET A", "latency reset b c");
    }

    @Property(tries = 50)
    void aHistogramSelectsCommandsByNameOrContainer(@ForAll @Size(max = 3) Set<@From("names") String> names) {
        ObservedCommands commands = new ObservedCommands();
        List<String> called = List.of("config|get", "config|set", "get", "getex");
        called.forEach(name -> commands.distributions.put(name,
                new Distribution(name.length(), new TreeMap<>(Map.of(1L, 2L, 8L, (long) name.length())))));

        Reply.Map reply = (Reply.Map) commands.ask("latency HISTOGRAM " + String.join(" ", names));

        assertThat(reply.entries()).map(entry -> ReplyText.of(entry.key()) + ReplyText.of(entry.value()))
                .hasSameElementsAs(called.stream().filter(name -> names.isEmpty() || names.stream()
                        .anyMatch(asked -> asked.equalsIgnoreCase(name) || asked.equalsIgnoreCase(name.split("\\|", 2)[0])))
                        .map(name -> name + "{calls=%1$s histogram_usec={1=2 8=%1$s}}".formatted(name.length())).toList());
    }

    @Provide
    static Arbitrary<String> names() {
        return Arbitraries.of("GET", "getex", "Config", "config|get", "set");
    }
}
