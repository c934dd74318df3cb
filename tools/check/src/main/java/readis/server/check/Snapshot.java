package readis.server.check;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import readis.persistence.rdb.Crc64;
import readis.persistence.rdb.RdbWalk;

/// RDB files for the stages. Readis's own writer would also use encodings and opcodes that no stage teaches.
final class Snapshot {

    private static final String HEADER = "REDIS0011";
    private static final char AUX = 0xFA;
    private static final char RESIZE_DB = 0xFB;
    private static final char EXPIRE_MILLIS = 0xFC;
    private static final char EXPIRE_SECONDS = 0xFD;
    private static final char SELECT_DB = 0xFE;
    private static final char EOF = 0xFF;
    private static final char STRING_TYPE = 0;
    private static final char LIST_TYPE = 1;
    private static final char SORTED_SET_TYPE = 5;
    private static final int TAIL_BYTES = 20;

    private Snapshot() {
    }

    /// @param entries each a key and a value, optionally followed by `PXAT` or `EXAT` and a Unix time. A value is a
    ///     string, or `(list)` and the elements, or `(zset)` and pairs of a score and a member.
    static String of(List<List<String>> entries) {
        StringBuilder file = new StringBuilder(HEADER + AUX + string("redis-ver") + string("7.2.0"));
        if (!entries.isEmpty()) {
            long expiring = entries.stream().filter(Snapshot::hasExpiry).count();
            file.append(SELECT_DB + length(0) + RESIZE_DB + length(entries.size()) + length(expiring));
        }
        entries.forEach(entry -> file.append(expiry(entry) + keyAndValue(entry)));
        byte[] bytes = file.append(EOF).toString().getBytes(StandardCharsets.ISO_8859_1);
        return file + littleEndian(Crc64.update(0, bytes, 0, bytes.length), Long.BYTES);
    }

    private static String keyAndValue(List<String> entry) {
        String key = string(entry.getFirst());
        List<String> items = entry.subList(2, entry.size() - (hasExpiry(entry) ? 2 : 0));
        return switch (entry.get(1)) {
            case "(list)" -> LIST_TYPE + key + list(items);
            case "(zset)" -> SORTED_SET_TYPE + key + sortedSet(items);
            default -> STRING_TYPE + key + string(entry.get(1));
        };
    }

    private static String list(List<String> elements) {
        return length(elements.size()) + elements.stream().map(Snapshot::string).collect(Collectors.joining());
    }

    private static String sortedSet(List<String> pairs) {
        StringBuilder bytes = new StringBuilder(length(pairs.size() / 2));
        for (int i = 0; i < pairs.size(); i += 2) {
            double score = Double.parseDouble(pairs.get(i).replace("inf", "Infinity"));
            bytes.append(string(pairs.get(i + 1))).append(littleEndian(Double.doubleToLongBits(score), Long.BYTES));
        }
        return bytes.toString();
    }

    private static boolean hasExpiry(List<String> entry) {
        return entry.size() > 2 && entry.get(entry.size() - 2).matches("[PE]XAT");
    }

    private static String expiry(List<String> entry) {
        if (!hasExpiry(entry)) {
            return "";
        }
        long time = Long.parseLong(entry.getLast());
        return entry.get(entry.size() - 2).equals("PXAT") ? EXPIRE_MILLIS + littleEndian(time, Long.BYTES)
                : EXPIRE_SECONDS + littleEndian(time, Integer.BYTES);
    }

    private static String string(String bytes) {
        if (!bytes.matches("-?[1-9]\\d{0,8}")) {
            return length(bytes.length()) + bytes;
        }
        int value = Integer.parseInt(bytes);
        int format = value == (byte) value ? 0 : value == (short) value ? 1 : 2;
        return (char) (0xC0 | format) + littleEndian(value, 1 << format);
    }

    private static String length(long length) {
        return (length < 64 ? "" : littleEndian(0x40 | length >> 8, 1)) + littleEndian(length, 1);
    }

    private static String littleEndian(long value, int bytes) {
        return IntStream.range(0, bytes).mapToObj(i -> Character.toString((int) (value >> 8 * i & 0xFF)))
                .collect(Collectors.joining());
    }

    /// Checks the header and the end marker of a snapshot that the program sent.
    static void requireFraming(String snapshot) {
        if (!snapshot.matches("(?s)REDIS\\d{4}.*")) {
            throw new StageFailure("A snapshot must begin with REDIS and four digits.\n" + ByteDiff.draw(HEADER, snapshot));
        }
        int end = end(snapshot);
        if (end < snapshot.length()) {
            throw new StageFailure(("The snapshot ends after %s bytes, with 0xFF and its checksum, but its length is given "
                    + "as %s.\nThe extra bytes are: %s")
                    .formatted(end, snapshot.length(), Resp.escape(snapshot.substring(end))));
        }
        if (!snapshot.matches("(?s).{9,}\\xFF.{8}")) {
            throw new StageFailure("A snapshot must end with 0xFF and eight bytes. Its %s bytes end with: %s".formatted(
                    snapshot.length(), Resp.escape(snapshot.substring(Math.max(0, snapshot.length() - TAIL_BYTES)))));
        }
    }

    /// The offset after the checksum, or the whole length if the records cannot be followed that far.
    private static int end(String snapshot) {
        List<RdbWalk.Part> parts = new ArrayList<>();
        try {
            walk(snapshot, parts);
        } catch (IOException corrupt) {
            return snapshot.length();
        }
        return parts.stream().filter(part -> part.meaning().equals("end of file"))
                .mapToInt(part -> (int) part.to() + Long.BYTES).findFirst().orElse(snapshot.length());
    }

    private static void walk(String snapshot, List<RdbWalk.Part> parts) throws IOException {
        new RdbWalk(new ByteArrayInputStream(snapshot.getBytes(StandardCharsets.ISO_8859_1)), parts::add).walk();
    }

    /// Checks every record of a snapshot that the program sent.
    static void requireValid(String snapshot) {
        List<RdbWalk.Part> parts = new ArrayList<>();
        try {
            walk(snapshot, parts);
        } catch (IOException corrupt) {
            int valid = parts.isEmpty() ? 0 : (int) parts.getLast().to();
            throw new StageFailure("The snapshot is not a valid RDB file: %s\nIts first %s bytes are valid. Next bytes: %s"
                    .formatted(corrupt.getMessage(), valid, Resp.escape(snapshot.substring(valid))));
        }
    }
}
