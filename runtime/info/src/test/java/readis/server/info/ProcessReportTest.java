package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.command.InfoPage;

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

    /// The program's name may contain spaces and parentheses. Times are in hundredths of a second.
    @Test
    void cpuTimesAreFields14To17OfStat() throws IOException {
        String start = "7 (a) b) S 4 5 6 7 8 9 10 11 12 13 ";
        Files.writeString(Files.createDirectory(proc.resolve("self")).resolve("stat"), start + "140 150 160 170 18");
        Files.writeString(Files.createDirectory(proc.resolve("thread-self")).resolve("stat"), start + "14 15 16 17 18");
        InfoPage page = new InfoPage();

        new ProcessReport(proc).report(page);

        assertThat(page.text("CPU").lines()).containsExactly("# CPU", "used_cpu_sys:1.500000", "used_cpu_user:1.400000",
                "used_cpu_sys_children:1.700000", "used_cpu_user_children:1.600000",
                "used_cpu_sys_main_thread:0.150000", "used_cpu_user_main_thread:0.140000");
    }
}
