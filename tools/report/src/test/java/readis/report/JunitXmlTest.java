package readis.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.report.Report.Item;

class JunitXmlTest {

    @Test
    void theSuiteCountsItsCasesAndEachFailureNamesItsPoints() {
        Report report = new Report("demo", "A server", "stage", List.of(
                new Item("1", "PING", 10, true, List.of(), "", false, 5),
                new Item("2", "ECHO", 20, true, List.of(), "", false, 0),
                new Item("3", "SET", 30, false, List.of(), "no reply", false, 1500)), "", "");

        assertThat(ReportFiles.junit(report)).containsSubsequence(
                "<testsuite name=\"A server\" tests=\"3\" failures=\"1\">",
                "<testcase classname=\"demo\" name=\"stage 1: PING\" time=\"0.005\">",
                "<testcase classname=\"demo\" name=\"stage 3: SET\" time=\"1.5\">",
                "<failure message=\"0 of 30 points\">no reply</failure>").containsOnlyOnce("<failure");
    }
}
