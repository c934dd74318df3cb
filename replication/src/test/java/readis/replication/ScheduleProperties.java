package readis.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// The central laws under every [Operation]: faults of links, disks and memory, backups, restarts and changes of role.
///
/// The enumerated [schedules][Schedule] try each operation at each critical moment, and the random ones combine them.
@StatisticsReport(onFailureOnly = true)
class ScheduleProperties {

    private static final int TRIES = 300;

    /// A new or restarted master has a new ID, so the law applies again once the replica has adopted that ID.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-1")
    void aSyncedReplicaHasAPrefix(@ForAll("enumerated") Schedule schedule) {
        ScheduleRun run = new ScheduleRun(schedule);
        run.afterEachEvent(() -> run.forEachReplica((replica, master) -> {
            if (replica.hasIdOf(master)) {
                Histories.assertPrefix(replica, master);
            }
        }));
        run.whenSettled((replica, master) -> {
            Histories.assertPrefix(replica, master);
            if (replica.node().hasMasterLink() && replica.writes().equals(master.writes())) {
                Histories.assertSameOffset(replica, master);
            }
        });
        run.play();
    }

    @Property(tries = TRIES)
    @Law("REP-1")
    void aSyncedReplicaHasAPrefixInRandomSchedules(@ForAll("random") Schedule schedule) {
        aSyncedReplicaHasAPrefix(schedule);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void replicasConverge(@ForAll("enumerated") Schedule schedule) {
        ScheduleRun run = new ScheduleRun(schedule);
        run.whenSettled(Histories::assertConverged);
        run.play();
        Coverage.require("a second full sync", run.servers().stream().anyMatch(server -> server.fullSyncs() > 1), 10);
        Coverage.require("partial resync", run.servers().stream().anyMatch(SimulatedServer::hasResumed), 30);
    }

    @Property(tries = TRIES)
    @Law("REP-2")
    void replicasConvergeInRandomSchedules(@ForAll("random") Schedule schedule) {
        replicasConverge(schedule);
        for (Operation operation : Operation.values()) {
            boolean occurs = schedule.steps().stream().anyMatch(step -> step.operation() == operation);
            Coverage.require(operation.name(), occurs, 0.5);
        }
    }

    /// [ResumeProperties] checks the other direction: that a replica with a prefix does resume.
    @Property(tries = TRIES)
    @Law("REP-3")
    void onlyAReplicaWithAPrefixResumes(@ForAll("random") Schedule schedule) {
        ScheduleRun run = new ScheduleRun(schedule);
        run.afterEachEvent(() -> run.forEachReplica((replica, master) -> {
            if (replica.hasResumed() && replica.hasIdOf(master)) {
                Histories.assertPrefix(replica, master);
            }
        }));
        run.play();
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-5")
    void aResyncDeliversEachWriteOnce(@ForAll("enumerated") Schedule schedule) {
        ScheduleRun run = new ScheduleRun(schedule);
        run.afterEachEvent(() -> run.forEachReplica((replica, master) -> {
            if (replica.isCaughtUpWith(master)) {
                Histories.assertEqual(replica, master);
            }
        }));
        run.whenSettled(Histories::assertConverged);
        run.play();
    }

    @Property(tries = TRIES)
    @Law("REP-5")
    void aResyncDeliversEachWriteOnceInRandomSchedules(@ForAll("random") Schedule schedule) {
        aResyncDeliversEachWriteOnce(schedule);
    }

    /// The new master keeps what it had, and the old master ends up with exactly the new master's data.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-6")
    void thePromotedReplicasWritesSurvive(@ForAll("enumeratedPromotions") Schedule schedule) {
        ScheduleRun run = new ScheduleRun(schedule);
        Map<SimulatedServer, List<String>> earlier = new HashMap<>();
        run.afterEachEvent(() -> run.servers().forEach(server -> {
            if (server.node().isMaster()) {
                Histories.assertKept(server, earlier.getOrDefault(server, List.of()));
            }
            earlier.put(server, new ArrayList<>(server.writes()));
        }));
        run.whenSettled(Histories::assertConverged);
        run.play();
    }

    @Property(tries = TRIES)
    @Law("REP-6")
    void thePromotedReplicasWritesSurviveInRandomSchedules(@ForAll("randomPromotions") Schedule schedule) {
        thePromotedReplicasWritesSurvive(schedule);
    }

    @Provide
    Arbitrary<Schedule> enumerated() {
        return Schedule.enumerated();
    }

    @Provide
    Arbitrary<Schedule> random() {
        return Schedule.random();
    }

    @Provide
    Arbitrary<Schedule> enumeratedPromotions() {
        return Schedule.enumerated().filter(Schedule::hasPromotion);
    }

    @Provide
    Arbitrary<Schedule> randomPromotions() {
        return Schedule.withPromotions().filter(Schedule::hasPromotion);
    }
}
