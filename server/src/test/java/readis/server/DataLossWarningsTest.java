package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.MessageFormatter;
import readis.persistence.LosingDisk;
import readis.server.process.Log;

/// The log warns of settings that are valid but endanger the data, and its advice works.
class DataLossWarningsTest {

    private SteppedServer server = SteppedServer.started();

    @Test
    void anIgnoredAofOfAnotherProgramIsNamedAndCanBeKept() {
        assertThat(restart("appendonly no")).isEmpty();
        assertThat(restart("appendonly yes", "appenddirname journal")).isEmpty();
        server.run("SET k v");
        server.machine.delete(LosingDisk.root().resolve("journal/appendonly.aof.manifest.dump.rdb.order"));

        assertThat(restart("appendonly no", "appenddirname journal")).singleElement().asString()
                .contains(LosingDisk.root().resolve("journal").toString(), "restart with appendonly yes");
        assertThat(server.data()).isEmpty();

        server.run("SHUTDOWN");
        assertThat(restart("appendonly yes", "appenddirname journal")).isEmpty();
        assertThat(server.run("GET k")).isEqualTo("v");
    }

    @Test
    void theSingleFileOfRedis6IsAnAofToo() throws IOException {
        server.run("SET k v", "SAVE");
        server.machine.rename(SteppedServer.RDB, LosingDisk.root().resolve("appendonly.aof"));

        assertThat(restart("appendonly no")).singleElement().asString().contains("appendonly.aof");
        server.run("SAVE");
        assertThat(restart("appendonly yes")).isEmpty();
        assertThat(server.run("GET k")).isEqualTo("v");
    }

    /// The heap of a [SteppedServer] is 1024 MB.
    @Test
    void eachMaxmemoryAboveTwoThirdsOfTheHeapIsReportedOnce() {
        assertThat(setMaxmemory("682mb")).isEmpty();
        assertThat(setMaxmemory("683mb")).singleElement().asString().contains("is 683 MB", "only 682 MB", "-Xmx");
        assertThat(setMaxmemory("2gb")).singleElement().asString().contains("is 2048 MB", "only 682 MB");
        assertThat(setMaxmemory("0")).isEmpty();
    }

    private List<String> setMaxmemory(String size) {
        return logged("maxmemory", () -> {
            server.run("CONFIG SET maxmemory " + size);
            server.runFor(500);
        });
    }

    private List<String> restart(String... settings) {
        return logged("Ignoring", () -> server = SteppedServer.on(server.machine.kill(), settings));
    }

    private static List<String> logged(String word, Runnable work) {
        List<String> log = new ArrayList<>();
        Log.capture((text, values) -> log.add(MessageFormatter.basicArrayFormat(text, values)), work);
        return log.stream().filter(line -> line.contains(word)).toList();
    }
}
