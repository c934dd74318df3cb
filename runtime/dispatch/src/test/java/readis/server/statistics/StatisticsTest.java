package readis.server.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.InfoPage;

class StatisticsTest {

    private final Statistics statistics = new Statistics(() -> 0);

    @Test
    void errorsAreCountedByTheirCode() {
        statistics.failed(Reply.error("ERR syntax error"));
        statistics.failed(Reply.error("ERR no such key"));
        assertThat(report().sections().get("Errorstats")).containsEntry("errorstat_ERR", "count=2");
    }

    @Test
    void aCodeIsAShortFirstWordInUtf8() {
        for (String text : List.of("Größe falsch", "ä".repeat(15) + " x", "ä".repeat(15) + "a x", "ALONE")) {
            statistics.failed(new Reply.Error(Bytes.of(text)));
        }
        assertThat(report().text("Errorstats").lines()).containsExactly("# Errorstats", "errorstat_ERR:count=2",
                "errorstat_Größe:count=1", "errorstat_" + "ä".repeat(15) + ":count=1");
    }

    @Test
    void everNewCodesDoNotFillTheMemory() {
        for (int i = 0; i < 1000; i++) {
            statistics.failed(Reply.error("CODE" + i + " failed"));
        }
        statistics.failed(Reply.error("CODE0 failed"));
        assertThat(report().sections().get("Errorstats")).hasSize(128).containsEntry("errorstat_CODE0", "count=2");
        assertThat(report().sections().get("Stats")).containsEntry("total_error_replies", "1001");
    }

    private InfoPage report() {
        InfoPage page = new InfoPage();
        statistics.report(page);
        return page;
    }
}
