package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.persistence.aof.AofRun.Event.AOF_OFF;
import static readis.persistence.aof.AofRun.Event.AOF_ON;
import static readis.persistence.aof.AofRun.Event.BGREWRITEAOF;
import static readis.persistence.aof.AofRun.Event.FSYNC_ENDS;
import static readis.persistence.aof.AofRun.Event.INCR;
import static readis.persistence.aof.AofRun.Event.PING;
import static readis.persistence.aof.AofRun.Event.SECOND_PASSES;
import static readis.persistence.aof.AofRun.Event.SELECT;
import static readis.persistence.aof.AofRun.Event.SNAPSHOT_ENDS;
import static readis.persistence.aof.AofRun.Event.TRANSACTION;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.persistence.CrashPointDisk;
import readis.persistence.CrashPointDisk.Fault;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.persistence.aof.AofRun.Event;
import readis.protocol.Bytes;
import readis.storage.Conversation;

/// Every crash point and every failing call of a write, an fsync and a rewrite. [AofRun] says what must survive.
class CrashPointProperties {

    private static final List<Event> WRITES = List.of(INCR, SELECT, SECOND_PASSES, TRANSACTION, PING, FSYNC_ENDS, INCR,
            SECOND_PASSES, FSYNC_ENDS, INCR, AOF_OFF);
    private static final List<Event> REWRITES = List.of(SELECT, INCR, BGREWRITEAOF, INCR, FSYNC_ENDS, SNAPSHOT_ENDS,
            SECOND_PASSES, INCR, BGREWRITEAOF, SNAPSHOT_ENDS);

    @Example
    @Law("PER-20")
    void alwaysLosesNoAcknowledgedWrite() {
        forEveryFault("always", true, WRITES);
    }

    @Example
    @Law("PER-31")
    void anOffsetIsReportedOnlyAfterItsFsync() {
        forEveryFault("everysec", true, WRITES);
    }

    @Property
    @Law("PER-26")
    void aFailedWriteIsRetried(@ForAll("policies") String appendfsync) {
        forEveryFault(appendfsync, true, List.of(INCR, TRANSACTION, SECOND_PASSES, FSYNC_ENDS, INCR));
    }

    @Property
    @Law("PER-21")
    void aRewriteLosesNothing(@ForAll boolean isAlways) {
        forEveryFault(isAlways ? "always" : "everysec", true, REWRITES);
    }

    @Property
    @Law("PER-29")
    void turningTheAofOnLosesNothing(@ForAll boolean wasOnBefore) {
        forEveryFault("everysec", wasOnBefore,
                List.of(INCR, AOF_OFF, INCR, AOF_ON, INCR, SNAPSHOT_ENDS, INCR, SECOND_PASSES, SNAPSHOT_ENDS));
    }

    private static void forEveryFault(String appendfsync, boolean isOn, List<Event> events) {
        CrashPointDisk.forEveryFault(fault -> check(appendfsync, isOn, events, fault).disk);
    }

    private static AofRun check(String appendfsync, boolean isOn, List<Event> events, Fault fault) {
        AofRun run = new AofRun(appendfsync, isOn, fault).run(events).assertRecovers();
        if (!appendfsync.equals("no")) {
            run.assertAllIsDurable();
        }
        return run;
    }

    @Property(tries = 40)
    @Law("PER-21")
    void eventsMayComeInAnyOrder(@ForAll("policies") String appendfsync, @ForAll @Size(20) List<Event> events,
            @ForAll @IntRange(max = 25) int failingCall) {
        check(appendfsync, true, events, new Fault(failingCall, 1));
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
