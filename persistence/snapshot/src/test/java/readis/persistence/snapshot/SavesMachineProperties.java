package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.storage.HandClock;

/// SAVE, BGSAVE and save points against a model of Redis's `serverCron` and `backgroundSaveDoneHandler`.
class SavesMachineProperties {

    enum Event {
        WRITE, SAVE, BGSAVE, BGSAVE_SCHEDULE, TICK, THREE_SECONDS, SNAPSHOT_ENDS, REWRITE_BEGINS, FLUSHALL, DISK_TOGGLES,
        ONE_SECOND_AND_TICK, NEXT_SAVE_POINTS, STOP_WRITES_TOGGLES
    }

    private static final String IN_PROGRESS = "ERR Background save already in progress";
    private static final List<String> SAVE_POINTS = List.of("6 2", "4 1 1 2", "");

    /// Times are seconds since the server's start.
    private static final class Model {

        long now;
        long dirty;
        long dirtyAtFork;
        long lastSave;
        long lastTry;
        long saves;
        boolean isSaving;
        boolean isRewriting;
        boolean isScheduled;
        boolean isDiskFull;
        boolean hasFailed;
        boolean stopsWrites = true;
        String savePoints = SAVE_POINTS.getFirst();

        String save() {
            if (isSaving) {
                return IN_PROGRESS;
            }
            saves++;
            return saveNow() ? "OK" : "ERR";
        }

        boolean saveNow() {
            if (!isDiskFull) {
                saved(dirty);
            }
            return !isDiskFull;
        }

        void saved(long changes) {
            dirty -= changes;
            lastSave = now;
            hasFailed = false;
        }

        String bgsave(boolean maySchedule) {
            if (isSaving) {
                return IN_PROGRESS;
            }
            if (isRewriting) {
                isScheduled |= maySchedule;
                return maySchedule ? "Background saving scheduled" : "ERR Another child process is active";
            }
            saves++;
            isSaving = true;
            isScheduled = false;
            lastTry = now;
            dirtyAtFork = dirty;
            return "Background saving started";
        }

        void tick() {
            boolean isDue = isScheduled;
            String[] numbers = savePoints.split(" ", -1);
            for (int i = 0; i + 1 < numbers.length; i += 2) {
                isDue |= now - lastSave > Long.parseLong(numbers[i]) && dirty >= Long.parseLong(numbers[i + 1]);
            }
            if (isDue && !isRewriting && (!hasFailed || now - lastTry > 5)) {
                bgsave(false);
            }
        }

        void snapshotEnds() {
            if (isSaving && isDiskFull) {
                hasFailed = true;
            } else if (isSaving) {
                saved(dirtyAtFork);
            }
            isSaving = false;
            isRewriting = false;
        }
    }

    @Property(tries = 150)
    @Law("PER-44")
    void repliesAndInfoMatchTheModel(@ForAll @Size(80) List<Event> events) {
        BreakingDisk disk = new BreakingDisk(new LosingDisk(), -1);
        SaveHouse server = new SaveHouse(disk);
        Model model = new Model();
        server.set("save", model.savePoints);
        for (Event event : events) {
            happen(event, server, model);
            disk.breakDown(model.isDiskFull);
            assertThat(Stream.of("rdb_changes_since_last_save", "rdb_last_save_time", "rdb_saves", "rdb_bgsave_in_progress",
                    "rdb_last_bgsave_status").map(server::figure).collect(Collectors.joining(" ")))
                    .as("unsaved changes, last save, saves, in progress and status after %s", event)
                    .isEqualTo("%s %s %s %s %s", model.dirty, HandClock.BEGINNING / 1000 + model.lastSave, model.saves,
                            model.isSaving ? 1 : 0, model.hasFailed ? "err" : "ok");
            assertThat(server.ask("LASTSAVE")).as("the reply to LASTSAVE after %s", event)
                    .isEqualTo(Reply.integer(HandClock.BEGINNING / 1000 + model.lastSave));
            assertThat(server.saves().failsWriters()).as("writes are refused")
                    .isEqualTo(model.hasFailed && model.stopsWrites && !model.savePoints.isEmpty());
        }
    }

    private static void happen(Event event, SaveHouse server, Model model) {
        switch (event) {
            case WRITE -> {
                server.ask("INCR a");
                model.dirty++;
            }
            case SAVE -> assertThat(text(server.ask("SAVE"))).isEqualTo(model.save());
            case BGSAVE -> assertThat(text(server.ask("BGSAVE"))).startsWith(model.bgsave(false));
            case BGSAVE_SCHEDULE -> assertThat(text(server.ask("BGSAVE schedule"))).isEqualTo(model.bgsave(true));
            case TICK -> {
                server.tick();
                model.tick();
            }
            case THREE_SECONDS -> {
                server.pass(3);
                model.now += 3;
            }
            case SNAPSHOT_ENDS -> {
                server.finish();
                model.snapshotEnds();
            }
            case REWRITE_BEGINS -> {
                if (!model.isSaving && !model.isRewriting) {
                    server.snapshots().begin(server.format(), LosingDisk.root().resolve("base.rdb"), _ -> { });
                    model.isRewriting = true;
                }
            }
            case FLUSHALL -> {
                server.saves().flushed();
                model.isSaving = false;
                if (!model.savePoints.isEmpty()) {
                    model.saveNow();
                }
            }
            case DISK_TOGGLES -> model.isDiskFull = !model.isDiskFull;
            case ONE_SECOND_AND_TICK -> {
                server.pass(1);
                model.now++;
                happen(Event.TICK, server, model);
            }
            case NEXT_SAVE_POINTS -> {
                model.savePoints = SAVE_POINTS.get((SAVE_POINTS.indexOf(model.savePoints) + 1) % SAVE_POINTS.size());
                server.set("save", model.savePoints);
            }
            case STOP_WRITES_TOGGLES -> {
                model.stopsWrites = !model.stopsWrites;
                server.set("stop-writes-on-bgsave-error", model.stopsWrites ? "yes" : "no");
            }
        }
    }

    private static String text(Reply reply) {
        return reply instanceof Reply.Error error ? error.text().toString() : ((Reply.Simple) reply).text().toString();
    }
}
