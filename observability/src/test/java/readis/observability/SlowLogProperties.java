package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.command.Session;

/// Law OBS-1: the slow log against a list of the commands that reached the threshold.
class SlowLogProperties {

    enum Origin { CLIENT, SCRIPT, BLOCKED_CLIENT, OBSERVER }

    record Call(Origin origin, String line, long micros) {
    }

    /// Hot-key tracking lowers the threshold that all observers share, which must not affect the slow log.
    @Property(tries = 300)
    @Law("OBS-1")
    void slowCommandsAreKept(@ForAll @IntRange(min = -1, max = 4) int threshold, @ForAll @IntRange(max = 4) int length,
            @ForAll("calls") List<Call> calls, @ForAll boolean hotKeys) {
        ObservedCommands commands = new ObservedCommands();
        commands.set("slowlog-log-slower-than", threshold);
        commands.set("slowlog-max-len", length);
        commands.set("hotkeys-tracking", hotKeys ? "yes" : "no");
        List<String> slow = new ArrayList<>();
        for (Call call : calls) {
            commands.observe(session(call.origin()), call.line(), call.micros(), false);
            boolean counts = (call.origin() == Origin.CLIENT || call.origin() == Origin.SCRIPT)
                    && !call.line().equals("exec");
            if (counts && threshold >= 0 && call.micros() >= threshold) {
                slow.addFirst("[%s 1700000000 %s [%s] %s]".formatted(slow.size(), call.micros(), call.line(),
                        call.origin() == Origin.SCRIPT ? " " : "127.0.0.1:5000 me"));
            }
        }
        assertThat(commands.items("slowlog get -1")).isEqualTo(slow.stream().limit(length).toList());
        assertThat(commands.items("slowlog get 2")).isEqualTo(slow.stream().limit(length).limit(2).toList());
        assertThat(commands.ask("slowlog len")).isEqualTo(Reply.integer(Math.min(length, slow.size())));
        assertThat(commands.ask("slowlog reset")).isEqualTo(Reply.OK);
        assertThat(commands.items("slowlog get")).isEmpty();
        Statistics.label("overflow").collect(slow.size() > length)
                .coverage(seen -> seen.check(true).percentage(share -> share > 5));
    }

    private static Session session(Origin origin) {
        Session session = new Session(origin == Origin.OBSERVER ? ObservedCommands.OBSERVER_ID : 1, true);
        if (origin == Origin.BLOCKED_CLIENT) {
            session.block();
        }
        return origin == Origin.SCRIPT ? session.forScript() : session;
    }

    @Example
    @Law("OBS-1")
    void anEntryHasAtMost32ArgumentsOf128Bytes() {
        String longest = "k".repeat(128);
        assertThat(logged("get " + longest)).contains("[get " + longest + "]");
        assertThat(logged("get " + longest + "k")).contains("[get " + longest + "... (1 more bytes)]");
        assertThat(logged("mget" + " k".repeat(31))).contains("[mget" + " k".repeat(31) + "]");
        assertThat(logged("mget" + " k".repeat(32))).contains("[mget" + " k".repeat(30) + " ... (2 more arguments)]");
    }

    private static String logged(String line) {
        ObservedCommands commands = new ObservedCommands();
        commands.observe(line, 9_999);
        assertThat(commands.items("slowlog get")).isEmpty();
        commands.observe(line, 10_000);
        return commands.items("slowlog get").getFirst();
    }

    @Example
    void idsContinueAfterAResetAndALoweredLengthAppliesWithTheNextEntry() {
        ObservedCommands commands = new ObservedCommands();
        commands.observe("get a", 10_000);
        commands.ask("slowlog reset");
        List.of("get b", "get c").forEach(line -> commands.observe(line, 10_000));
        commands.set("slowlog-max-len", 1);
        commands.observe("get d", 10_000);
        assertThat(commands.items("slowlog get")).containsExactly("[3 1700000000 10000 [get d] 127.0.0.1:5000 me]");
    }

    @Example
    void anInvalidCountIsRejected() {
        assertThatThrownBy(() -> new ObservedCommands().ask("slowlog get -2")).hasMessageContaining("or equal to -1");
        assertThatThrownBy(() -> new ObservedCommands().ask("slowlog get 1 2")).hasMessageContaining("wrong number");
    }

    @Provide
    static Arbitrary<List<Call>> calls() {
        return Combinators.combine(Arbitraries.of(Origin.class), Arbitraries.of("get a", "get b", "exec"),
                Arbitraries.longs().between(0, 6)).as(Call::new).withoutEdgeCases().list().ofMaxSize(20);
    }
}
