package readis.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The INFO fields and metrics of CPU time, which a server has only where there is a `/proc`.
public final class CpuTimes {

    private CpuTimes() {
    }

    /// The names, without those of CPU times if this system lacks them.
    public static List<String> omitIfMissing(List<String> names) {
        boolean exist = Files.isReadable(Path.of("/proc/self/stat"));
        return names.stream().filter(name -> exist || !name.matches(".*cpu_(sys|user).*")).toList();
    }
}
