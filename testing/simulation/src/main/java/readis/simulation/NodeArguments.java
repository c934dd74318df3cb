package readis.simulation;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lets a script's command name a node where Redis expects its host or its cluster node ID: `b> REPLICAOF a 6379`. Other
/// arguments stay as they are, since `a` may also be a key.
final class NodeArguments {

    private static final Pattern HOST = argumentAfter("REPLICAOF|SLAVEOF|MIGRATE|FAILOVER +TO|SENTINEL +MONITOR +\\S+");
    private static final Pattern IP = argumentAfter("CLUSTER +MEET");
    private static final Pattern ID = argumentAfter("CLUSTER +(?:REPLICATE|FORGET|REPLICAS|SETSLOT +\\d+ +[a-z]+)");

    private NodeArguments() {
    }

    private static Pattern argumentAfter(String commands) {
        return Pattern.compile("((?i:" + commands + ") +)([a-z][a-z0-9]*)( .*|)");
    }

    /// @param nodes finds the node that a word of the script stands for
    static String resolve(String command, Function<String, Optional<Node>> nodes) {
        return replace(HOST, command, word -> nodes.apply(word).map(Node::host))
                .or(() -> replace(IP, command, word -> nodes.apply(word).map(Node::ip)))
                .or(() -> replace(ID, command, word -> nodes.apply(word).filter(node -> !node.isSentinel())
                        .map(node -> node.report("CLUSTER", "MYID"))))
                .orElse(command);
    }

    private static Optional<String> replace(Pattern form, String command, Function<String, Optional<String>> value) {
        Matcher parts = form.matcher(command);
        return parts.matches() ? value.apply(parts.group(2)).map(found -> parts.group(1) + found + parts.group(3))
                : Optional.empty();
    }
}
