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
        Path status = Files.createDirectory(proc.resolve("self")).resolve("status");
        ProcessReport report = new ProcessReport(proc);
        Files.writeString(status, "Name:\tjava\nVmHWM:\t      64 kB\nVmRSS:\t       4 kB\n");
        assertThat(report.residentBytes()).hasValue(4096);
        Files.writeString(status, "Name:\tjava\nVmHWM:\t      64 kB\nVmRSS:\t       8 kB\n");
        assertThat(report.residentBytes()).hasValue(4096);
        report.tick();
        assertThat(report.residentBytes()).hasValue(8192);
    }

    @Test
    void withoutProcTheResidentSizeIsUnknown() {
        assertThat(new ProcessReport(proc).residentBytes()).isEmpty();
    }
}
