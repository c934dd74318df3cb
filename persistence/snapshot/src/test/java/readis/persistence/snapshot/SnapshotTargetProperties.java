package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.LosingDisk;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.seed.Seed;

/// A snapshot that goes to a target other than a file, such as the replicas of a diskless sync.
class SnapshotTargetProperties {

    private static final int CHUNK = 256 * 1024;

    /// Accepts one chunk each time it is made ready.
    private static final class Target implements SnapshotTarget {

        final Sink received = new Sink();
        final List<String> events = new ArrayList<>();
        boolean isReady;

        @Override
        public void begin(Consumer<IOException> failed) {
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void write(Sink chunk) {
            assertThat(isReady).as("ready for a chunk").isTrue();
            assertThat(chunk.size()).isLessThanOrEqualTo(CHUNK);
            received.write(chunk.bytes());
            isReady = false;
        }

        @Override
        public void complete(Runnable done) {
            done.run();
        }

        @Override
        public void install() {
            events.add("install");
        }

        @Override
        public void close() {
            events.add("close");
        }
    }

    private final SaveHouse server = new SaveHouse(new LosingDisk());
    private final Target target = new Target();

    private void begin(SnapshotFormat format) {
        server.snapshots().begin(format, target,
                failure -> target.events.add(failure.map(Throwable::getMessage).orElse("done")));
    }

    @Example
    @Law("PER-41")
    void theScanStaysOneChunkAheadOfTheTarget() {
        for (int key = 0; key < 10; key++) {
            byte[] incompressible = new byte[100_000];
            Seed.random().nextBytes(incompressible);
            server.ask(Request.of(List.of(Bytes.of("SET"), Bytes.of(key), Bytes.owning(incompressible))));
        }
        begin(server.format());
        assertThat(server.ask("SAVE")).isEqualTo(Reply.error("ERR Background save already in progress"));
        List<String> progress = new ArrayList<>();
        for (int chunk = 0; chunk < 4; chunk++) {
            server.snapshots().slice();
            assertThat(server.snapshots().hasWork()).isFalse();
            progress.add(server.figure("current_fork_perc"));
            target.isReady = true;
            assertThat(server.snapshots().hasWork()).isTrue();
            server.snapshots().slice();
        }

        assertThat(progress).containsExactly("30.00", "60.00", "80.00", "100.00");
        assertThat(target.events).containsExactly("install", "close", "done");
        assertThat(Archive.load(target.received.bytes(), List.of()).ask("DBSIZE")).isEqualTo(Reply.integer(10));
    }

    @Example
    void releasingMemoryFailsTheSnapshot() {
        begin(server.format());
        server.snapshots().failForLackOfMemory();
        assertFailsForLackOfMemory();
    }

    @Example
    void runningOutOfMemoryInAWriteFailsOnlyTheSnapshot() {
        server.ask("SET a 1");
        begin(exhausted());
        assertThat(server.ask("INCR a")).isEqualTo(Reply.integer(2));
        assertFailsForLackOfMemory();
    }

    @Example
    void runningOutOfMemoryInASliceFailsTheSnapshot() {
        server.ask("SET a 1");
        begin(exhausted());
        assertFailsForLackOfMemory();
    }

    private static SnapshotFormat exhausted() {
        SnapshotFormat format = mock();
        when(format.entry(anyInt(), any(), any(), anyLong(), any())).thenThrow(new OutOfMemoryError());
        return format;
    }

    private void assertFailsForLackOfMemory() {
        target.isReady = true;
        server.snapshots().slice();
        assertThat(target.events).hasSize(2).startsWith("close").last().asString().startsWith("Out of memory");
        assertThat(server.snapshots().isRunning()).isFalse();
    }

    @Property
    void aDelayPerKeyPacesTheWork(@ForAll @IntRange(min = -1, max = 2) int microseconds, @ForAll @IntRange(max = 2) int keys,
            @ForAll @IntRange(max = 4) int elapsed) {
        long[] nanos = {70_000};
        TestPace pace = new TestPace("delay", () -> nanos[0]);
        pace.directive().set(String.valueOf(microseconds));
        pace.allows(0);
        pace.begin();
        assertThat(pace.allows(5)).isTrue();
        nanos[0] += elapsed * 1000L;
        assertThat(pace.allows(5 + keys)).isEqualTo(elapsed >= keys * microseconds);
        assertThat(pace.isSlow()).isEqualTo(microseconds > 0);
    }
}
