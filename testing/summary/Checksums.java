import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// The checksums that [StaleOutput] compares. Each is one line.
final class Checksums {

    private final UnaryOperator<byte[]> abi = loadAbi();
    /// The result for each finished module's jar, which many dependent modules need.
    private final Map<Path, String> jars = new ConcurrentHashMap<>();

    /// A version manager may run Maven on an older JDK than the launcher has chosen. Whole class files count there.
    @SuppressWarnings("unchecked")
    private static UnaryOperator<byte[]> loadAbi() {
        try {
            return Runtime.version().feature() < 25 ? UnaryOperator.identity()
                    : (UnaryOperator<byte[]>) Class.forName("Abi").asSubclass(UnaryOperator.class)
                            .getConstructor().newInstance();
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("Cannot load testing/summary/jdk25/Abi.java", failed);
        }
    }

    /// Depends on the names and contents of all files at or below `paths`.
    static String of(List<Path> paths) {
        CRC32 crc = new CRC32();
        for (Path path : paths) {
            files(path).forEach(file -> add(crc, path.getParent().relativize(file).toString(), content(file)));
        }
        return crc.getValue() + "\n";
    }

    /// Depends on the ABI of the classes in `folder`, and on its other files.
    String ofAbiInFolder(Path folder) {
        CRC32 crc = new CRC32();
        files(folder).forEach(file -> addAbi(crc, folder.relativize(file).toString(), content(file)));
        return crc.getValue() + "\n";
    }

    /// The same for a jar that this build no longer changes.
    String ofAbiInJar(Path jar) {
        return jars.computeIfAbsent(jar, this::readJar);
    }

    private String readJar(Path jar) {
        CRC32 crc = new CRC32();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                try (InputStream content = zip.getInputStream(entry)) {
                    addAbi(crc, entry.getName(), content.readAllBytes());
                }
            }
        } catch (IOException missingOrDamaged) {
            return of(List.of(jar));
        }
        return crc.getValue() + "\n";
    }

    private void addAbi(CRC32 crc, String name, byte[] content) {
        byte[] visible = name.endsWith(".class") ? abi.apply(content) : content;
        boolean isLocalClass = visible.length == 0 && content.length > 0;
        if (!isLocalClass) {
            add(crc, name, visible);
        }
    }

    private static void add(CRC32 crc, String name, byte[] content) {
        crc.update((name + " " + content.length).getBytes(StandardCharsets.UTF_8));
        crc.update(content);
    }

    private static List<Path> files(Path path) {
        return tree(path).filter(Files::isRegularFile).collect(Collectors.toList());
    }

    /// `path` and all below it, each folder after its content. `Files.walk` would throw if an editor removed a file.
    static Stream<Path> tree(Path path) {
        File[] children = path.toFile().listFiles();
        Stream<Path> below = children == null ? Stream.empty() : Stream.of(children).sorted().map(File::toPath);
        return Stream.concat(below.flatMap(Checksums::tree), Stream.of(path));
    }

    /// Empty if the file is missing or unreadable.
    static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException missing) {
            return new byte[0];
        }
    }
}
