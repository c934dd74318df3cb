package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.persistence.LosingDisk;
import readis.server.SteppedServer;
import readis.server.network.InMemoryLink;
import readis.server.network.InMemoryNetwork;

/// A master and its replicas on one in-memory network.
public final class Deployment {

    static final String MASTER = "192.0.2.1";
    static final String REPLICA = "192.0.2.2";
    /// How far a restart advances that server's clock. Each server has a clock of its own.
    static final int DOWNTIME_MS = 5000;

    final InMemoryNetwork network = new InMemoryNetwork(() -> { });
    InMemoryLink toReplica = network.link(InetAddress.ofLiteral(MASTER), InetAddress.ofLiteral(REPLICA));
    public SteppedServer master;
    public SteppedServer replica;

    private final List<SteppedServer> running = new ArrayList<>();
    private final List<String> settings;
    private String masterAddress = MASTER;
    private String replicaAddress = REPLICA;

    /// Starts both servers with these settings, and synchronizes them.
    public Deployment(String... settings) {
        this.settings = List.of(settings);
        master = start(MASTER, new LosingDisk(), "no one");
        replica = start(REPLICA, new LosingDisk(), MASTER + " 6379");
        settle();
        assertThat(replica.info("master_link_status")).isEqualTo("up");
    }

    SteppedServer start(String address, LosingDisk machine, String replicaOf) {
        return start(unstarted(network, address, machine), replicaOf);
    }

    private SteppedServer start(SteppedServer server, String replicaOf) {
        settings.forEach(server::configure);
        server.set("replicaof", replicaOf);
        server.start();
        server.addStall();
        running.add(server);
        return server;
    }

    /// Starts a server without save points at `address`, port 6379, from the files of `machine`.
    static SteppedServer server(InMemoryNetwork network, String address, LosingDisk machine, String... settings) {
        SteppedServer server = unstarted(network, address, machine);
        server.configure(settings);
        server.start();
        return server;
    }

    private static SteppedServer unstarted(InMemoryNetwork network, String address, LosingDisk machine) {
        SteppedServer server = new SteppedServer(Optional.of(network), address, machine);
        server.configure("bind " + address, "protected-mode no", "save");
        return server;
    }

    /// Saves, kills and restarts the replica.
    void restartReplica() {
        replica.run("SAVE");
        replica = restart(replica, replicaAddress, masterAddress + " 6379");
    }

    /// Kills and restarts the master.
    void restartMaster() {
        master = restart(master, masterAddress, "no one");
    }

    private SteppedServer restart(SteppedServer server, String address, String replicaOf) {
        server.host.close();
        running.remove(server);
        SteppedServer next = unstarted(network, address, server.machine.kill());
        next.advance(server.time.millis() + DOWNTIME_MS - next.time.millis());
        return start(next, replicaOf);
    }

    /// Promotes the replica for one write, so that it needs a full sync afterwards.
    void divergeReplica() {
        replica.run("REPLICAOF NO ONE", "INCR diverged", "REPLICAOF " + masterAddress + " 6379");
    }

    /// Promotes the replica without waiting for it, and makes the master its replica.
    void swapRoles() {
        assertThat(replica.run("REPLICAOF NO ONE")).isEqualTo("OK");
        master.run("REPLICAOF " + replicaAddress + " 6379");
        SteppedServer promoted = replica;
        replica = master;
        master = promoted;
        replicaAddress = masterAddress;
        masterAddress = replicaAddress.equals(MASTER) ? REPLICA : MASTER;
        toReplica = network.link(InetAddress.ofLiteral(masterAddress), InetAddress.ofLiteral(replicaAddress));
    }

    /// Runs one round on each server, 100 ms after the last.
    void step() {
        network.tick();
        running.forEach(server -> server.runFor(100));
    }

    /// Runs long enough for a reconnection, a full sync and an ACK.
    void settle() {
        for (int i = 0; i < 40; i++) {
            step();
        }
    }
}
