package readis.server.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.build.NotOnWindows;
import readis.laws.Law;
import readis.sentinel.SentinelAction.RunScript;
import readis.sentinel.SentinelEvent;

/// Several scripts at once, each a real process.
@NotOnWindows("the scripts need /bin/sh")
class SentinelScriptsProperties {

    private static final int SIGKILL = 9;

    enum Fate { SUCCEEDS, FAILS, EXITS_WITH_128, IS_KILLED, CANNOT_START }

    @Provide
    Arbitrary<List<Fate>> fates() {
        return Arbitraries.shuffle(Fate.values());
    }

    @Property(tries = 5)
    @Law("SRV-78")
    void theEndOfEachRunIsReportedOnce(@ForAll("fates") List<Fate> fates) {
        List<SentinelEvent> events = new ArrayList<>();
        SentinelScripts scripts = new SentinelScripts(events::add);
        List<SentinelEvent> ends = new ArrayList<>();
        for (int job = 0; job < fates.size(); job++) {
            Fate fate = fates.get(job);
            scripts.run(new RunScript(job, command(fate)), Path.of("").toAbsolutePath());

            SentinelEvent.ScriptStarted start = (SentinelEvent.ScriptStarted) events.removeLast();
            assertThat(start.job()).as("the job that has started").isEqualTo(job);
            assertThat(start.process().isPresent()).as("whether it has a process").isEqualTo(fate != Fate.CANNOT_START);
            end(job, fate).ifPresent(ends::add);
        }
        scripts.kill(fates.indexOf(Fate.IS_KILLED));

        await(Duration.ofSeconds(20), () -> "all scripts have ended: " + events, () -> {
            scripts.collect();
            return events.size() >= ends.size();
        });
        scripts.collect();

        assertThat(events).containsExactlyInAnyOrderElementsOf(ends);
    }

    /// The first one reads its input, which must be closed.
    private static List<String> command(Fate fate) {
        return switch (fate) {
            case SUCCEEDS -> List.of("/bin/sh", "-c", "read line; exit 0");
            case FAILS -> List.of("/bin/sh", "-c", "exit 2");
            case EXITS_WITH_128 -> List.of("/bin/sh", "-c", "exit 128");
            case IS_KILLED -> List.of("/bin/sh", "-c", "exec sleep 30");
            case CANNOT_START -> List.of("missing.sh");
        };
    }

    private static Optional<SentinelEvent> end(int job, Fate fate) {
        return switch (fate) {
            case SUCCEEDS -> Optional.of(new SentinelEvent.ScriptEnded(job, 0, 0));
            case FAILS -> Optional.of(new SentinelEvent.ScriptEnded(job, 2, 0));
            case EXITS_WITH_128 -> Optional.of(new SentinelEvent.ScriptEnded(job, 128, 0));
            case IS_KILLED -> Optional.of(new SentinelEvent.ScriptEnded(job, 0, SIGKILL));
            case CANNOT_START -> Optional.empty();
        };
    }
}
