package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static readis.build.Await.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Errors;
import readis.server.Oracle;
import readis.server.WireClient;

/// Each difference of `docs/manual/differences.md` that no comparison meets is shown here, on both servers: a row that is no
/// longer true fails.
class DifferencesOracleTest extends OnBothServers {

    DifferencesOracleTest() {
        super("--client-query-buffer-limit", "1mb", "--enable-debug-command", "yes");
    }

    @Test
    void allCommandsAreBuilt() {
        assertThat(((Reply.Array) toReadis.call("COMMAND LIST")).items())
                .containsAll(((Reply.Array) toRedis.call("COMMAND LIST")).items());
    }

    @Test
    void someCommandsAreNewerThanTheOracle() {
        List<Command> lacking = readis.server().table().all().filter(this::oracleLacks).toList();
        assertThat(lacking.stream().filter(command -> command.module().isEmpty() && !Differences.isListedAsNewer(command)))
                .map(Differences::asOnThePage)
                .as("redis-server 7.2 lacks these: add them to the row newer-commands of docs/manual/differences.md")
                .isEmpty();
        assertThat(differences.named("newer-commands").names())
                .as("the row newer-commands of docs/manual/differences.md must name only commands that Readis adds")
                .isSubsetOf(lacking.stream().map(Differences::asOnThePage).toList());
        assertThat(readis.server().table().all().filter(Differences::isNewerThanOracle))
                .as("commands that the comparisons leave out").isSubsetOf(lacking);
    }

    @Test
    void deadlinesOfFieldsAreToldByInfo() {
        differences.named("newer-figures");
        List.of(toRedis, toReadis).forEach(client -> client.call("HSET h f v"));
        toReadis.call("HEXPIRE h 9 FIELDS 1 f");
        assertThat(text(toRedis.call("INFO keyspace"))).doesNotContain("subexpiry");
        assertThat(text(toReadis.call("INFO keyspace"))).contains("subexpiry=1");
        assertThat(text(toRedis.call("INFO stats"))).doesNotContain("expired_subkeys");
        assertThat(text(toReadis.call("INFO stats"))).contains("expired_subkeys:0");
    }

    @Test
    void notTooManyMembersAreDrawnAtOnce() {
        differences.named("many-draws");
        for (WireClient client : List.of(toRedis, toReadis)) {
            client.call("SADD s a");
        }
        assertThat(((Reply.Array) toRedis.call("SRANDMEMBER s -1048577")).items()).hasSize(1048577);
        assertThat(((Reply.Array) toReadis.call("SRANDMEMBER s -1048576")).items()).hasSize(1048576);
        assertThat(toReadis.call("SRANDMEMBER s -1048577")).isEqualTo(Errors.OUT_OF_RANGE);
    }

    @Test
    void membersAreNotDrawnWithoutEnd() {
        differences.named("zrandmember-draws");
        Stream.of(toRedis, toReadis).forEach(client -> client.call("ZADD z 1 a"));
        assertThat(toRedis.call("ZRANDMEMBER z -1048577")).isInstanceOf(Reply.Array.class);
        assertThat(toReadis.call("ZRANDMEMBER z -1048577")).isEqualTo(Errors.OUT_OF_RANGE);
    }

    @Test
    void aRequestAboveTheLimitIsToldSo() {
        differences.named("query-buffer-limit");
        String announcement = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1100000\r\n";
        assertThat(answered(toReadis, announcement))
                .isEqualTo("-ERR Protocol error: request exceeds client-query-buffer-limit\r\n");
        assertThat(answered(toRedis, announcement + "v".repeat(1_100_000))).isEmpty();
    }

    @Test
    void aWrongPasswordIsAlwaysToldSo() {
        differences.named("unanswered-auth");
        String behindAnother = "PING\r\nAUTH other x\r\nQUIT\r\n";
        assertThat(answered(toRedis, behindAnother)).isEqualTo("+PONG\r\n+OK\r\n");
        assertThat(answered(toReadis, behindAnother)).contains("-WRONGPASS");
    }

