package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.CrashPointDisk.Crash;
import readis.protocol.Bytes;

/// Atomic replacement, at every crash point and with every failing call.
class FileReplacementProperties {

    private static final Path FILE = LosingDisk.root().resolve("file");
    private static final Optional<Bytes> NEW = Optional.of(Bytes.of("new content"));

    @Property
    @Law("PER-43")
    void aCrashLeavesTheOldOrTheNewFile(@ForAll boolean existsBefore) {
        Optional<Bytes> old = Optional.of(Bytes.of("old")).filter(_ -> existsBefore);
        CrashPointDisk.forEveryFault(fault -> {
            LosingDisk machine = new LosingDisk();
            old.ifPresent(content -> machine.put(FILE, content.toArray()));
            CrashPointDisk disk = new CrashPointDisk(machine);
            disk.inject(fault);

            Optional<IOException> failure =
                    Background.failureOf(() -> FileReplacement.write(new ShortWritingDisk(disk), FILE, NEW.get()));

            assertThat(failure.isPresent() ? "failure" : "success").as("the result of replacing the file")
                    .isEqualTo(disk.failedCalls().isEmpty() ? "success" : "failure");
            disk.takeCrashes().forEach(crash -> assertThat(file(crash)).as("%s", crash).isIn(old, NEW));
            for (Crash crash : disk.crashesNow()) {
                List<Optional<Bytes>> allowed = switch (failure.orElse(null)) {
                    case null -> List.of(NEW);
                    case FileReplacement.UnsyncedException _ -> crash.isPowerLoss() ? List.of(old, NEW) : List.of(NEW);
                    default -> List.of(old);
                };
                assertThat(file(crash)).as("the replaced file after %s", crash).isIn(allowed);
            }
            return disk;
        });
    }

    private static Optional<Bytes> file(Crash crash) {
        return Optional.ofNullable(crash.files().get(FILE));
    }

    @Example
    @Law("PER-30")
    void aFailureLeavesNoTemporaryFile() {
        CrashPointDisk.forEveryFault(fault -> {
            LosingDisk machine = new LosingDisk();
            CrashPointDisk disk = new CrashPointDisk(machine);
            disk.inject(fault);

            Background.NONE.run(() -> FileReplacement.write(disk, FILE, NEW.get()),
                    failure -> failure.ifPresent(failed -> assertThat(failed).hasMessage(CrashPointDisk.REASON)));

            assertThat(disk.openFiles()).isZero();
            if (fault.count() <= 1) {
                assertThat(machine.contents().keySet()).isSubsetOf(List.of(FILE));
            }
            return disk;
        });
    }

    /// Another process may have taken the temporary name since the rename.
    @Example
    void successTakesSixCallsAndDeletesNothing() throws IOException {
        CrashPointDisk disk = new CrashPointDisk(new LosingDisk());
        FileReplacement.write(disk, FILE, NEW.get());
        assertThat(disk.calls()).containsExactly(
                "mktemp data", "create temp-1", "write temp-1", "fsync temp-1", "rename file", "fsync-directory data");
    }

    @Property
    void shortWritesAreContinuedUntilOneMakesNoProgress(@ForAll @IntRange(min = 1, max = 4) int perCall,
            @ForAll @IntRange(max = 6) int space) {
        ByteBuffer stored = ByteBuffer.allocate(space);
        Disk.Output output = new Disk.Output() {
            @Override
            public void write(ByteBuffer bytes) {
                for (int i = 0; i < perCall && bytes.hasRemaining() && stored.hasRemaining(); i++) {
                    stored.put(bytes.get());
                }
            }

            @Override
            public void sync() {
            }

            @Override
            public void truncate(long size) {
            }

            @Override
            public void close() {
            }
        };

        Optional<IOException> failure = Background.failureOf(() -> output.writeAll(ByteBuffer.allocate(5)));

        assertThat(stored.position()).isEqualTo(Math.min(space, 5));
        assertThat(failure.map(IOException::getMessage))
                .isEqualTo(Optional.of("No space left on device").filter(_ -> space < 5));
    }
}
