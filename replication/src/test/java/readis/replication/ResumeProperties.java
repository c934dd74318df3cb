package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.MASTER_ID;
import static readis.replication.ScriptedServer.MASTER_OFFSET;
import static readis.replication.ScriptedServer.resp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.replication.Operation.Step;

/// Which events a replica's position survives. [PsyncProperties] tries every offset after a single promotion.
class ResumeProperties {

    /// Each event finds the replicas caught up, and idle for longer than `repl-backlog-ttl`. A short partition follows,
    /// in which the master writes.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-3")
    void anOrderlyChangeNeedsNoSnapshot(@ForAll boolean isChain, @ForAll("orderlyChanges") List<Step> changes) {
        ScheduleRun run = new ScheduleRun(new Schedule(changes.size(), isChain ? "b" : "a", true, List.of()));
        for (Step change : changes) {
            Stream.of(Operation.SETTLE, Operation.WRITE, Operation.WAIT_10_SECONDS, Operation.SETTLE)
                    .forEach(operation -> run.take(operation.on("a")));
            Map<SimulatedServer, Integer> before = new HashMap<>();
            run.servers().forEach(server -> before.put(server, server.fullSyncs()));
            run.take(change);
            Operation.ISOLATE.steps().forEach(run::take);
            Stream.of(Operation.TRANSACTION, Operation.WAIT_2_SECONDS, Operation.SETTLE)
                    .forEach(operation -> run.take(operation.on("a")));
            run.forEachReplica((replica, master) -> {
                assertThat(replica.fullSyncs() - before.getOrDefault(replica, 0))
                        .as("full syncs of %s after \"%s\" and a partition of 2 s", replica.name(), change).isZero();
                Histories.assertConverged(replica, master);
            });
        }
    }

    @Provide
    Arbitrary<List<Step>> orderlyChanges() {
        return Arbitraries.of(Stream.of(Operation.CUT, Operation.CUT_SOON, Operation.REQUEST_ACKS, Operation.FAILOVER,
                Operation.SAVE_AND_RESTART, Operation.TAKE_OVER).flatMap(Operation::steps).toList()).list().ofMaxSize(2);
    }

    enum Event {
        WRITE("DEL k is applied"),
        WRITE_THAT_REDIS_7_2_LACKS("HPEXPIREAT, which Redis 7.2 lacks, is applied"),
        PROMOTION("REPLICAOF NO ONE"),
        PARTIAL_RESYNC("REPLICAOF a master that replies +CONTINUE with the same ID"),
        PARTIAL_RESYNC_WITH_NEW_ID("REPLICAOF a master that replies +CONTINUE with a new ID"),
        FULL_RESYNC("REPLICAOF a master that replies +FULLRESYNC"),
        FAILED_LOAD_AND_PROMOTION("REPLICAOF a master that sends a corrupt snapshot; then REPLICAOF NO ONE"),
        BACKLOG_TTL_PASSES("repl-backlog-ttl passes"),
        BACKLOG_SHRINKS("CONFIG SET repl-backlog-size 30; then DEL k is applied"),
        BACKLOG_GROWS("CONFIG SET repl-backlog-size 1000; then DEL k is applied");

        private final String text;

