package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.persistence.Scripts;
import readis.persistence.ShortWritingDisk;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Saves that follow, overlap and cancel each other, on a disk that writes short and sometimes fails.
/// [SaveCrashProperties] tries every crash point and failing call of a single save.
class SaveSequenceProperties {

    private static final String WRITE = "INCR a   (and a second passes)";
    private static final String SLICE = "-- the snapshot is encoded --";
    private static final String DISK = "-- the disk catches up --";
    private static final String FAULT = "-- the third disk call from now will fail --";
    private static final String REPLACE = "-- a foreground save replaces any BGSAVE, as after FLUSHALL --";
    private static final String CANCEL = "-- BGSAVE is cancelled --";

    /// A save is reported by the reply to SAVE, by `rdb_changes_since_last_save`, and by LASTSAVE.
    @Property(tries = 100)
    @Law("PER-43")
    void aPowerLossKeepsWhatWasReportedAsSaved(@ForAll("scripts") List<String> steps) {
        LosingDisk machine = new LosingDisk();
        BreakingDisk disk = new BreakingDisk(machine, -1);
        SaveHouse server = new SaveHouse(new ShortWritingDisk(disk));
        Map<Bytes, Long> counters = new HashMap<>(Map.of(Bytes.EMPTY, -1L));
        long written = 0;
        long writtenAtBgsave = 0;
        long reported = -1;
        for (String step : steps) {
            Reply lastSave = server.ask("LASTSAVE");
            long savedChanges = written - server.saves().changes();
            Reply reply = take(step, server, disk);
            written += step.equals(WRITE) ? 1 : 0;
            if (reply.equals(Reply.simple("Background saving started"))) {
                writtenAtBgsave = written;
            }
            if (reply.equals(Reply.OK) || !server.ask("LASTSAVE").equals(lastSave)) {
                reported = Math.max(reported, step.equals(DISK) ? writtenAtBgsave : written);
            }
            if (written - server.saves().changes() != savedChanges) {
                reported = Math.max(reported, written - server.saves().changes());
            }
            Bytes file = machine.crash(_ -> 0).contents().getOrDefault(server.saves().file(), Bytes.EMPTY);
            assertThat(counters.computeIfAbsent(file, SaveSequenceProperties::counter))
                    .as("the key a after a power loss (-1 without dump.rdb), compared with its value in the reported save")
                    .isGreaterThanOrEqualTo(reported);
        }
        Statistics.label("a failure and a success").collect(disk.hasBroken() && reported > 0)
                .coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    private static Reply take(String step, SaveHouse server, BreakingDisk disk) {
        switch (step) {
            case WRITE -> {
                server.ask("INCR a");
                server.pass(1);
            }
            case SLICE -> server.snapshots().slice();
            case DISK -> server.work();
            case FAULT -> disk.breakAfter(2);
            case REPLACE -> server.saves().flushed();
            case CANCEL -> server.saves().cancel();
            default -> {
                return server.ask(step);
            }
        }
        return Reply.NONE;
    }

    private static long counter(Bytes file) {
        return Archive.load(file, List.of()).holds("a").map(held -> Long.parseLong(held.value().toString())).orElse(0L);
    }

    @Provide
    Arbitrary<List<String>> scripts() {
        return Scripts.shrinkable(Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.of(WRITE, "BGSAVE", SLICE, DISK)),
                Tuple.of(1, Arbitraries.of("SAVE", FAULT, REPLACE, CANCEL))).list().ofSize(35));
    }
}
