package readis.server.nodes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import readis.server.config.NodeSettings;

/// The slots according to a stopped node's `nodes.conf`.
record SavedSlots(NodeSettings node) {

    /// As in Redis, an empty file counts as none.
    boolean exists() {
        return path().toFile().length() > 0;
    }

    /// Whether several masters have slots.
    boolean isDivided() {
        return lines().stream().filter(line -> !slotsOf(line).isEmpty()).count() > 1;
    }

    /// Empty for a replica.
    BitSet own() {
        return slotsOf(lines().stream().filter(line -> line.contains(" myself,")).findFirst().orElse(""));
    }

    private static BitSet slotsOf(String line) {
        BitSet slots = new BitSet();
        Stream.of(line.split(" ")).skip(ClusterFormation.WORDS_WITHOUT_SLOTS)
                .filter(word -> word.matches("\\d{1,5}(-\\d{1,5})?"))
                .map(range -> Stream.of(range.split("-")).map(Integer::valueOf).sorted().toList())
                .forEach(ends -> slots.set(ends.getFirst(), ends.getLast() + 1));
        return slots;
    }

    private List<String> lines() {
        try {
            return Files.readAllLines(path(), StandardCharsets.ISO_8859_1);
        } catch (IOException missing) {
            return List.of();
        }
    }

    private Path path() {
        return node.folder().resolve(node.value("cluster-config-file").orElse("nodes.conf"));
    }
}
