package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.Processes;
import readis.build.RedisPrograms;
import readis.client.RealRedis.Outcome;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;

/// Each row is a command line, for which our client and redis-cli must have the same stdout, stderr and exit status.
///
/// A row is written as for a shell: `NAME=value` first sets a variable, and `<<< text` last is the standard input.
class OptionsOracleTest {

    private static final String DATA = """
            ACL SETUSER ann on >-xQ7v >@secret >--help >p@ss:/w ">\\xff" +@all ~*
            ACL SETUSER guest on nopass +@all ~*
            ACL SETUSER limited on >pw +@all ~* -scan -dbsize -subscribe -monitor
            ACL SETUSER sizeless on >pw +@all ~* -llen
            ACL SETUSER typeless on >pw +@all ~* -type
            DEBUG POPULATE 27 user
            SET "two words\\n\\xff" "a \\"long\\", value\\r\\n"
            RPUSH list a b c
            HSET hash f 1 g 2
            SADD set x
            ZADD zset 1.5 m
            SELECT 2
            XADD stream 1-1 f v
            MSET a "" b "" c "" d "" e "" f "" g "" h 1
            CONFIG SET repl-diskless-sync-delay 0
            DEBUG RELOAD
            """;

    @TempDir
    static Path folder;
    private static RealRedis redis;

    @BeforeAll
    static void start() throws Exception {
        redis = RealRedis.start();
        assertThat(OurClient.run(Map.of(), DATA, words("")).out()).doesNotContain("ERR");
        Files.writeString(folder.resolve("echo.lua"), "return {#KEYS, KEYS, ARGV}");
        Files.writeString(folder.resolve("broken.lua"), "return redis.error_reply('MY error')");
    }

