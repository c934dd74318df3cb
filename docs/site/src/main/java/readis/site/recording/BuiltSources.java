package readis.site.recording;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.CRC32;

/// The sources that this program was built from. The launcher lists them beside the jar, as the output of POSIX `cksum`.
final class BuiltSources {

    /// Each is a checksum, a size and a file's name without its folder.
    private final Set<String> entries;

    BuiltSources(List<String> cksumLines) {
        entries = cksumLines.stream().map(line -> line.replaceFirst("^(\\d+ \\d+ ).*/", "$1")).collect(toSet());
    }

    /// Whether a source is unchanged since the build. Without a list, Maven has just built the program, so all are.
    static Predicate<Path> ofThisProgram() throws IOException {
        URI program = URI.create(BuiltSources.class.getProtectionDomain().getCodeSource().getLocation().toString());
        Path list = Path.of(program).resolveSibling("sources");
        return Files.isRegularFile(list) ? new BuiltSources(Files.readAllLines(list))::contains : _ -> true;
    }

    boolean contains(Path source) {
        try {
            byte[] content = Files.readAllBytes(source);
            return entries.contains(cksum(content) + " " + content.length + " " + source.getFileName());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// `cksum` has the polynomial of [CRC32], but takes the bits in the opposite order, begins at zero, and appends the
    /// length. Four bytes of ones bring a new [CRC32] to zero.
    private static String cksum(byte[] content) {
        CRC32 crc = new CRC32();
        crc.update(new byte[] {-1, -1, -1, -1});
        for (byte value : content) {
            crc.update(Integer.reverse(value) >>> 24);
        }
        for (int length = content.length; length != 0; length >>>= 8) {
            crc.update(Integer.reverse(length) >>> 24);
        }
        return Integer.toUnsignedString(Integer.reverse((int) crc.getValue()));
    }
}
