package readis.server.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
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

    /// Whether it has a file that it kept up to date.
    boolean hasStoredData() {
        return restoresData() || (usesAof(last) && hasAof()) || hasOwnSnapshot();
    }

    /// Whether the next start loads such a file.
    boolean restoresData() {
        // CONFIG SET may have turned the AOF on during the last run.
        return usesAof(next) ? persists(last) && hasAof() : hasOwnSnapshot();
    }

    /// A single file, such as a restored backup, is loaded too.
    private boolean hasAof() {
        String name = next.value("appendfilename").orElse("appendonly.aof");
        Path directory = next.folder().resolve(next.value("appenddirname").orElse("appendonlydir"));
        return Files.exists(directory.resolve(name + ".manifest")) || Files.exists(next.folder().resolve(name));
    }

    private boolean hasOwnSnapshot() {
        return savesSnapshots(last) && Files.exists(next.folder().resolve(next.value("dbfilename").orElse("dump.rdb")));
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
