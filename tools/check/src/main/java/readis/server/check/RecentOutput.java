package readis.server.check;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The end of what the program printed, in a ring buffer. Thread-safe.
final class RecentOutput extends OutputStream {

    static final int MAX_LINES = 15;

    private final byte[] ring = new byte[2048];
    private long written;

    @Override
    public synchronized void write(int value) {
        ring[(int) (written++ % ring.length)] = (byte) value;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = Math.max(0, length - ring.length); i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    /// The last lines, without colours and other control characters.
    synchronized String text() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (long i = Math.max(0, written - ring.length); i < written; i++) {
            bytes.write(ring[(int) (i % ring.length)]);
        }
        List<String> lines = bytes.toString(StandardCharsets.UTF_8).lines().map(RecentOutput::plain).toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
    }

    static String plain(String line) {
        return line.replaceAll("\\e\\[[\\d;]*m", "").replaceAll("[\\p{Cc}&&[^\t]]", "?");
    }
}
