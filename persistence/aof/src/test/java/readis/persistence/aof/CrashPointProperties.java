package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.persistence.aof.AofEvent.AOF_OFF;
import static readis.persistence.aof.AofEvent.AOF_ON;
import static readis.persistence.aof.AofEvent.BGREWRITEAOF;
import static readis.persistence.aof.AofEvent.FSYNC_ENDS;
import static readis.persistence.aof.AofEvent.INCR;
import static readis.persistence.aof.AofEvent.PING;
import static readis.persistence.aof.AofEvent.SECOND_PASSES;
import static readis.persistence.aof.AofEvent.SELECT;
import static readis.persistence.aof.AofEvent.SNAPSHOT_ENDS;
import static readis.persistence.aof.AofEvent.TRANSACTION;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.CrashPointDisk;
import readis.persistence.CrashPointDisk.Fault;
import readis.persistence.LosingDisk;
import readis.persistence.Scripts;
import readis.persistence.UnrecoverableException;
import readis.persistence.aof.AofRun.Start;
import readis.protocol.Bytes;
import readis.storage.Conversation;

/// Every crash point and every failing call of a write, an fsync and a rewrite. [AofRun] says what must survive.
class CrashPointProperties {

    private static final List<AofEvent> WRITES = List.of(INCR, SELECT, SECOND_PASSES, TRANSACTION, PING, FSYNC_ENDS, INCR,
            SECOND_PASSES, FSYNC_ENDS, INCR, AOF_OFF);
    private static final List<AofEvent> RETRIES = List.of(INCR, TRANSACTION, SECOND_PASSES, FSYNC_ENDS, INCR);
    private static final List<AofEvent> REWRITES = List.of(SELECT, INCR, BGREWRITEAOF, INCR, FSYNC_ENDS, SNAPSHOT_ENDS,
            SECOND_PASSES, INCR, BGREWRITEAOF, SNAPSHOT_ENDS);
    private static final List<AofEvent> SWITCHES =
            List.of(INCR, AOF_OFF, INCR, AOF_ON, INCR, SNAPSHOT_ENDS, INCR, SECOND_PASSES, SNAPSHOT_ENDS);

    /// Writes, rewrites and switches of the AOF, with each disk call failing in turn.
    @Property
    @Law("PER-20")
    void alwaysLosesNoAcknowledgedWrite(@ForAll("scenarios") List<AofEvent> events) {
        forEveryFault("always", events.equals(WRITES) ? Start.FROM_AN_EXISTING_AOF : Start.WITH_A_NEW_AOF, events);
    }

    @Provide
    Arbitrary<List<AofEvent>> scenarios() {
        return Arbitraries.of(List.of(WRITES, REWRITES, SWITCHES));
    }

    /// Adds every start, BGSAVE, and a change of the policy while a background fsync runs. No disk call fails.
    @Property(tries = 60)
    @Law("PER-20")
    void alwaysHoldsInAnyOrderOfEvents(@ForAll Start start, @ForAll("eventsWithPolicies") List<AofEvent> events) {
        new AofRun("always", start, Fault.NONE).run(events);
    }

    @Provide
    Arbitrary<List<AofEvent>> eventsWithPolicies() {
        Arbitrary<List<AofEvent>> phases = Arbitraries.frequencyOf(
                Tuple.of(12, Arbitraries.of(EnumSet.range(INCR, AofEvent.BGSAVE)).map(List::of)),
                Tuple.of(2, Arbitraries.just(List.of(AOF_ON, INCR, SNAPSHOT_ENDS))),
                Tuple.of(1, Arbitraries.just(
                        List.of(AofEvent.EVERYSEC, INCR, SECOND_PASSES, INCR, AofEvent.ALWAYS, INCR))));
        return Scripts.shrinkable(phases.list().ofSize(12).map(all -> all.stream().flatMap(List::stream).toList()));
    }

    /// Beyond 1 MB the buffer is written in chunks.
    @Property
    @Law("PER-20")
    void alwaysSyncsAllChunksOfALargeWrite(@ForAll("largeWrites") List<AofEvent> events) {
        new AofRun("always", Start.WITH_A_NEW_AOF, Fault.NONE).run(events);
    }

    @Provide
    Arbitrary<List<AofEvent>> largeWrites() {
        return Arbitraries.just(List.of(INCR, AofEvent.LARGE_WRITE, INCR));
    }

