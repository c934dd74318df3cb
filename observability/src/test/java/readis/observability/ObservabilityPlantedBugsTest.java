package readis.observability;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

/// Each law's property must catch these edits to the real source within its normal number of tries.
@Tag("ci")
class ObservabilityPlantedBugsTest {

    @Test
    @Rejects("OBS-1")
    void theThresholdIsExclusive() {
        PlantedBug.in(Observability.class).replace("nanos >= slowLog.threshold()", "nanos > slowLog.threshold()")
                .assertCaughtBy(SlowLogProperties.class, "slowCommandsAreKept");
    }

    @Test
    @Rejects("OBS-1")
    void theNewestEntryIsDropped() {
        PlantedBug.in(SlowLog.class).replace("entries.removeLast()", "entries.removeFirst()")
                .assertCaughtBy(SlowLogProperties.class, "slowCommandsAreKept");
    }

    @Test
    @Rejects("OBS-2")
    void aRetryIsShownAgain() {
        PlantedBug.in(Observability.class).replace("&& !isRetry", "")
                .assertCaughtBy(MonitorProperties.class, "eachCommandIsShownOnce");
    }

    @Test
    @Rejects("OBS-2")
    void administrativeCommandsAreShown() {
        PlantedBug.in(CommandMonitor.class).replace("&& !command.has(ADMIN)", "")
                .assertCaughtBy(MonitorProperties.class, "eachCommandIsShownOnce");
    }

    @Test
    @Rejects("OBS-3")
    void aNewKeyInheritsACount() {
        PlantedBug.in(HotKeySketch.class).replace("requests - price", "requests + price")
                .assertCaughtBy(HotKeySketchProperties.class, "theErrorIsBounded");
    }

    @Test
    @Rejects("OBS-4")
    void theSlowLogKeepsPasswords() {
        PlantedBug.in(SlowLog.class).replace("Redaction.of(command, request)", "request.words()")
                .assertCaughtBy(RedactionProperties.class, "exactlyTheCredentialsAreHidden");
    }

    @Test
    @Rejects("OBS-4")
    void aClientNameIsTakenForAnOption() {
        PlantedBug.in(Redaction.class).replace("end + 1 : end", "end : end")
                .assertCaughtBy(RedactionProperties.class, "exactlyTheCredentialsAreHidden");
    }

    @Test
    @Rejects("OBS-5")
    void theLastEventOfASecondWins() {
        PlantedBug.in(LatencySeries.class).replace("Math.max(latest().millis(), millis)", "millis")
                .assertCaughtBy(LatencyProperties.class, "theLongestEventOfEachSecondIsKept");
    }

    @Test
    @Rejects("OBS-6")
    void oneReadableKeyRevealsAWholeEffect() {
        PlantedBug.in(TraceFilter.class).replace("allMatch", "anyMatch")
                .assertCaughtBy(RequestTraceProperties.class, "aTraceNamesExactlyTheReadableKeysThatWereUsed");
    }
}
