package readis.persistence.aof;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;

/// A log whose bytes the test supplies: one incremental file, without a base file.
final class LogOnDisk {

    static final Path FILE = LogHouse.DIRECTORY.resolve("appendonly.aof.1.incr.aof");

    private LogOnDisk() {
    }

    /// A disk with a log of these bytes.
    static LosingDisk of(byte[] log) {
        LosingDisk disk = new LosingDisk();
        disk.put(LogHouse.DIRECTORY.resolve("appendonly.aof.manifest"),
                "file appendonly.aof.1.incr.aof seq 1 type i\n".getBytes(StandardCharsets.US_ASCII));
        disk.put(FILE, log);
        return disk;
    }

    /// The bytes of these commands.
    static byte[] bytes(List<String> commands) {
        WireBuffer bytes = new WireBuffer();
        commands.forEach(line -> RequestEncoder.encode(Request.of(line.split(" ")), bytes));
        return bytes.takeAll();
    }

    static byte[] bytes(String... commands) {
        return bytes(List.of(commands));
    }

    /// What the log holds now.
    static Bytes on(LosingDisk disk) {
        return disk.contents().get(FILE);
    }
}