    @Example
    @Law("PER-31")
    void anOffsetIsReportedOnlyAfterItsFsync() {
        assertReportedAfterEveryFault(Start.WITH_A_NEW_AOF, WRITES);
        assertReportedAfterEveryFault(Start.WITH_A_NEW_AOF, RETRIES);
        assertReportedAfterEveryFault(Start.WITH_A_NEW_AOF, REWRITES);
        assertReportedAfterEveryFault(Start.WITH_A_NEW_AOF, SWITCHES);
        assertReportedAfterEveryFault(Start.WITHOUT_AOF, SWITCHES);
    }

    private static void assertReportedAfterEveryFault(Start start, List<AofEvent> events) {
        CrashPointDisk.forEveryFault(fault -> {
            AofRun run = check("everysec", start, events, fault);
            run.assertAllIsDurable();
            return run.disk;
        });
    }

    @Property(tries = 15)
    @Law("PER-31")
    void everysecEventuallyReportsEveryWrite(@ForAll("events") List<AofEvent> events,
            @ForAll @IntRange(max = 25) int failingCall) {
        check("everysec", Start.WITH_A_NEW_AOF, events, new Fault(failingCall, 1)).assertAllIsDurable();
    }

    @Property
    @Law("PER-26")
    void aFailedWriteIsRetried(@ForAll("policies") String appendfsync, @ForAll boolean isAfterRestart) {
        forEveryFault(appendfsync, isAfterRestart ? Start.FROM_AN_EXISTING_AOF : Start.WITH_A_NEW_AOF, RETRIES);
    }

    /// [#alwaysLosesNoAcknowledgedWrite] runs the same rewrites under `always`.
    @Property
    @Law("PER-21")
    void aRewriteLosesNothing(@ForAll("rewrites") List<AofEvent> events) {
        forEveryFault("everysec", Start.WITH_A_NEW_AOF, events);
    }

    @Provide
    Arbitrary<List<AofEvent>> rewrites() {
        return Arbitraries.just(REWRITES);
    }

    @Property
    @Law("PER-29")
    void turningTheAofOnLosesNothing(@ForAll boolean wasOnBefore) {
        forEveryFault("everysec", wasOnBefore ? Start.WITH_A_NEW_AOF : Start.WITHOUT_AOF, SWITCHES);
    }

    private static void forEveryFault(String appendfsync, Start start, List<AofEvent> events) {
        CrashPointDisk.forEveryFault(fault -> check(appendfsync, start, events, fault).disk);
    }

    private static AofRun check(String appendfsync, Start start, List<AofEvent> events, Fault fault) {
        AofRun run = new AofRun(appendfsync, start, fault).run(events).assertRecovers();
        if (appendfsync.equals("always")) {
            run.assertAllIsDurable();
        }
        return run;
    }

    @Property(tries = 40)
    @Law("PER-21")
    void eventsMayComeInAnyOrder(@ForAll("policies") String appendfsync, @ForAll("events") List<AofEvent> events,
            @ForAll @IntRange(max = 25) int failingCall) {
        check(appendfsync, Start.WITH_A_NEW_AOF, events, new Fault(failingCall, 1));
    }

    @Provide
    Arbitrary<List<AofEvent>> events() {
        return Scripts.shrinkable(Arbitraries.of(EnumSet.range(INCR, AofEvent.BGSAVE)).list().ofSize(20));
    }

    @Property
    @Law("PER-21")
    void theFirstStartMayCrashOrFailAnywhere(@ForAll boolean hasSingleFileAof) {
        CrashPointDisk.forEveryFault(fault -> {
            LosingDisk machine = new LosingDisk();
            if (hasSingleFileAof) {
                machine.put(LosingDisk.root().resolve("appendonly.aof"),
                        Bytes.of("*2\r\n$4\r\nINCR\r\n$1\r\na\r\n").toArray());
            }
            Map<String, Conversation.Held> expected = LogHouse.on(machine.kill()).contents();
            CrashPointDisk disk = new CrashPointDisk(machine);
            disk.inject(fault);
            try {
                LogHouse.on(disk);
            } catch (UnrecoverableException refused) {
                assertThat(refused).hasMessageContaining(CrashPointDisk.REASON);
            }
            List<CrashPointDisk.Crash> crashes = fault.equals(Fault.NONE) ? disk.takeCrashes() : disk.crashesNow();
            crashes.forEach(crash -> assertThat(LogHouse.on(crash.disk()).contents()).as("%s", crash).isEqualTo(expected));
            return disk;
        });
    }

    @Provide
    Arbitrary<String> policies() {
        return Arbitraries.of("always", "everysec", "no");
    }
}
