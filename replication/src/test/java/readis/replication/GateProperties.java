package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.CLIENT;
import static readis.replication.ScriptedServer.request;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.Rooms;

/// Who may write, read and expire keys, enumerated over roles and settings.
class GateProperties {

    enum Role { MASTER, CONNECTED_REPLICA, DISCONNECTED_REPLICA }

    private static ScriptedServer server(Role role, String... settings) {
        ScriptedServer server = new ScriptedServer(settings);
        if (role == Role.CONNECTED_REPLICA) {
            server.synced();
        } else if (role == Role.DISCONNECTED_REPLICA) {
            server.call("REPLICAOF master 1");
        }
        return server;
    }

    private static String code(Gate.Verdict verdict) {
        return verdict instanceof Gate.Verdict.Answer(Reply.Error error) ? error.text().toString().split(" ", 2)[0] : "pass";
    }

    private static String flag(String name, boolean value) {
        return name + (value ? " yes" : " no");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-13")
    void aMasterNeedsEnoughGoodReplicas(@ForAll @IntRange(max = 3) int required, @ForAll @IntRange(max = 2) int maxLag,
            @ForAll("silences") List<Integer> silences) {
        ScriptedServer master = new ScriptedServer("min-replicas-to-write " + required, "min-replicas-max-lag " + maxLag);
        List<Integer> oldestFirst = silences.stream().sorted().toList().reversed();
        for (int i = 0; i < oldestFirst.size(); i++) {
            int next = i + 1 < oldestFirst.size() ? oldestFirst.get(i + 1) : 0;
            master.withReplica(i + 1).clock.advance(Duration.ofMillis(oldestFirst.get(i) - next));
        }
        master.askFullSync(9);
        long good = silences.stream().filter(millis -> millis / 1000 <= maxLag).count();
        boolean isDisabled = required == 0 || maxLag == 0;
        ReplicationGates gates = master.replication.gates();
        Session script = master.session(CLIENT).forScript();
        String expected = isDisabled || good >= required ? "pass" : "NOREPLICAS";
        assertThat(code(gates.checkWrite(script, true))).isEqualTo(expected);
        master.keyspace.effects().begin();
        master.keyspace.effects().changed(1);
        assertThat(code(gates.checkWrite(script, true))).as("a script that has written").isEqualTo("pass");
        assertThat(code(gates.checkWrite(master.session(CLIENT), true))).isEqualTo(expected);
        assertThat(gates.takesWrites()).isEqualTo(isDisabled);
        assertThat(master.info("min_slaves_good_slaves")).isEqualTo(isDisabled ? "absent" : "" + good);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-13")
    void aReplicaRejectsWritesAndStaleReadsAsConfigured(@ForAll Role role, @ForAll boolean isReadOnly,
            @ForAll boolean servesStale) {
        ScriptedServer server = server(role, flag("replica-read-only", isReadOnly),
                flag("replica-serve-stale-data", servesStale));
        ReplicationGates gates = server.replication.gates();
        Session client = server.session(CLIENT);
        boolean isStale = role == Role.DISCONNECTED_REPLICA && !servesStale;
        assertThat(code(gates.checkWrite(client, true))).isEqualTo(role != Role.MASTER && isReadOnly ? "READONLY" : "pass");
        assertThat(code(gates.checkStale(client, true))).isEqualTo(isStale ? "MASTERDOWN" : "pass");
        assertThat(code(gates.checkStale(client.forScript(), true))).isEqualTo(isStale ? "ERR" : "pass");
        assertThat(List.of(gates.checkWrite(client, false), gates.checkWrite(Session.forReplay(), true),
                gates.checkStale(client, false))).containsOnly(Gate.Verdict.PASS);
        assertThat(gates.takesWrites()).isEqualTo(role == Role.MASTER);
        assertThat(server.replication.isReadOnly()).isEqualTo(isReadOnly);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-14")
    void onlyTheServerThatSetATtlDeletesTheKey(@ForAll Role role, @ForAll boolean ignoresMaxmemory) {
        ScriptedServer server = server(role, flag("replica-ignore-maxmemory", ignoresMaxmemory));
        run(server, "SET local v PX 1500");
        run(server, "SET remote v PX 1500");
        server.replication.apply(() -> run(server, "SET remote v PX 1500"));
        server.passSeconds(1);
        assertThat(run(server, "EXISTS local remote")).isEqualTo(Reply.integer(2));
        assertThat(server.info("slave_expires_tracked_keys")).isEqualTo(role == Role.MASTER ? "0" : "1");
        server.passSeconds(1);
        assertThat(run(server, "EXISTS local remote")).isEqualTo(Reply.integer(0));
        assertThat(server.replication.replay(() -> run(server, "MGET local remote")))
                .isEqualTo(new Reply.Array(List.of(Reply.NULL, role == Role.MASTER ? Reply.NULL : Reply.bulk("v"))));
        assertThat(server.keyspace.diesAtOnce(1, 2) ? "deleted" : "kept").as("a key that is given a deadline in the past")
                .isEqualTo(role == Role.MASTER ? "deleted" : "kept");
        assertThat(server.keyspace.mayEvict()).as("may evict").isEqualTo(role == Role.MASTER || !ignoresMaxmemory);
    }

    /// The master set TTLs and removed them in time. `CopiesProperties` does the same on complete servers.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-15")
    void lagDoesNotChangeWhatTheStreamDoes(@ForAll @IntRange(max = 3) int lagSeconds,
            @ForAll @IntRange(max = 5) int stalledAt) {
        ScriptedServer replica = server(Role.CONNECTED_REPLICA);
        String ttl = " PXAT " + (replica.clock.millis() + 1000);
        List<String> stream = List.of("SET k 1" + ttl, "HSETEX h" + ttl + " FIELDS 1 f 1", "GETEX k" + ttl, "INCR k",
                "GETEX k PERSIST", "HGETEX h PERSIST FIELDS 1 f");
        replica.replication.apply(() -> stream.subList(0, stalledAt).forEach(line -> run(replica, line)));
        replica.passSeconds(lagSeconds);
        replica.replication.apply(() -> stream.subList(stalledAt, stream.size()).forEach(line -> run(replica, line)));
        assertThat(run(replica, "GET k")).isEqualTo(Reply.bulk("2"));
        assertThat(run(replica, "HGET h f")).isEqualTo(Reply.bulk("1"));
    }

    /// The master removes the TTLs in time, but the replica learns that only after the deadline.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-2")
    void aLaggingReplicaKeepsWhatItsMasterKept(@ForAll boolean wasWrittenLocally, @ForAll boolean isLinkLost,
            @ForAll @IntRange(max = 4) int stalledAt) {
        ScriptedServer replica = server(Role.CONNECTED_REPLICA, flag("replica-read-only", !wasWrittenLocally));
        String ttl = " PXAT " + (replica.clock.millis() + 1000);
        List<String> stream = List.of("SET k 1" + ttl, "HSETEX h" + ttl + " FIELDS 1 f 1", "GETEX k" + ttl, "INCR k",
                "GETEX k PERSIST", "HGETEX h PERSIST FIELDS 1 f");
        run(replica, wasWrittenLocally ? "SET k 0" + ttl : "GET k");
        replica.replication.apply(() -> stream.subList(0, stalledAt).forEach(line -> run(replica, line)));
        if (isLinkLost) {
            replica.handle(new ReplicationEvent.MasterLost("reset"));
        }

        replica.passSeconds(2);
        List.of("GET k", "SCAN 0", "RANDOMKEY", "HGET h f", "HGETALL h").forEach(read -> run(replica, read));
        replica.replication.apply(() -> stream.subList(stalledAt, stream.size()).forEach(line -> run(replica, line)));

        assertThat(List.of(ReplyText.of(run(replica, "GET k")), ReplyText.of(run(replica, "HGET h f"))))
                .as("GET k and HGET h f after %s, with reads during a stall of 2 s", stream).containsExactly("2", "1");
    }

    @Example
    void aWritableReplicaStopsTrackingKeysThatAreNoLongerItsOwn() {
        List<Consumer<ScriptedServer>> changes = List.of(server -> run(server, "FLUSHDB"),
                server -> run(server, "SWAPDB 0 1"), server -> run(server, "SWAPDB 1 0"), server -> run(server, "SET k w"),
                server -> server.call("REPLICAOF NO ONE"));
        for (Consumer<ScriptedServer> change : changes) {
            ScriptedServer replica = server(Role.CONNECTED_REPLICA);
            run(replica, "SET k v EX 100");
            change.accept(replica);
            replica.passSeconds(1);
            assertThat(replica.info("slave_expires_tracked_keys")).isEqualTo("0");
        }
    }

    @Example
    void swappingOtherDatabasesKeepsALocalKeyTracked() {
        ScriptedServer replica = server(Role.CONNECTED_REPLICA);
        List.of("SET k v EX 100", "SET plain v", "SET other v", "SWAPDB 1 2").forEach(line -> run(replica, line));
        assertThat(replica.info("slave_expires_tracked_keys")).isEqualTo("1");
    }

    @Example
    void aRenamedLocalKeyStillExpires() {
        ScriptedServer replica = server(Role.CONNECTED_REPLICA);
        run(replica, "SET k v PX 500");
        run(replica, "RENAME k l");
        replica.passSeconds(1);
        assertThat(run(replica, "DBSIZE")).isEqualTo(Reply.integer(0));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aReplicasConnectionCannotUseTheKeyspace(@ForAll CommandFlag flag, @ForAll boolean isReplica) {
        ScriptedServer master = new ScriptedServer().withReplica(1);
        Command command = Command.named("any").flags(flag).runs((_, _) -> Reply.OK);
        boolean usesKeys = Set.of(CommandFlag.READONLY, CommandFlag.WRITE, CommandFlag.MAY_REPLICATE).contains(flag);
        assertThat(code(master.replication.gates().checkSender(master.session(isReplica ? 1 : 2), command, request("any"))))
                .isEqualTo(isReplica && usesKeys ? "ERR" : "pass");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void fieldTtlsNeverReachAReplicaThatLacksThem(@ForAll boolean isReadis) {
        ScriptedServer master = new ScriptedServer();
        List.of(1, 2).forEach(id -> master.call(id, "REPLCONF capa " + (isReadis ? "readis" : "eof")));
        master.withReplica(1);
        Map.of("hexpire h 1 FIELDS 1 f", true, "hsetex h FNX PX 1 FIELDS 1 f v", true, "hsetex h FIELDS 1 ex v", false,
                "hgetex h PERSIST", false, "hset h f v", false).forEach((line, setsTtl) -> {
                    Command command = Command.named(line.split(" ", 2)[0]).runs((_, _) -> Reply.OK);
                    assertThat(code(master.replication.gates().checkOldReplicas(master.session(3), command, request(line))))
                            .as(line).isEqualTo(setsTtl && !isReadis ? "ERR" : "pass");
                });
        run(master, "HSETEX h EX 100 FIELDS 1 f v");
        master.passSeconds(1);
        master.askFullSync(2);
        assertThat(master.info("connected_slaves")).isEqualTo(isReadis ? "2" : "0");
    }

    private static Reply run(ScriptedServer server, String line) {
        Request request = request(line);
        return Rooms.STORAGE.row(request.name().toLowerCase().toLatin1(), server.keyspace, server.clock).handler()
                .orElseThrow().handle(server.session(CLIENT), request);
    }

    /// For each replica, the ms since its last ACK.
    @Provide
    Arbitrary<List<Integer>> silences() {
        return Arbitraries.of(0, 1999, 2000, 3000).list().ofMaxSize(2);
    }
}
