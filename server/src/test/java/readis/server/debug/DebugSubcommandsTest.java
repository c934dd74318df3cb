package readis.server.debug;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.MessageFormatter;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.server.SteppedServer;
import readis.server.client.TestClient;
import readis.server.process.Log;

/// The subcommands of DEBUG that test suites use as tools, and so do not check themselves.
class DebugSubcommandsTest {

    private final SteppedServer server =
            SteppedServer.on(new LosingDisk(), "enable-debug-command yes", "enable-xray-command yes");
    private final TestClient client = server.connect();

    @Test
    void onlyDebugNeedsTheSetting() {
        TestClient other = SteppedServer.started().connect();

        assertThat(other.ask("DEBUG SLEEP 0")).startsWith("ERR DEBUG command not allowed");
        assertThat(other.ask("PING")).isEqualTo("PONG");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DIGEST x", "SLEEP", "SLEEP 0 0", "POPULATE", "POPULATE 1 k 1 x", "HELP x", "REPLICATE",
        "CLUSTERLINK CUT all id"})
    void wrongArgumentsLeadToTheHelp(String arguments) {
        assertThat(client.ask("DEBUG " + arguments)).endsWith("Try DEBUG HELP.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POPULATE -1                  | ERR value is out of range, must be positive
            HTSTATS -1                   | ERR Out of range database
            RELOAD NOSAVE NOW            | ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.
            RELOAD NOSAVE                | ERR Error trying to load the RDB dump, check server logs.
            CLUSTERLINK KILL all id      | ERR Debug option only available for cluster mode enabled setup!
            DROP-CLUSTER-PACKET-FILTER x | ERR value is not an integer or out of range
            PROTOCOL push                | ERR RESP2 is not supported by this command
            error MINE                   | MINE
            """)
    void errorsAreRedissOwn(String arguments, String error) {
        assertThat(client.send("DEBUG " + arguments)).isEqualTo(Reply.error(error));
    }

    @Test
    void populateAddsOnlyMissingKeys() {
        client.send("SET key:1 kept");

        assertThat(server.run("DEBUG POPULATE 0", "DEBUG POPULATE 3", "DEBUG POPULATE 1 a", "DEBUG POPULATE 1 b 8"))
                .isEqualTo("OK");

        assertThat(server.data()).isEqualTo(Map.of("0:key:0", "value:0", "0:key:1", "kept", "0:key:2", "value:2",
                "0:a:0", "value:0", "0:b:0", "value:0\0"));
    }

    @ParameterizedTest
    @CsvSource({"2, 2000", "0.25, 250", ".5, 500", "soon, 0"})
    void sleepTakesSeconds(String seconds, long millis) {
        long before = server.time.nanoTime();

        assertThat(client.send("DEBUG SLEEP " + seconds)).isEqualTo(Reply.OK);

        assertThat(Duration.ofNanos(server.time.nanoTime() - before)).hasMillis(millis);
    }

    @Test
    void logWritesItsMessage() {
        List<String> log = new ArrayList<>();

        Log.capture((text, values) -> log.add(MessageFormatter.basicArrayFormat(text, values)),
                () -> client.send("DEBUG LOG hello"));

        assertThat(log).containsExactly("DEBUG LOG: hello");
    }

    @Test
    void aPushPrecedesItsReply() {
        client.send("HELLO 3");

        assertThat(client.ask("DEBUG PROTOCOL push")).isEqualTo("Some real reply following the push reply");
        assertThat(client.takeReceived())
                .containsExactly(new Reply.Push(List.of(Reply.bulk("server-cpu-usage"), Reply.integer(42))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RELOAD                      | {0:k=new, 0:later=1}
            RELOAD NOSAVE               | {0:k=old}
            RELOAD NOSAVE NOFLUSH MERGE | {0:k=old, 0:later=1}
            """)
    void theOptionsOfAReloadDecideWhatStays(String arguments, String data) {
        assertThat(server.run("SET k old", "SAVE", "MSET k new later 1", "DEBUG " + arguments)).isEqualTo("OK");
        assertThat(server.data()).hasToString(data);
    }

    /// POPULATE's keys are not logged.
    @Test
    void loadaofKeepsOnlyWhatWasLogged() {
        SteppedServer logging = SteppedServer.on(new LosingDisk(), "appendonly yes", "enable-debug-command yes");

        assertThat(logging.run("SET k v", "DEBUG POPULATE 1", "DEBUG LOADAOF")).isEqualTo("OK");
        assertThat(logging.data()).containsOnlyKeys("0:k");
    }

    @Test
    void aReloadThatCannotSaveKeepsTheData() {
        server.run("SET k old", "SAVE", "SET k new");
        server.fillDisk();

        assertThat(client.ask("DEBUG RELOAD")).isEqualTo("ERR");
        assertThat(server.data()).containsEntry("0:k", "new");
    }

    @Test
    void objectReportsSharingAndTheSavedLength() {
        client.send("MSET shared 1 own hello");

        assertThat(client.ask("DEBUG OBJECT shared")).contains("refcount:2147483647 encoding:int serializedlength:2 ");
        assertThat(client.ask("DEBUG OBJECT own")).contains("refcount:1 encoding:embstr serializedlength:6 ");
    }

    @Test
    void htstatsShowsBothTablesAndTheirChains() {
        client.send("SET k v");

        assertThat(client.ask("DEBUG HTSTATS 0 FULL")).isEqualTo("""
                [Dictionary HT]
                Hash table 0 stats (main hash table):
                 table size: 4
                 number of elements: 1
                 different slots: 1
                 max chain length: 1
                 avg chain length (counted): 1.00
                 avg chain length (computed): 1.00
                 Chain length distribution:
                   0: 3 (75.00%)
                   1: 1 (25.00%)
                [Expires HT]
                Hash table 0 stats (main hash table):
                No stats available for empty dictionaries
                """);
    }

    @Test
    void aDigestOfValuesHasOneEntryPerKey() {
        client.send("MSET a 1 b 1");
        String zeros = "0".repeat(40);

        assertThat(client.ask("DEBUG DIGEST-VALUE a b missing")).matches("\\[(\\w{40}) \\1 " + zeros + "]");
        assertThat(List.of(client.ask("DEBUG DIGEST-VALUE a"), client.ask("DEBUG DIGEST")))
                .noneMatch(digest -> digest.contains(zeros));
    }

    @Test
    void aClientBlocksAgainAfterAnXray() {
        client.send("XRAY BLPOP jobs 0");

        assertThat(client.send("BLPOP jobs 0")).isEqualTo(Reply.NONE);
    }

    @Test
    void anXrayCountsOnlyTheBytesOfItsOwnCommand() {
        SteppedServer logging = SteppedServer.on(new LosingDisk(), "appendonly yes", "enable-xray-command yes");

        String trace = logging.run("SET k earlier", "XRAY SET k v");

        assertThat(trace).contains("aof-bytes=27 ", "replica-bytes=0 ");
    }
}
