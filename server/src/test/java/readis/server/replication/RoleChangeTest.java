package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.replication.Deployment.MASTER;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.server.SteppedServer;
import readis.server.client.TestClient;

/// What happens to the data and the clients of a master that becomes a replica.
class RoleChangeTest {

    @Test
    void aLinkThatBreaksInASnapshotLeavesTheOldDataAndNoFile() {
        Deployment servers = new Deployment();
        servers.replica.run("REPLICAOF NO ONE", "SET old 1");
        servers.toReplica.resetAfter(180);
        servers.replica.run("REPLICAOF " + MASTER + " 6379");
        IntStream.range(0, 9).forEach(_ -> servers.step());
        assertThat(servers.replica.data()).containsOnlyKeys("0:old");
        assertThat(servers.replica.disk.openFiles()).isZero();
        servers.settle();
        assertThat(servers.replica.data()).isEmpty();
    }

    @Test
    void becomingAReplicaEndsBlockingCommandsAndRetriesAnUnknownHost() {
        Deployment servers = new Deployment();
        SteppedServer joining = servers.start("192.0.2.3", new LosingDisk(), "no one");
        TestClient blocked = joining.connect();
        blocked.send("BLPOP list 0");

        joining.run("REPLICAOF master.example 6379");
        servers.settle();
        assertThat(blocked.takeReceived()).singleElement().asString().contains("UNBLOCKED");
        assertThat(joining.info("master_link_status")).isEqualTo("down");
        servers.network.name("master.example", MASTER);
        servers.settle();
        assertThat(joining.info("master_link_status")).isEqualTo("up");
        assertThat(joining.statistics.replicationBytesRead).isPositive().isEqualTo(joining.statistics.bytesRead);
        assertThat(List.of(joining.statistics.reads, joining.statistics.writes, joining.statistics.bytesWritten))
                .allMatch(count -> count > 0);
    }

    @Test
    void aFailoverHoldsWritesUntilTheRolesAreSwapped() {
        Deployment servers = new Deployment();
        servers.toReplica.cut();
        servers.master.run("INCR k", "FAILOVER");
        assertThat(servers.master.connect().send("INCR k")).isEqualTo(Reply.NONE);
        servers.toReplica.heal();
        servers.settle();
        assertThat(List.of(servers.master.info("role"), servers.replica.info("role"))).containsExactly("slave", "master");
        assertThat(servers.replica.data()).isEqualTo(Map.of("0:k", "1"));
        assertThat(servers.master.run("INCR k")).startsWith("READONLY");
    }
}