        Event(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /// A replica goes through the events. Then Redis 7.2 and Readis ask it for each ID that it has had, at each offset.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-3")
    void exactlyTheRetainedPositionsResume(@ForAll @Size(max = 3) List<Event> events) {
        Model model = new Model();
        events.forEach(model::apply);
        for (String id : model.ids.stream().distinct().toList()) {
            for (long offset : model.offsets.stream().distinct().toList()) {
                model.assertPsync(id, offset, false);
                model.assertPsync(id, offset, true);
            }
        }
    }

    /// A replica that reconnects after 3 s, to a master that had no other.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-3")
    void theBacklogLastsForItsTtl(@ForAll @IntRange(max = 4) int backlogTtl, @ForAll boolean hasAof) {
        ScriptedServer master =
                new ScriptedServer("repl-backlog-ttl " + backlogTtl, "appendonly " + (hasAof ? "yes" : "no"));
        master.write("DEL a");
        master.withReplica(1).passSeconds(5);
        String psync = "PSYNC " + master.info("master_replid") + " " + (master.offset() + 1);
        master.replication.forget(master.session(1));
        master.passSeconds(3);
        master.write("DEL b");
        master.withReplica(2).call(3, psync);
        boolean isRetained = backlogTtl == 0 || backlogTtl >= 3;
        assertThat(master.read(3)).as("what a replica gets at once when it returns after 3 s")
                .isEqualTo(isRetained ? "+CONTINUE\r\n" + resp("SELECT 0") + resp("DEL b") : "");
    }

    /// A server, and the positions from which it must let a replica resume.
    private static final class Model {

        private static final long NO_BACKLOG = Long.MAX_VALUE;

        private final ScriptedServer server = new ScriptedServer("repl-backlog-ttl 1", "repl-backlog-size 60").synced();
        private final List<String> ids = new ArrayList<>(List.of(MASTER_ID));
        private final List<Long> offsets = new ArrayList<>(List.of(MASTER_OFFSET));
        private String previousId = "";
        private long fork;
        private long backlogStart = MASTER_OFFSET;
        private long backlogSize = 60;
        private long endOfNewerCommand;

        void apply(Event event) {
            String newId = String.valueOf(ids.size()).repeat(40);
            switch (event) {
                case WRITE -> write("DEL k");
                case WRITE_THAT_REDIS_7_2_LACKS -> {
                    write("HPEXPIREAT h");
                    endOfNewerCommand = server.offset();
                }
                case PROMOTION -> promote();
                case PARTIAL_RESYNC -> resume(ids.getLast());
                case PARTIAL_RESYNC_WITH_NEW_ID -> {
                    recordFork();
                    resume(newId);
                }
                case FULL_RESYNC -> {
                    loadSnapshot(newId, new ReplicationEvent.SnapshotLoaded());
                    forgetHistory(MASTER_OFFSET);
                    endOfNewerCommand = 0;
                }
                case FAILED_LOAD_AND_PROMOTION -> {
                    loadSnapshot(newId, new ReplicationEvent.SnapshotUnusable("corrupt"));
                    promote();
                    forgetHistory(NO_BACKLOG);
                }
                case BACKLOG_TTL_PASSES -> {
                    server.passSeconds(2);
                    if (server.replication.isMaster() && backlogStart != NO_BACKLOG) {
                        forgetHistory(NO_BACKLOG);
                    }
                }
                case BACKLOG_SHRINKS -> resize(30);
                case BACKLOG_GROWS -> resize(1000);
            }
            ids.add(server.info("master_replid"));
            offsets.add(server.offset());
        }

        private void write(String line) {
            if (server.replication.isMaster()) {
                server.write(line);
            } else {
                server.masterSends(resp(line));
            }
            backlogStart = Math.max(backlogStart, server.offset() - backlogSize);
        }

        /// The new size takes effect with the next write.
        private void resize(long size) {
            server.set("repl-backlog-size " + size);
            backlogSize = size;
            write("DEL k");
        }

        private void promote() {
            if (!server.replication.isMaster()) {
                recordFork();
            }
            server.call("REPLICAOF NO ONE");
        }

        private void recordFork() {
            previousId = ids.getLast();
            fork = server.offset();
        }

        private void forgetHistory(long newStart) {
            previousId = "";
            backlogStart = newStart;
        }

        private void resume(String id) {
            reconnect();
            server.masterSends("+CONTINUE " + id + "\r\n");
            backlogStart = Math.min(backlogStart, server.offset());
        }

        private void loadSnapshot(String id, ReplicationEvent result) {
            reconnect();
            server.masterSends("+FULLRESYNC " + id + " " + MASTER_OFFSET + "\r\n$3\r\nrdb");
            server.handle(new ReplicationEvent.DatasetDiscarded(), result);
        }

        private void reconnect() {
            server.call("REPLICAOF master " + ids.size());
            assertThat(server.handshake()).as("the request to a new master")
                    .isEqualTo("PSYNC " + ids.getLast() + " " + (server.offset() + 1));
        }

        void assertPsync(String id, long offset, boolean isReadis) {
            boolean isPrefix = id.equals(ids.getLast()) || (id.equals(previousId) && offset <= fork);
            boolean isRetained = backlogStart <= offset && offset <= server.offset();
            boolean canApply = isReadis || offset >= endOfNewerCommand;
            server.call(1, isReadis ? "REPLCONF capa readis version 9.0.0" : "REPLCONF capa psync2");
            server.call(1, "PSYNC " + id + " " + (offset + 1));
            assertThat(server.read(1).startsWith("+CONTINUE") ? "partial resync" : "full sync")
                    .as("PSYNC from %s, with the server's ID after %s of the events and its offset after %s",
                            isReadis ? "Readis" : "Redis 7.2", ids.indexOf(id), offsets.indexOf(offset))
                    .isEqualTo(isPrefix && isRetained && canApply ? "partial resync" : "full sync");
            server.replication.forget(server.session(1));
        }
    }
}
