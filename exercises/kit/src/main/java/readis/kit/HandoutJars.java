package readis.kit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// The jars in a handout's `lib` folder.
final class HandoutJars {

    private HandoutJars() {
    }

    /// The grader's own class path, by file name. Folders of classes become jars.
    static Map<String, byte[]> libraries() {
        Map<String, byte[]> jars = new LinkedHashMap<>();
        for (Path entry : ClassPath.current().all()) {
            if (Files.isDirectory(entry)) {
                jars.put("readis-%d.jar".formatted(jars.size()), zipped(entriesOf(entry)));
            } else {
                jars.put(entry.getFileName().toString(), Sources.bytes(entry));
            }
        }
        return jars;
    }

    /// A jar for `java -jar` that has only a manifest, and finds `libraries` in the folder above it.
    static byte[] launcher(String mainClass, List<String> libraries) {
        String manifest = """
                Manifest-Version: 1.0
                Main-Class: %s
                Enable-Native-Access: ALL-UNNAMED
                Class-Path: %s
                """.formatted(mainClass, libraries.stream().map(jar -> "../" + jar).collect(Collectors.joining("\n  ")));
        return zipped(Map.of(JarFile.MANIFEST_NAME, manifest.getBytes(StandardCharsets.UTF_8)));
    }

    private static Map<String, byte[]> entriesOf(Path folder) {
        Map<String, byte[]> entries = new TreeMap<>();
        Sources.below(folder, "").forEach(file -> {
            entries.put(folder.relativize(file).toString(), Sources.bytes(file));
            for (Path above = folder.relativize(file).getParent(); above != null; above = above.getParent()) {
                entries.put(above + "/", new byte[0]);
            }
        });
        return entries;
    }

    private static byte[] zipped(Map<String, byte[]> entries) {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return jar.toByteArray();
    }
}
