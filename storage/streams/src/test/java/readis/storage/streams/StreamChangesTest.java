package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.TestDatabase;

/// What `cases.txt` cannot compare with Redis: which changes end a WATCH, the counters that differ, and defaults.
class StreamChangesTest {

    private final TestDatabase database =
            new TestDatabase().given("XADD a 1 f v", "XADD a 2 f v", "XGROUP CREATE a g 0", "XCLAIM a g p 0 1 FORCE");

    @ParameterizedTest
    @CsvSource({"XADD a 3 f v, true, 1", "XDEL a 1 2, true, 2", "XTRIM a MAXLEN 0, true, 2", "XSETID a 9, false, 1",
        "XGROUP CREATE b g 0 MKSTREAM, true, 1", "XGROUP CREATE a h 0 MKSTREAM, false, 1", "XGROUP SETID a g 1, false, 1",
        "XGROUP DESTROY a g, false, 1", "XGROUP CREATECONSUMER a g q, false, 1", "XGROUP DELCONSUMER a g p, false, 1",
        "XREADGROUP GROUP g q STREAMS a >, false, 4", "XREADGROUP GROUP g p STREAMS a 0, false, 1",
        "XDELEX a DELREF IDS 1 1, true, 2", "XACKDEL a g IDS 1 1, true, 2"})
    void onlyAChangeOfTheEntriesEndsAWatch(String command, boolean endsWatch, long changes) {
        List<Boolean> ends = new ArrayList<>();
        database.keyspace().listen(event -> ends.add(event.kind().isChange()));
        assertThat(database.execute(command).changes()).isEqualTo(changes);
        assertThat(ends.contains(true)).isEqualTo(endsWatch);
    }

    @ParameterizedTest
    @CsvSource({"XREAD STREAMS none 0, 1", "XAUTOCLAIM none g p 0 0, 1", "XAUTOCLAIM none g p x 0, 0"})
    void aValidReadOfAMissingKeyIsOneMiss(String command, long misses) {
        database.run(command);
        assertThat(database.keyspace().misses()).isEqualTo(misses);
    }

    @ParameterizedTest
    @CsvSource({"0, 10000", "1, 100", "100, 10000", "10001, 1000000"})
    void approximateTrimmingRemovesAHundredNodesByDefault(long nodeEntries, long limit) {
        assertThat(SmallNodes.of(nodeEntries).trimming()).isEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource({"XTRIM a MAXLEN = 0 LIMIT 1, 0", "XADD a MAXLEN = 1 LIMIT 1 3 f v, 1", "XADD a IDMP p i 3 f v, 3",
        "XADD a IDMPAUTO p 3 f v, 3"})
    void onlyAReplayMayUseWhatRedisPropagates(String command, long length) {
        assertThat(ReplyText.of(database.run(command))).startsWith("ERR");
        assertThat(database.text("XLEN a")).isEqualTo("2");
        database.execute(Session.forReplay(), Request.of(command.split(" ")));
        assertThat(database.text("XLEN a")).isEqualTo(String.valueOf(length));
    }
}