    @Test
    void bulkStringsAreSmallerThanAnArray() {
        differences.named("bulk-length");
        assertThat(toRedis.call("CONFIG SET proto-max-bulk-len 1").toString())
                .contains("9223372036854775807 inclusive");
        assertThat(toReadis.call("CONFIG SET proto-max-bulk-len 1").toString())
                .contains("2147483647 inclusive");
    }

    @Test
    void onlyThisMachineIsListenedTo() {
        differences.named("bind-default");
        assertThat(toRedis.call("CONFIG GET bind")).isEqualTo(Reply.array(Reply.bulk("bind"), Reply.bulk("* -::*")));
        assertThat(toReadis.call("CONFIG GET bind")).isEqualTo(Reply.array(Reply.bulk("bind"), Reply.bulk("127.0.0.1")));
    }

    @Test
    void allAddressesOfTheNewInternetAreThoseOfTheOldOneToo() throws IOException {
        differences.named("all-addresses");
        InetAddress loopback6 = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(loopback6) != null, "no IPv6 on this machine");
        for (WireClient client : List.of(toRedis, toReadis)) {
            assertThat(client.call("CONFIG SET bind ::*")).isEqualTo(Reply.OK);
        }
        for (int port : List.of(oracle.port(), readis.port())) {
            new Socket(loopback6, port).close();
        }
        assertThatThrownBy(() -> new Socket("127.0.0.1", oracle.port())).isInstanceOf(ConnectException.class);
        new Socket("127.0.0.1", readis.port()).close();
    }

    @Test
    void theNumberOfASocketIsNotKnown() {
        differences.named("client-descriptor");
        assertThat(text(toRedis.call("CLIENT INFO"))).containsPattern(" fd=[0-9]+ ");
        assertThat(text(toReadis.call("CLIENT INFO"))).contains(" fd=-1 ");
    }

    @Test
    void atTheStartPortZeroIsAnyPort() {
        differences.named("port-zero");
        assertThat(Oracle.startInVain("--port", "0")).contains("Configured to not listen anywhere, exiting.");
        assertThat(toReadis.call("CONFIG GET port"))
                .isEqualTo(Reply.array(Reply.bulk("port"), Reply.bulk(String.valueOf(readis.port()))));
        for (WireClient client : List.of(toRedis, toReadis)) {
            assertThat(client.call("CONFIG SET port 0")).isEqualTo(Reply.OK);
        }
        for (int port : List.of(oracle.port(), readis.port())) {
            assertThatThrownBy(() -> new Socket("127.0.0.1", port)).isInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEBUG", "SCRIPT"})
    void helpTellsOfNothingThatIsMissing(String command) {
        differences.named("help-lists");
        Set<String> told = subcommands(toReadis.call(command + " HELP"));
        Set<String> inRedis = subcommands(toRedis.call(command + " HELP"));
        assertThat(inRedis).isNotEqualTo(told);
        assertThat(told).filteredOn(name -> !inRedis.contains(name)).map(name -> command + " " + name)
                .as("redis-server 7.2 lacks these: add them to the row help-lists of docs/manual/differences.md")
                .isSubsetOf(differences.named("help-lists").names());
    }

    /// The words in capitals at the beginning of the lines of a HELP.
    private static Set<String> subcommands(Reply help) {
        return ((Reply.Array) help).items().stream().skip(1).map(line -> ((Reply.Simple) line).text().toString())
                .filter(line -> !line.startsWith(" ")).map(line -> line.split(" ")[0]).collect(Collectors.toSet());
    }

    /// The oracle has no module to load, so only Readis is asked.
    @Test
    void helloListsNoModules() {
        differences.named("hello-modules");
        assertThat(toReadis.call("MODULE LIST").toString()).contains("tagging");
        assertThat(((Reply.Array) toReadis.call("HELLO 2")).items()).endsWith(Reply.bulk("modules"), Reply.EMPTY_ARRAY);
    }

    @Test
    void thePictureIsOnlySigned() {
        differences.named("lolwut");
        for (String version : List.of("5", "6")) {
            assertThat(text(toRedis.call("LOLWUT VERSION " + version)).lines().count()).isGreaterThan(5);
            assertThat(text(toReadis.call("LOLWUT VERSION " + version))).isEqualTo("Redis ver. 7.2.4\n");
        }
    }

    @Test
    void aSizeThatIsTooLargeIsNoSmallOne() {
        differences.named("memory-sizes");
        String name = "client-query-buffer-limit";
        assertThat(toRedis.call("CONFIG SET " + name + " 17179869185gb")).isEqualTo(Reply.OK);
        assertThat(toRedis.call("CONFIG GET " + name).toString()).contains("1073741824");
        assertThat(toReadis.call("CONFIG SET " + name + " 17179869185gb").toString()).contains("must be between");
    }

    @Test
    void onlyDataAndBuffersCountAsUsed() {
        differences.named("used-memory");
        String redis = text(toRedis.call("INFO memory"));
        String readis = text(toReadis.call("INFO memory"));
        assertThat(redis).containsPattern("used_memory:[0-9]{6,}\r").doesNotContain("java_heap_used");
        assertThat(readis).containsPattern("used_memory:[0-9]{4,5}\r").containsPattern("java_heap_used:[0-9]{7,}\r");
    }

    @Test
    void aKeyWeighsWhatItTakesInTheHeap() {
        differences.named("memory-usage");
        List.of(toRedis, toReadis).forEach(client -> client.call("SET key 0123456789"));
        assertThat(toRedis.call("MEMORY USAGE key")).isNotEqualTo(Reply.integer(80));
        for (String options : List.of("", " SAMPLES 0", " samples 3 SAMPLES 1")) {
            assertThat(toReadis.call("MEMORY USAGE key" + options)).isEqualTo(Reply.integer(80));
        }
        for (String options : List.of("nobody", "nobody SAMPLES 5", "key SAMPLES", "key SAMPLES -1", "key SAMPLES x",
                "key SAMPLES 1 FOO", "key 1", "", "nobody FOO")) {
            assertThat(toReadis.call("MEMORY USAGE " + options)).isEqualTo(toRedis.call("MEMORY USAGE " + options));
        }
    }

    @Test
    void anObjectTellsOnlyWhatIsKnown() {
        differences.named("debug-figures");
        for (String write : List.of("SET k v", "SET k abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789",
                "SET k 12345", "HSET k f v", "SADD k 1 2 3", "ZADD k 1 a 2.5 b", "XADD k 1-1 f v")) {
            List.of(toRedis, toReadis).forEach(client -> client.call("DEL k"));
            List.of(toRedis, toReadis).forEach(client -> client.call(write));
            assertThat(told(toReadis)).as(write).isEqualTo(told(toRedis));
        }
        List.of(toRedis, toReadis).forEach(client -> client.call("SET k v"));
        assertThat(toRedis.call("DEBUG SDSLEN k").toString()).contains("val_sds_len:1", "val_zmalloc:");
        assertThat(toReadis.call("DEBUG SDSLEN k").toString()).contains("val_sds_len:1").doesNotContain("zmalloc");
    }

    /// What DEBUG OBJECT says, without address and moment.
    private static String told(WireClient client) {
        return client.call("DEBUG OBJECT k").toString()
                .replaceAll("at:0x[0-9a-f]+", "")
                .replaceAll("(lru|lru_seconds_idle):\\d+", "$1")
                .replaceAll("refcount:\\d+", "")
                .replaceAll(" ql_listpack_max:-?\\d+", "");
    }

    @Test
    void repliesWaitForAClientThatDoesNotFetchThem() {
        String large = "x".repeat(1_000_000);
        try (WireClient slowAtRedis = oracle.connect(); WireClient slowAtReadis = readis.connect()) {
            toRedis.call(Request.of("SET", "large", large));
            toReadis.call(Request.of("SET", "large", large));
            slowAtRedis.send("GET large\r\n".repeat(100));
            slowAtReadis.send("GET large\r\n".repeat(100));
            awaitClient(toRedis, " omem=[0-9]{8,} .* events=rw ");
            awaitClient(toReadis, " omem=[0-9]{8,} .* events=rw ");
        }
    }

    /// Waits until CLIENT LIST shows a client like this.
    private static void awaitClient(WireClient client, String pattern) {
        Pattern wanted = Pattern.compile(pattern);
        await(() -> wanted.matcher(text(client.call("CLIENT LIST"))).find());
    }

    private static String text(Reply reply) {
        return ((Reply.Bulk) reply).value().toString();
    }
}
