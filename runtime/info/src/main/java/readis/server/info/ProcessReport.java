package readis.server.info;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Subsystem;

/// The INFO fields for the CPU time of the process and of the calling command thread. Fields read from `/proc` are omitted
/// outside Linux. A file is read at most once per tick, because that takes three system calls or more.
public final class ProcessReport implements Subsystem {

    private static final long KB = 1024;
    private static final Pattern RESIDENT = Pattern.compile("\nVmRSS:\\s*(\\d+) kB");
    private static final double TICKS_PER_SECOND = 100;
    private static final int USER_TIME = 11;
    private static final int SYSTEM_TIME = 12;
    /// The offset from the process's time fields to those of its children.
    private static final int CHILDREN = 2;

    private final Path proc;
    private final Map<String, Optional<String>> readInThisTick = new HashMap<>();

    ProcessReport(Path proc) {
        this.proc = proc;
    }

    @Override
    public void tick() {
        readInThisTick.clear();
    }

    @Override
    public void report(InfoPage page) {
        if (!page.wants("CPU")) {
            return;
        }
        words("self/stat").ifPresent(words -> {
            page.add("CPU", "used_cpu_sys", seconds(words[SYSTEM_TIME]));
            page.add("CPU", "used_cpu_user", seconds(words[USER_TIME]));
            page.add("CPU", "used_cpu_sys_children", seconds(words[CHILDREN + SYSTEM_TIME]));
            page.add("CPU", "used_cpu_user_children", seconds(words[CHILDREN + USER_TIME]));
        });
        words("thread-self/stat").ifPresent(words -> {
            page.add("CPU", "used_cpu_sys_main_thread", seconds(words[SYSTEM_TIME]));
            page.add("CPU", "used_cpu_user_main_thread", seconds(words[USER_TIME]));
        });
    }

    /// The resident set size in bytes.
    OptionalLong residentBytes() {
        Matcher resident = RESIDENT.matcher(text("self/status").orElse(""));
        return resident.find() ? OptionalLong.of(Long.parseLong(resident.group(1)) * KB) : OptionalLong.empty();
    }

    private static String seconds(String ticks) {
        return InfoPage.decimals(Long.parseLong(ticks) / TICKS_PER_SECOND, 6);
    }

    /// The fields of a `stat` file after the program name, which may contain spaces.
    private Optional<String[]> words(String file) {
        return text(file).map(text -> text.substring(text.lastIndexOf(')') + 1).strip().split(" "));
    }

    private Optional<String> text(String file) {
        return readInThisTick.computeIfAbsent(file, this::read);
    }

    private Optional<String> read(String file) {
        try {
            return Optional.of(Files.readString(proc.resolve(file), StandardCharsets.ISO_8859_1));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }
}