    @AfterAll
    static void stop() {
        if (redis != null) {
            redis.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "--user ann -a -xQ7v ACL WHOAMI", "--user ann --pass @secret ACL WHOAMI", "-a --help --user ann ACL WHOAMI",
        "--user ann -a wrong -a -xQ7v ACL WHOAMI", "--user -n -a -- PING", "--user ann ACL WHOAMI",
        "REDISCLI_AUTH=-xQ7v --user ann ACL WHOAMI", "REDISCLI_AUTH=wrong --user ann -a @secret ACL WHOAMI",
        "REDISCLI_AUTH=-xQ7v -u redis://127.0.0.1:PORT --user ann ACL WHOAMI",
        "REDISCLI_AUTH=wrong -u redis://ann:-xQ7v@127.0.0.1:PORT ACL WHOAMI",
        "-u redis://127.0.0.1:PORT --user ann -a -xQ7v ACL WHOAMI", "--user ann -u redis://-xQ7v@127.0.0.1 ACL WHOAMI",
        "-u redis://ann:wrong@127.0.0.1 -a -xQ7v ACL WHOAMI", "-a wrong -u redis://ann:-xQ7v@127.0.0.1 ACL WHOAMI",
        "-u redis://guest:-xQ7v@127.0.0.1 --user ann ACL WHOAMI", "-u redis://guest:@127.0.0.1 ACL WHOAMI",
        "-u redis://ann:p%40ss:/w@127.0.0.1 ACL WHOAMI", "-u redis://ann:%ff@127.0.0.1 ACL WHOAMI",
        "-u redis://:a%zz@127.0.0.1 PING", "-u redis://:a%@127.0.0.1 PING", "-u http://127.0.0.1 PING",
        "-u redis://127.0.0.1:70000 PING", "-u redis://127.0.0.1:PORT/2?x=y DBSIZE",
        "-n 1 -u redis://127.0.0.1/2 DBSIZE", "-u redis://127.0.0.1/1 -n 2 DBSIZE", "-n 2 -u redis://127.0.0.1 DBSIZE",
        "-p 1 -u redis://127.0.0.1:PORT PING", "-n -1 PING"})
    void connectionOptions(String row) throws Exception {
        assertSameOutcome(row);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "--bogus PING", "-t 1 PING", "-", "-p", "--pattern", "-x -X t ECHO t", "-X t ECHO u",
        "-X -t ECHO -t <<< text", "-x -r 2 ECHO <<< text", "-r 3 -n 1 INCR n", "-r 0 PING", "-r 2 -i 0.01 PING",
        "-r 2 -i .001 INFO cluster", "-r 2 FOO", "-e -r -1 FOO", "-r 3 -i 0.001 <<< PING", "-e <<< 'FOO'",
        "--csv LRANGE list 0 -1", "--csv MGET \"two words\\n\" user:1", "--csv FOO", "--csv -3 HGETALL hash",
        "--csv INFO cluster", "--csv <<< \"PING\\nLLEN list\"", "--csv --raw PING", "--json --csv HGETALL hash",
        "--raw --no-raw ECHO x", "FAKETTY=1 LRANGE list 0 -1", "-d , LRANGE list 0 -1", "-d - -D -- -3 HGETALL hash",
        "-D '' ECHO x", "--no-raw -d , LRANGE list 0 -1",
        "-e --user limited -a pw SUBSCRIBE c", "--user limited -a pw SUBSCRIBE c", "--no-raw SUBSCRIBE",
        "-e --user limited -a pw MONITOR", "--user limited -a pw MONITOR"})
    void commandsAndOutput(String row) throws Exception {
        assertSameOutcome(row);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "--eval DIR/echo.lua", "--eval DIR/echo.lua k l", "--eval DIR/echo.lua k l , a , -b", "--eval DIR/echo.lua , a",
        "--eval DIR/echo.lua k, a", "--eval DIR/echo.lua --csv -r 2 k ,", "--eval DIR/broken.lua",
        "-e --eval DIR/broken.lua", "--eval DIR/missing.lua", "-n 99 --eval DIR/echo.lua",
        "--user ann -a wrong --eval DIR/echo.lua",
        "--scan", "--scan --no-raw", "--scan --csv", "--scan -3 -n 2", "--scan -n 5", "--pattern user:1* --scan",
        "--scan --pattern -x", "--scan --quoted-pattern '\"*\\xff\"'", "--scan --count 1 -i 0.001", "--scan --count 0",
        "--scan -n 99", "--scan --user ann -a wrong", "--scan --user limited -a pw", "--scan -p 1",
        "--bigkeys", "--bigkeys -n 2 -i 0.01", "--bigkeys -n 5", "--bigkeys --pattern *s* --count 3", "--scan --bigkeys",
        "--bigkeys --user limited -a pw", "--bigkeys --user sizeless -a pw", "--bigkeys --user typeless -a pw",
        "--pipe", "--pipe -n 1 <<< \"*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\nn\\r\\nINCR n\\nINCR n\"",
        "--pipe <<< \"FOO\\nPING\\nGET list\\n\"", "--pipe --pipe-timeout 0 -3 <<< PING", "--pipe -n 99 <<< PING"})
    void modes(String row) throws Exception {
        assertSameOutcome(row);
    }

    /// Snapshots differ in their timestamps, and so in their lengths.
    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void aDownloadedSnapshotIsValid(String diskless) throws Exception {
        OurClient.run(Map.of(), "", words("CONFIG SET repl-diskless-sync " + diskless));
        Outcome theirs = RealRedis.redisCli(Map.of(), "", words("--rdb DIR/dump.rdb"));
        Files.writeString(folder.resolve("dump.rdb"), "an older and longer file".repeat(1000));

        Outcome ours = OurClient.run(Map.of(), "", words("--rdb DIR/dump.rdb"));

        assertThat(ours.toString().replaceAll("[0-9]+ bytes", ""))
                .isEqualTo(theirs.toString().replaceAll("[0-9]+ bytes", ""));
        byte[] snapshot = Files.readAllBytes(folder.resolve("dump.rdb"));
        assertThat(snapshot[snapshot.length - 9]).as("the EOF opcode, before the checksum").isEqualTo((byte) 0xff);
        String file = folder.resolve("dump.rdb").toString();
        assertThat(Processes.run(new ProcessBuilder(RedisPrograms.path("redis-check-rdb"), file)).output())
                .contains("Checksum OK");
    }

    private static void assertSameOutcome(String row) throws Exception {
        List<String> words = words(row);
        Map<String, String> environment = new HashMap<>();
        if (words.get(2).matches("[A-Z_]+=.*")) {
            String[] variable = words.remove(2).split("=", 2);
            environment.put(variable[0], variable[1]);
        }
        String input = words.contains("<<<") ? words.removeLast() : "";
        words.remove("<<<");
        Outcome theirs = RealRedis.redisCli(environment, input, words);
        Outcome theirCounter = takeCounter();
        Outcome ours = OurClient.run(environment, input, words);

        assertThat(normalized(ours)).as(row).isEqualTo(normalized(theirs));
        assertThat(takeCounter()).as("the effect of %s", row).isEqualTo(theirCounter);
    }

    /// The only key that rows may write.
    private static Outcome takeCounter() {
        return OurClient.run(Map.of(), "", words("-n 1 GETDEL n"));
    }

    /// In the report of `--bigkeys`, the banner is worded differently. The types are in the order of redis-cli's hash table,
    /// where lists and hashes change places if there are no keys.
    private static Outcome normalized(Outcome outcome) {
        String out = outcome.out().replaceAll("(?m)^# .*(SCAN|sec|[Ss]canning).*$", "#")
                .replaceAll("(?m)^(0 hashs .*\n)(0 lists .*\n)", "$2$1");
        return new Outcome(out, outcome.err(), outcome.status());
    }

    private static List<String> words(String row) {
        String line = ("-p PORT " + row).replace("PORT", Integer.toString(redis.port())).replace("DIR", folder.toString());
        return new ArrayList<>(InlineWords.split(Bytes.of(line)).orElseThrow().stream().map(Bytes::toString).toList());
    }
}
