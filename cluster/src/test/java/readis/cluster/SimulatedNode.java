package readis.cluster;

import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import readis.persistence.Notices;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Value;

/// A node of a cluster without a server around it: a keyspace, its commands, and the gate.
final class SimulatedNode implements ServerWithoutClients {

    private final int port;
    private final SimulatedCluster others;
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> false);
    private final NodeCommands commands;
    private final Cluster cluster;
    private String file = "";

    SimulatedNode(int port, SimulatedCluster others, HandClock clock) {
        this.port = port;
        this.others = others;
        cluster = new Cluster(this, SilentNetwork.NOWHERE, keyspace, clock, new SplittableRandom(port), Notices.NONE);
        cluster.context().settings().isEnabled().set("yes");
        commands = new NodeCommands(cluster);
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
        return commands.call(session, request);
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
        return commands.payload(value);
    }

    @Override
    public MigrationPool migrationPool() {
        return new DirectMigrationPool((_, target) -> others.node(target).commands, others.losesAnswers());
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
}
