package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import readis.protocol.Bytes;

/// An in-memory disk for exhaustive tests. It fails the calls that a test selects, and after every call it records what each
/// kind of crash would leave. One run of a scenario therefore yields all of its crash points.
public final class CrashPointDisk extends CarelessDisk {

    /// The message of every injected failure.
    public static final String REASON = "No space left on device";

    /// The files after a crash.
    ///
    /// @param point the call after which it happened
    /// @param isPowerLoss false if only the process was killed, which loses nothing that was written
    public record Crash(String point, boolean isPowerLoss, Map<Path, Bytes> files) {

        /// A disk with these files, to restart from.
        public LosingDisk disk() {
            LosingDisk disk = new LosingDisk();
            files.forEach((name, content) -> disk.put(name, content.toArray()));
            return disk;
        }

        @Override
        public String toString() {
            return (isPowerLoss ? "power loss" : "kill -9") + " after " + point + ", leaving "
                    + files.keySet().stream().map(Path::getFileName).toList();
        }
    }

    /// Which calls fail, counted from 0.
    public record Fault(int first, int count) {

        public static final Fault NONE = new Fault(0, 0);

        boolean hits(int call) {
            return call >= first && call - first < count;
        }

        @Override
        public String toString() {
            return (count == Integer.MAX_VALUE ? "all" : count) + " of the disk calls failing, from call " + first + " on";
        }
    }

    /// How much of a file's unsynced tail survives a power loss: none or half. If all does, it is like kill -9.
    private static final List<IntUnaryOperator> TEARS = List.of(_ -> 0, unsynced -> unsynced / 2);

    private final LosingDisk machine;
    private final List<String> calls = new ArrayList<>();
    private final List<String> failedCalls = new ArrayList<>();
    private final List<Crash> crashes = new ArrayList<>();
    private Fault fault = Fault.NONE;
    private int healedAt = Integer.MAX_VALUE;
    private int openFiles;
    private List<Crash> possibleNow = List.of();

    public CrashPointDisk(LosingDisk machine) {
        super(machine);
        this.machine = machine;
    }

    /// Runs `scenario` without a fault, and then with each of its calls failing: alone, with the next one, and with all
    /// later ones. The scenario must [inject][#inject] the fault, and return its disk.
    public static void forEveryFault(Function<Fault, CrashPointDisk> scenario) {
        CrashPointDisk undisturbed = scenario.apply(Fault.NONE);
        int calls = Math.min(undisturbed.calls.size(), undisturbed.healedAt);
        assertThat(calls).as("disk calls of the scenario").isPositive();
        for (int first = 0; first < calls; first++) {
            for (int count : List.of(1, 2, Integer.MAX_VALUE)) {
                Fault fault = new Fault(first, count);
                try {
                    assertThat(scenario.apply(fault).failedCalls).as("failed calls").isNotEmpty();
                } catch (AssertionError failure) {
                    throw new AssertionError("with " + fault + ": " + failure.getMessage(), failure);
                }
            }
        }
    }

    /// Restarts the count of calls, of which `wanted` fail.
    public void inject(Fault wanted) {
        fault = wanted;
        calls.clear();
        possibleNow = List.of();
    }

    /// Ends the fault.
    public void heal() {
        healedAt = calls.size();
        fault = Fault.NONE;
    }

    /// The calls since [#inject], such as `fsync dump.rdb`.
    public List<String> calls() {
        return calls;
    }

    public List<String> failedCalls() {
        return failedCalls;
    }

    /// How many files are open for writing.
    public int openFiles() {
        return openFiles;
    }

    /// The crashes that were possible since the last call of this method.
    public List<Crash> takeCrashes() {
        List<Crash> taken = List.copyOf(crashes);
        crashes.clear();
        return taken;
    }

    /// The crashes that are possible at this moment.
    public List<Crash> crashesNow() {
        if (possibleNow.isEmpty() && !isBeforeFault()) {
            possibleNow = possibleCrashes();
        }
        return possibleNow;
    }

    /// Until its first failure, a run has the same crash points as the run without a fault.
    private boolean isBeforeFault() {
        return fault.count() > 0 && calls.size() <= fault.first();
    }

    private List<Crash> possibleCrashes() {
        String point = calls.isEmpty() ? "the start" : "call " + (calls.size() - 1) + ", " + calls.getLast();
        Map<Path, Bytes> written = machine.contents();
        Stream<Map<Path, Bytes>> afterPowerLoss = TEARS.stream()
                .flatMap(tear -> Stream.of(machine.crash(tear), machine.crashWithCurrentNames(tear)))
                .map(LosingDisk::contents);
        return Stream.concat(Stream.of(new Crash(point, false, written)),
                afterPowerLoss.distinct().map(files -> new Crash(point, true, files))).toList();
    }

    /// Counts a call, which fails if the fault says so. The state before it is a crash point.
    private void enter(String name, Path file) throws IOException {
        crashes.addAll(crashesNow());
        possibleNow = List.of();
        calls.add(name + " " + file.getFileName());
        if (fault.hits(calls.size() - 1)) {
            failedCalls.add(calls.getLast());
            throw new IOException(REASON);
        }
    }

    @Override
    public Output create(Path file) throws IOException {
        enter("create", file);
        return new OpenFile(file, super.create(file));
    }

    @Override
    public Output append(Path file) throws IOException {
        enter("open", file);
        return new OpenFile(file, super.append(file));
    }

    @Override
    public InputStream read(Path file) throws IOException {
        enter("read", file);
        return super.read(file);
    }

    @Override
    public Path draft(Path directory) throws IOException {
        enter("mktemp", directory);
        return super.draft(directory);
    }

    @Override
    public void createDirectory(Path directory) throws IOException {
        enter("mkdir", directory);
        super.createDirectory(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        enter("rename", to);
        super.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        enter("delete", file);
        super.delete(file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        enter("fsync-directory", directory);
        super.syncDirectory(directory);
    }

    private final class OpenFile implements Output {

        private final Path file;
        private final Output output;
        private boolean isOpen = true;

        OpenFile(Path file, Output output) {
            this.file = file;
            this.output = output;
            openFiles++;
        }

        private void requireOpen() throws IOException {
            if (!isOpen) {
                throw new IOException("Bad file descriptor");
            }
        }

        /// A failing write stores the first half of its bytes.
        @Override
        public void write(ByteBuffer bytes) throws IOException {
            requireOpen();
            try {
                enter("write", file);
            } catch (IOException full) {
                ByteBuffer half = bytes.slice(bytes.position(), bytes.remaining() / 2);
                bytes.position(bytes.position() + half.remaining());
                output.write(half);
                throw full;
            }
            output.write(bytes);
        }

        @Override
        public void sync() throws IOException {
            requireOpen();
            enter("fsync", file);
            output.sync();
        }

        @Override
        public void truncate(long size) throws IOException {
            enter("truncate", file);
            output.truncate(size);
        }

        @Override
        public void close() {
            openFiles -= isOpen ? 1 : 0;
            isOpen = false;
        }
    }
}
