package readis.server.nodes;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import readis.persistence.rdb.EmptySnapshot;
import readis.server.config.NodeSettings;

/// What a stopped node has on disk, judged by its settings and by which files exist.
///
/// Neither suffices alone. A full sync leaves a snapshot even on a node that never updates it, and turning persistence on
/// between two runs brings no data back.
///
/// @param last the settings of its last run
/// @param next the settings with which it is about to start
record NodePersistence(NodeSettings last, NodeSettings next) {

    boolean isEnabled() {
        return persists(next);
    }

    /// Whether it has a file that it kept up to date, and that may hold keys.
    boolean hasStoredData() {
        boolean keptAof = (usesAof(last) || usesAof(next)) && persists(last) && hasAof();
        return (keptAof && aofFiles().stream().anyMatch(NodePersistence::mayHoldData))
                || (hasOwnSnapshot() && mayHoldData(snapshot()));
    }

    /// Whether the file that the next start loads may hold keys, however old it is.
    boolean startsWithData() {
        return usesAof(next) && hasAof() ? aofFiles().stream().anyMatch(NodePersistence::mayHoldData)
                : Files.isRegularFile(snapshot()) && mayHoldData(snapshot());
    }

    /// Its snapshot and its AOF, as far as they exist.
    List<Path> dataFiles() {
        return Stream.of(snapshot(), manifest().getParent(), next.folder().resolve(aofName()))
                .filter(file -> Files.exists(file) && !file.equals(next.folder())).toList();
    }

    /// Any command in an AOF counts as data, and so does a file that cannot be read.
    private static boolean mayHoldData(Path file) {
        try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
            return Files.size(file) > 0 && !EmptySnapshot.matches(bytes);
        } catch (IOException unreadable) {
            return true;
        }
    }

    /// Whether the next start loads a file that it kept up to date.
    boolean restoresData() {
        if (!usesAof(next)) {
            return hasOwnSnapshot();
        }
        // CONFIG SET may have turned the AOF on during the last run. Without an AOF the snapshot is loaded, which may be
        // far older than an AOF that was lost.
        return hasAof() ? persists(last) : !usesAof(last) && hasOwnSnapshot();
    }

    /// A single file, such as a restored backup, is loaded too.
    private boolean hasAof() {
        return Files.exists(manifest()) || Files.exists(next.folder().resolve(aofName()));
    }

    /// The bases and increments, or else the single file.
    private List<Path> aofFiles() {
        try (Stream<Path> files = Files.list(manifest().getParent())) {
            return files.filter(file -> file.toString().endsWith(".aof") || file.toString().endsWith(".rdb")).toList();
        } catch (IOException noDirectory) {
            return List.of(next.folder().resolve(aofName()));
        }
    }

    private Path manifest() {
        return next.folder().resolve(next.value("appenddirname").orElse("appendonlydir")).resolve(aofName() + ".manifest");
    }

    private String aofName() {
        return next.value("appendfilename").orElse("appendonly.aof");
    }

    private Path snapshot() {
        return next.folder().resolve(next.value("dbfilename").orElse("dump.rdb"));
    }

    private boolean hasOwnSnapshot() {
        return savesSnapshots(last) && Files.exists(snapshot());
    }

    private static boolean persists(NodeSettings node) {
        return usesAof(node) || savesSnapshots(node);
    }

    static boolean usesAof(NodeSettings node) {
        return node.value("appendonly").orElse("no").equalsIgnoreCase("yes");
    }

    static boolean savesSnapshots(NodeSettings node) {
        boolean hasSavePoints = node.value("save").map(points -> points.chars().anyMatch(Character::isDigit)).orElse(true);
        return hasSavePoints || Stream.of("shutdown-on-sigint", "shutdown-on-sigterm")
                .anyMatch(name -> node.value(name).orElse("").matches("(?i).*\\bsave\\b.*"));
    }
}
