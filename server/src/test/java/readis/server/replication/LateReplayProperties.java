package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;

/// Replays a master's writes after every short TTL in them has passed: on a paused replica with other limits, and from the
/// AOF. The commands are those that read the clock, an expired key or field, or an encoding limit.
class LateReplayProperties {

    /// `@` and `#` stand for two different keys, `<dump>` for a payload. `PASS` lets 30 ms pass.
    private static final List<List<String>> FAMILIES = Stream.of("""
            SET @ 1 PX 50; PSETEX @ 50 1; GETEX @ PX 50; RESTORE @ 50 <dump> REPLACE; RESTORE @ 50 <dump>; SET @ 2 NX
            SET @ 3 XX KEEPTTL; GETEX @ PERSIST; INCR @; INCRBYFLOAT @ 1; APPEND @ 1; MSETNX @ 1 # 2; GETDEL @
            BITOP OR @ @ #; SET @ 1 PXAT 1; GETEX @ PXAT 1; RESTORE @ 1 <dump> ABSTTL REPLACE""", """
            HSET @ f 1 g 2; HSETEX @ PX 50 FIELDS 1 f 1; HPEXPIRE @ 50 FIELDS 2 f g; HPERSIST @ FIELDS 1 f; HSETNX @ f 5
            HEXPIRE @ 900 GT FIELDS 1 f; HGETEX @ PX 50 FIELDS 1 g; HGETEX @ PERSIST FIELDS 1 g; HINCRBY @ f 1; HDEL @ g
            HINCRBYFLOAT @ f 1; HSETEX @ FNX FIELDS 1 f 7; HSETEX @ KEEPTTL FIELDS 1 f 8; HGETDEL @ FIELDS 1 g
            SORT names BY nosort GET *->f STORE sorted; SORT names BY *->f STORE sorted; HPEXPIRE @ 0 FIELDS 1 f""", """
            SADD @ 3 1 2 10; SPOP @; SPOP @ 2; SMOVE @ # 1; SUNIONSTORE @ @ #; ZUNIONSTORE z 2 @ #
            SORT @ BY nosort STORE sorted; SORT @ BY missing* STORE sorted""", """
            XADD @ * f v; XADD @ MAXLEN ~ 1 * f v; XTRIM @ MAXLEN ~ 1; XADD @ NOMKSTREAM * f v""")
            .map(family -> List.of((family + """
                    ; PASS; PASS; PASS; PEXPIRE @ 50; PEXPIRE @ 50 NX; EXPIRE @ 900 GT; PERSIST @; PERSIST @; RENAMENX @ #
                    COPY @ #; COPY @ # REPLACE; MOVE @ 1""").split("; |\n"))).toList();

    @Property(tries = 25, edgeCases = EdgeCasesMode.NONE)
    @Law("REP-15")
    void replayGivesTheMastersData(@ForAll("commands") List<String> commands) {
        InMemoryServers world = new InMemoryServers(1);
        InMemoryServer master = world.start("192.0.2.1", "appendonly yes");
        InMemoryServer replica = world.start("192.0.2.2", "replicaof 192.0.2.1 6379", "hash-max-listpack-entries 0",
                "set-max-intset-entries 0", "set-max-listpack-entries 0", "stream-node-max-entries 1",
                "propagation-error-behavior panic");
        List.of("DEBUG SET-ACTIVE-EXPIRE 0", "SET payload 9", "RPUSH names a b", "WAIT 1 0").forEach(master::call);
        String dump = master.text("DUMP payload").chars().mapToObj("\\x%02x"::formatted)
                .collect(Collectors.joining("", "\"", "\""));
        replica.call("CLIENT PAUSE 1000000 WRITE");
        for (int i = 0; i < commands.size(); i++) {
            if (commands.get(i).equals("PASS")) {
                world.runFor(Duration.ofMillis(30));
            } else {
                master.call(commands.get(i).replace("<dump>", dump));
                preserve(master, i);
            }
        }
        master.call("DEBUG SET-ACTIVE-EXPIRE 1");
        world.runFor(Duration.ofSeconds(1));
        replica.call("CLIENT UNPAUSE");
        world.runFor(Duration.ofSeconds(1));
        Reply expected = master.call("DEBUG DIGEST");
        assertThat(replica.call("DEBUG DIGEST")).as("the replica").isEqualTo(expected);
        assertThat(master.call("DEBUG LOADAOF")).isEqualTo(Reply.OK);
        assertThat(master.call("DEBUG DIGEST")).as("the AOF").isEqualTo(expected);
    }

    /// Copies intermediate values, so that a later write or expiration cannot hide a difference.
    private static void preserve(InMemoryServer master, int step) {
        List.of("COPY a a" + step, "PERSIST a" + step, "RENAME sorted sorted" + step).forEach(master::call);
    }

    @Provide
    Arbitrary<List<String>> commands() {
        return Combinators.combine(FAMILIES.stream().map(LateReplayProperties::phase).toList())
                .as(phases -> phases.stream().flatMap(phase -> Stream.concat(phase.stream(), Stream.of("DEL a b")))
                        .toList());
    }

    private static Arbitrary<List<String>> phase(List<String> family) {
        return Combinators.combine(Arbitraries.of(family), Arbitraries.of("ab", "ba"))
                .as((line, keys) -> line.replace('@', keys.charAt(0)).replace('#', keys.charAt(1)))
                .list().ofMaxSize(100).withSizeDistribution(RandomDistribution.uniform());
    }
}
