package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static readis.server.replication.Deployment.MASTER;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Request;
import readis.server.SteppedServer;
import readis.server.client.TestClient;
import readis.server.process.Log;

/// When a replica does not apply its master's writes: during a pause, and after a failure.
class ReplicaWriteProperties {

    @Property
    @Law("SRV-61")
    void aPauseDelaysTheStream(@ForAll boolean pausesAll, @ForAll boolean isPublish) {
        Deployment servers = new Deployment();
        TestClient subscriber = servers.replica.connect();
        subscriber.send("SUBSCRIBE c");
        subscriber.takeReceived();
        servers.replica.run("CLIENT PAUSE 250 " + (pausesAll ? "ALL" : "WRITE"));
        servers.master.run(isPublish ? "PUBLISH c m" : "INCR k", "MULTI", "INCR a", "INCR b", "EXEC");

        servers.step();
        servers.step();
        assertThat(servers.replica.data()).isEmpty();
        assertThat(subscriber.takeReceived()).isEmpty();
        assertThat(servers.replica.clients.all()).anyMatch(client -> client.state().isPostponed());
        servers.step();
        servers.step();
        assertThat(servers.replica.data()).isEqualTo(servers.master.data());
        assertThat(subscriber.takeReceived()).hasSize(isPublish ? 1 : 0);
        assertThat(servers.replica.clients.all()).noneMatch(client -> client.state().isPostponed());
    }

    @Property
    void aWritePauseLetsTheMastersPingsPass(@ForAll boolean pausesAll) {
        Deployment servers = new Deployment("repl-ping-replica-period 1");
        servers.replica.run("CLIENT PAUSE 60000 " + (pausesAll ? "ALL" : "WRITE"));
        servers.step();
        long offset = servers.replica.replication.offset();
        servers.settle();
        assertThat(servers.replica.replication.offset() == offset).isEqualTo(pausesAll);
    }

    @Property
    @Law("SRV-61")
    void aReplicaThatCannotPersistAWriteExits(@ForAll boolean ignoresErrors) {
        Deployment servers = new Deployment("appendonly yes", "repl-ping-replica-period 1",
                "replica-ignore-disk-write-errors " + (ignoresErrors ? "yes" : "no"));
        servers.replica.fillDisk();
        servers.master.run("INCR k");
        servers.settle();

        servers.master.run("INCR k", "INCR k");
        List<String> log = new ArrayList<>();
        Throwable exit = catchThrowable(() -> Log.capture((text, _) -> log.add(text), servers::step));

        assertThat(exit instanceof UnrecoverableException).isEqualTo(!ignoresErrors);
        assertThat(servers.replica.data()).containsEntry("0:k", ignoresErrors ? "3" : "1");
        assertThat(log).filteredOn(line -> line.contains("unable to write")).hasSize(1);
    }

    @Property
    @Law("SRV-61")
    void aFailedSyncLeavesTheAofOfTheOldData(@ForAll boolean fails) {
        Deployment servers = new Deployment("appendonly yes");
        SteppedServer joining = servers.start("192.0.2.3", new LosingDisk(), "no one");
        joining.run("SET old 1");
        servers.master.run("SET new 1");
        if (fails) {
            servers.network.onSend(segment -> corrupt(segment.bytes(), segment.text().indexOf("redis-bits")));
        }

        joining.run("REPLICAOF " + MASTER + " 6379");
        servers.settle();

        assertThat(joining.data()).isEqualTo(fails ? Map.of() : Map.of("0:new", "1"));
        assertThat(SteppedServer.on(joining.machine.kill(), "appendonly yes").data())
                .containsOnlyKeys(fails ? "0:old" : "0:new");

        servers.network.onSend(_ -> { });
        servers.settle();
        assertThat(joining.data()).as("the data after a retry").containsOnlyKeys("0:new");
    }

    private static void corrupt(ByteBuffer bytes, int index) {
        if (index >= 0) {
            bytes.array()[bytes.arrayOffset() + index]++;
        }
    }

    @Property
    void aCommandThatFailsIsFatalOnlyOnAReadOnlyReplica(@ForAll boolean isReadOnly, @ForAll boolean isKnown) {
        Deployment servers = new Deployment("replica-read-only " + (isReadOnly ? "yes" : "no"));
        servers.replica.set("propagation-error-behavior", "panic-on-replicas");
        servers.master.replication.replicateAlone(isKnown ? Request.of("INCRBY", "k", "x") : Request.of("NO.SUCH"));
        assertThat(catchThrowable(servers::step) instanceof UnrecoverableException).isEqualTo(isReadOnly);
        assertThat(servers.replica.statistics.lastUnexpectedError).contains(isKnown ? "incrby" : "no.such");
    }
}
