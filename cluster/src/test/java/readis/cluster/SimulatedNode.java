package readis.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import readis.persistence.FunctionLibraries;
import readis.persistence.Notices;
import readis.persistence.Persistence;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.storage.Value;

/// A node of a cluster without a server around it: a keyspace, its commands, and the gate.
final class SimulatedNode implements ServerWithoutClients {

    private static final long LONGEST_STRING = 1 << 20;

    private final int port;
    private final SimulatedCluster others;
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> false);
    private final Persistence persistence;
    private final CommandTable table;
    private final Cluster cluster;
    private String file = "";

    SimulatedNode(int port, SimulatedCluster others, HandClock clock) {
        this.port = port;
        this.others = others;
        Storage storage = new Storage(keyspace, clock, new SplittableRandom(port), () -> LONGEST_STRING, () -> { });
        persistence = new Persistence("7.2.4", keyspace, storage.encodings(), clock, FunctionLibraries.NONE);
        cluster = new Cluster(this, SilentNetwork.NOWHERE, keyspace, clock, new SplittableRandom(port), Notices.NONE);
        cluster.context().settings().isEnabled().set("yes");
        table = new CommandTable(Stream.of(storage.commands(), persistence.commands(), cluster.commands())
                .flatMap(List::stream).toList());
    }

    Cluster cluster() {
        return cluster;
    }

    Keyspace keyspace() {
        return keyspace;
    }

    /// Starts with this `nodes.conf`.
    void begin(String nodes) {
        try {
            cluster.begin(nodes);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// What it has saved last.
    String file() {
        return file;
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

    @Override
    public int port() {
        return port;
    }

    @Override
    public long offset() {
        return 0;
    }

    @Override
    public void save(String nodes) {
        file = nodes;
    }

    @Override
    public long masterSilence() {
        return 0;
    }

    @Override
    public Bytes payload(Value value) {
        return persistence.payload(value);
    }

    /// A line to another node of the same simulation.
    @Override
    public MigrationPool migrationPool() {
        return new MigrationPool() {
            @Override
            public Connection connection(String host, int target, int timeout) {
                return new DirectConnection(others, others.node(target));
            }

            @Override
            public void closeIdle() {
                // there is nothing to close
            }

            @Override
            public int count() {
                return 0;
            }
        };
    }

    /// These nodes know each other from the beginning, and need not talk.
    private enum SilentNetwork implements ClusterNetwork {
        NOWHERE;

        @Override
        public void connect(long link, String ip, int port) {
        }

        @Override
        public void send(long link, byte[] message) {
        }

        @Override
        public void flush() {
        }

        @Override
        public long waiting(long link) {
            return 0;
        }

        @Override
        public void close(long link) {
        }

        @Override
        public Optional<String> normalized(String text) {
            return Optional.of(text);
        }
    }

    private static final class DirectConnection implements MigrationPool.Connection {

        private final SimulatedCluster cluster;
        private final SimulatedNode target;
        private final Session session = new Session(1, true);
        private final List<Reply> replies = new ArrayList<>();

        private DirectConnection(SimulatedCluster cluster, SimulatedNode target) {
            this.cluster = cluster;
            this.target = target;
        }

        @Override
        public long database() {
            return 0;
        }

        @Override
        public void selected(long database) {
            // there is only one
        }

        @Override
        public void send(List<Request> requests) {
            requests.forEach(request -> replies.add(target.call(session, request)));
        }

        @Override
        public Reply receive() throws IOException {
            if (cluster.losesAnswers()) {
                throw new MigrationPool.TimedOutException();
            }
            return Optional.ofNullable(replies.isEmpty() ? null : replies.removeFirst())
                    .orElseThrow(() -> new IOException("nothing was asked"));
        }

        @Override
        public void close() {
            replies.clear();
        }
    }
}
