package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.Datasets;
import readis.persistence.LosingDisk;
import readis.persistence.Persistence;
import readis.persistence.QueuedBackground;
import readis.persistence.Scripts;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// Snapshots follow each other in the background, while tables grow and shrink, and databases are swapped or flushed.
class BackgroundSnapshotProperties {

    private static final String SLICE = "-- the snapshot takes a few steps --";
    private static final String DISK = "-- the disk catches up --";
    private static final String CANCEL = "-- the snapshot is cancelled --";
    private static final String SAVE = "-- another file is saved in the foreground --";
    private static final Path FILE = LosingDisk.root().resolve("dump.rdb");

    @Property(tries = 300)
    @Law("PER-40")
    void eachSnapshotShowsItsOwnStart(@ForAll("scripts") List<String> steps) throws IOException {
        Server server = new Server();
        for (String step : steps) {
            server.take(step);
        }
        while (server.snapshots.isRunning()) {
            server.take(SLICE);
            server.take(DISK);
        }
        Statistics.label("the data changes during a snapshot").collect(server.hasOverlapped)
                .coverage(seen -> seen.check(true).percentage(share -> share > 30));
    }

    /// `1..40` stands for one command for each of these keys.
    @Provide
    Arbitrary<List<String>> scripts() {
        Arbitrary<String> ranges = Arbitraries.of("1..3", "1..8", "4..12", "1..40", "1..70", "4..70", "7..70");
        Arbitrary<String> steps = Arbitraries.frequencyOf(
                Tuple.of(4, ranges.map(keys -> "INCR " + keys)),
                Tuple.of(3, ranges.map(keys -> "DEL " + keys)),
                Tuple.of(1, ranges.map(keys -> "GET " + keys)),
                Tuple.of(2, Arbitraries.of("SELECT 0", "SELECT 1", "SELECT 15")),
                Tuple.of(1, Arbitraries.of("SWAPDB 0 1", "SWAPDB 1 15", "FLUSHDB", "FLUSHALL", "MOVE 1 1")),
                Tuple.of(6, Arbitraries.just(SLICE)),
                Tuple.of(2, Arbitraries.just("BGSAVE")),
                Tuple.of(3, Arbitraries.of(DISK, CANCEL, SAVE)));
        return Scripts.shrinkable(steps.list().ofSize(50));
    }

    private static final class Server {
        private static final Pattern RANGE = Pattern.compile("(\\w+ )(\\d+)\\.\\.(\\d+)");
        private static final long STEP_NS = 150_000;

        private final Conversation client = new Conversation(Rooms.STORAGE);
        private final Persistence formats = Archive.room(client.keyspace(), client.clock(), List.of());
        private final LosingDisk disk = new LosingDisk();
        private final QueuedBackground background = new QueuedBackground();
        private long nanos;
        private final ForklessSnapshots snapshots =
                new ForklessSnapshots(client.keyspace(), disk, background, () -> nanos += STEP_NS);
        private boolean hasOverlapped;

        void take(String step) throws IOException {
            switch (step) {
                case "BGSAVE" -> beginUnlessRunning();
                case SLICE -> snapshots.slice();
                case DISK -> background.runAll();
                case CANCEL -> snapshots.cancel();
                case SAVE -> snapshots.writeNow(formats.snapshot(false), FILE.resolveSibling("other.rdb"));
                default -> send(step);
            }
        }

        private void send(String line) {
            Matcher range = RANGE.matcher(line);
            if (range.matches()) {
                IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(3)))
                        .forEach(key -> client.ask(range.group(1) + key));
            } else {
                client.ask(line);
            }
        }

        private void beginUnlessRunning() {
            if (snapshots.isRunning()) {
                return;
            }
            Map<String, String> atStart = Datasets.of(client);
            snapshots.begin(formats.snapshot(false), FILE, failure -> {
                assertThat(failure).as("the failure of BGSAVE").isEmpty();
                Conversation loaded = Archive.load(disk.contents().get(FILE), List.of());
                Datasets.assertEqual("in the snapshot", Datasets.of(loaded), atStart);
                hasOverlapped |= !atStart.equals(Datasets.of(client));
            });
        }
    }
}
