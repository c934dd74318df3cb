package readis.cluster;

import java.util.List;
import java.util.stream.Stream;
import readis.persistence.FunctionLibraries;
import readis.persistence.Persistence;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.Storage;
import readis.storage.Value;

/// The commands of one node, behind its routing gate.
final class NodeCommands {

    private static final long LONGEST_STRING = 1 << 20;

    private final Cluster cluster;
    private final Persistence persistence;
    private final CommandTable table;

    NodeCommands(Cluster cluster) {
        this.cluster = cluster;
        ClusterContext node = cluster.context();
        Storage storage = new Storage(node.keyspace(), node.clock(), node.random(), () -> LONGEST_STRING, () -> { });
        persistence = new Persistence("7.2.4", node.keyspace(), storage.encodings(), node.clock(), FunctionLibraries.NONE);
        table = new CommandTable(Stream.of(storage.commands(), persistence.commands(), cluster.commands())
                .flatMap(List::stream).toList());
    }

    /// Runs a request, unless the gate has an answer to it.
    Reply call(Session session, Request request) {
        Command command = table.find(request).orElseThrow();
        if (cluster.gates().check(session, command, request) instanceof Gate.Verdict.Answer(Reply answer)) {
            return answer;
        }
        try {
            return command.handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            cluster.flush();
        }
    }

    Bytes payload(Value value) {
        return persistence.payload(value);
    }
}
