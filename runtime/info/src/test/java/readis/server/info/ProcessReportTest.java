package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When the files of `/proc` are read.
class ProcessReportTest {

    @TempDir
    private Path proc;

    @Test
    void aFileIsReadAgainOnlyAfterATick() throws IOException {
        Path statm = Files.createDirectory(proc.resolve("self")).resolve("statm");
        ProcessReport report = new ProcessReport(proc);
        Files.writeString(statm, "100 1 0\n");
        assertThat(report.residentBytes()).hasValue(4096);
        Files.writeString(statm, "100 2 0\n");
        assertThat(report.residentBytes()).hasValue(4096);
        report.tick();
        assertThat(report.residentBytes()).hasValue(8192);
    }

    @Test
    void withoutProcTheResidentSizeIsUnknown() {
        assertThat(new ProcessReport(proc).residentBytes()).isEmpty();
    }
}
