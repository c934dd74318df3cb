package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Request;
import readis.simulation.SimulatedNetwork;

/// The fix must keep the other case of PSYNC: a replica without a history has no offset to continue from.
@Task(3)
class FirstSyncTest {

    @Test
    void aNewReplicaAsksForAFullResync() {
        ReplicationNode replica = new SimulatedServer("b", new SimulatedNetwork(new Random(1)), new Random(2)).node();
        replica.on(new ReplicationEvent.Started(Optional.empty(), Optional.of(new MasterAddress("a", 6379))), 0);
        replica.on(new ReplicationEvent.MasterConnected(), 0);
        ByteBuffer handshake = StandardCharsets.US_ASCII.encode("+PONG\r\n+OK\r\n+OK\r\n");
        List<ReplicationAction> actions = replica.on(new ReplicationEvent.MasterSent(handshake), 0);
        assertThat(actions).contains(new ReplicationAction.SendToMaster(Request.of("PSYNC", "?", "-1")));
    }
}
