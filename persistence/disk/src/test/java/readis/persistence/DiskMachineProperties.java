package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;

/// [FileDisk] behaves like the in-memory disk on which all other tests run.
class DiskMachineProperties {

    enum Operation { CREATE, APPEND, TRUNCATE, READ, SIZE, EXISTS, RENAME, DELETE, REPLACE, LIST }

    record Call(Operation operation, String file, String other) {
    }

    @Property(tries = 40)
    void realFilesMatchTheModel(@ForAll("calls") List<Call> calls) throws IOException {
        Path directory = Files.createTempDirectory("disk");
        Disk real = new FileDisk();
        Disk model = new LosingDisk();
        try {
            for (Call call : calls) {
                assertThat(outcome(call, real, directory)).as("%s", call).isEqualTo(outcome(call, model, LosingDisk.root()));
            }
        } finally {
            for (String name : real.list(directory)) {
                Files.delete(directory.resolve(name));
            }
            Files.delete(directory);
        }
    }

    private static Object outcome(Call call, Disk disk, Path directory) {
        Path file = directory.resolve(call.file());
        try {
            switch (call.operation()) {
                case CREATE -> write(disk.create(file), call.other());
                case APPEND -> write(disk.append(file), call.other() + "+");
                case TRUNCATE -> truncateAndContinue(disk.append(file));
                case RENAME -> disk.rename(file, directory.resolve(call.other()));
                case DELETE -> disk.delete(file);
                case REPLACE -> FileReplacement.write(disk, file, Bytes.of("replaced"));
                case READ -> {
                    try (InputStream input = disk.read(file)) {
                        return Bytes.owning(input.readAllBytes());
                    }
                }
                case SIZE -> {
                    return disk.size(file);
                }
                case EXISTS -> {
                    return disk.exists(file);
                }
                case LIST -> {
                    return disk.list(directory);
                }
            }
            return "OK";
        } catch (IOException failed) {
            return "failed";
        }
    }

    /// The AOF does this after a short write: the next write must leave no hole.
    private static void truncateAndContinue(Disk.Output output) throws IOException {
        output.writeAll(ByteBuffer.allocate(3));
        output.truncate(1);
        write(output, "!");
    }

    private static void write(Disk.Output output, String text) throws IOException {
        try (output) {
            output.writeAll(StandardCharsets.US_ASCII.encode(text));
        }
    }

    @Provide
    Arbitrary<List<Call>> calls() {
        Arbitrary<String> names = Arbitraries.of("a", "b", "c");
        return Combinators.combine(Arbitraries.of(Operation.class), names, names).as(Call::new).list().ofSize(25);
    }
}
