package readis.simulation;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;

/// Points out when a node loses a write that a line of the script made on it. Whether it may is for [Durability] and
/// [Datasets] to decide.
final class ScriptedWrites {

    private record Write(String command, String digest) {
    }

    private final World world;
    private final Node node;
    private final Map<String, Write> writes = new TreeMap<>();

    ScriptedWrites(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    /// Sends a command, and remembers it for each key that it names and changes.
    Reply send(String command) {
        Map<String, String> before = node.inspector().digests();
        Reply reply = world.send(node, command);
        List<String> words = InlineWords.split(Bytes.of(command)).orElseThrow().stream().map(Bytes::toString).toList();
        node.inspector().digests().forEach((key, digest) -> {
            if (!(reply instanceof Reply.Error) && !digest.equals(before.get(key))
                    && words.contains(key.substring(key.indexOf(':') + 1))) {
                writes.put(key, new Write(command, digest));
            }
        });
        return reply;
    }

    /// Forgets the writes that were overwritten, deleted or have expired.
    void changed() {
        if (!node.monitor.field("master_sync_in_progress").equals("1")) {
            takeMissing();
        }
    }

    /// The node has replaced its data.
    void check(String reason) {
        takeMissing().forEach(command ->
                world.record(Run.Kind.LOST, node.name, node.name + " acknowledged " + command + " and lost it: " + reason));
    }

    private Set<String> takeMissing() {
        Set<String> commands = new LinkedHashSet<>();
        Map<String, String> digests = writes.isEmpty() ? Map.of() : node.inspector().digests();
        for (String key : List.copyOf(writes.keySet())) {
            if (!writes.get(key).digest().equals(digests.get(key))) {
                commands.add(writes.remove(key).command());
            }
        }
        return commands;
    }
}
