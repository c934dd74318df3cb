package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static readis.persistence.aof.AofFormatProperties.encoded;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.storage.Conversation;

/// Cuts a known end of an AOF at every byte. [RecoveryProperties] cuts the logs of random commands.
class TornTailProperties {

    /// What the AOF has besides its torn end.
    enum Layout { EMPTY_BASE, BASE_OF_COMMANDS, EARLIER_INCREMENT, EMPTY_LATER_INCREMENT, LONG_FILE, RDB_PREAMBLE_IN_FILE }

    /// A command, transaction or annotation, and the value of the key `a` after it.
    private record Unit(String text, String value) {
    }

    private static final List<Unit> UNITS = List.of(
            new Unit(encoded("MULTI", "APPEND a 1", "#TS:5", "APPEND a 2", "EXEC"), "12"),
            new Unit(encoded("#TS:6"), "12"),
            new Unit(encoded("APPEND a \r\n*1\r\nMULTI"), "12\r\n*1\r\nMULTI"),
            new Unit("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$0\r\n\r\n", ""),
            new Unit(encoded("multi", "SELECT 0", "set a 3", "exec"), "3"));
    private static final String TAIL = UNITS.stream().map(Unit::text).collect(Collectors.joining());
    private static final String TORN_FILE = "torn";

    @Property
    @Law("PER-23")
    void truncationAtEveryByteKeepsTheCompleteUnits(@ForAll Layout layout) throws IOException {
        String head = head(layout);
        // The other layouts change offsets and files, but not how a command is parsed.
        int stride = layout == Layout.EMPTY_BASE ? 1 : 23;
        for (int length = 0; length <= TAIL.length(); length += stride) {
            check(layout, head, TAIL.substring(0, length));
        }
        check(layout, head, TAIL + encoded("SET a " + "x".repeat(200_000)).substring(0, 150_000));
        // This transaction spans several steps and buffers. Its arguments look like its end and like an annotation.
        check(layout, head, TAIL + encoded("MULTI") + encoded("APPEND a x", "SET exec #").repeat(1200));
    }

    private static void check(Layout layout, String head, String tail) throws IOException {
        Unit complete = completePart(tail);
        String cut = "a log that ends with " + tail.replace("\r", "\\r").replace("\n", "\\n").replaceAll("x{9,}", "xxx...")
                .replaceFirst("(.{600}).+", "$1...");
        LosingDisk disk = disk(layout, head + tail);
        checkStrictLoading(disk.kill(), complete.text().equals(tail), cut);
        LogHouse server = restart(disk, cut);
        assertThat(value(server)).as("the key a after loading %s", cut).isEqualTo(complete.value());
        int durableBytes = LogHouse.text(disk.crash(_ -> 0), TORN_FILE).length() - head.length();
        assertThat(durableBytes).as("the bytes that remain of %s", cut).isEqualTo(complete.text().length());

        server.say("APPEND a !");
        assertThat(value(restart(disk, cut))).as("the key a after loading %s, APPEND a ! and a restart", cut)
                .isEqualTo(complete.value() + "!");

        LogWalk inspector = new LogWalk(AofFormatProperties.input(tail), (_, _, _, _) -> { });
        assertThat(inspector.walk() ? "intact" : "torn").as("the inspector's verdict on %s", cut)
                .isEqualTo(complete.text().equals(tail) ? "intact" : "torn");
        assertThat(inspector.whole()).as("the inspector's complete bytes of %s", cut).isEqualTo(complete.text().length());
    }

    /// Under `aof-load-truncated no`, a torn log is refused and left unchanged.
    private static void checkStrictLoading(LosingDisk disk, boolean isIntact, String cut) {
        String before = LogHouse.text(disk, TORN_FILE);
        UnrecoverableException refusal =
                catchThrowableOfType(UnrecoverableException.class, () -> LogHouse.on(disk, "aof-load-truncated", "no"));
        assertThat(refusal == null).as("aof-load-truncated no accepts %s", cut).isEqualTo(isIntact);
        assertThat(LogHouse.text(disk, TORN_FILE)).as("the file after aof-load-truncated no").isEqualTo(before);
    }

    private static Unit completePart(String tail) {
        Unit complete = new Unit("", "");
        for (Unit unit : UNITS) {
            if (!tail.startsWith(complete.text() + unit.text())) {
                break;
            }
            complete = new Unit(complete.text() + unit.text(), unit.value());
        }
        return complete;
    }

    private static LogHouse restart(LosingDisk disk, String cut) {
        try {
            return LogHouse.on(disk);
        } catch (UnrecoverableException refused) {
            throw new AssertionError("the server must start from " + cut + ", but says: " + refused.getMessage(), refused);
        }
    }

    private static String value(LogHouse server) {
        return server.conversation().holds("a").map(held -> held.value().toLatin1()).orElse("");
    }

    /// A long file takes several steps and several buffers to load.
    private static String head(Layout layout) {
        return switch (layout) {
            case LONG_FILE -> encoded("SET b " + "x".repeat(600)).repeat(254);
            case RDB_PREAMBLE_IN_FILE -> Archive.save(new Conversation(Archive.rooms())).toLatin1();
            default -> "";
        };
    }

    private static LosingDisk disk(Layout layout, String tornFile) {
        String manifest = switch (layout) {
            case EMPTY_BASE, LONG_FILE -> "file empty seq 1 type b\nfile torn seq 1 type i\n";
            case BASE_OF_COMMANDS -> "file other seq 2 type b\nfile torn seq 2 type i\n";
            case EARLIER_INCREMENT -> "file empty seq 1 type b\nfile other seq 1 type i\nfile torn seq 2 type i\n";
            case EMPTY_LATER_INCREMENT -> "file torn seq 1 type i\nfile empty seq 2 type i\n";
            case RDB_PREAMBLE_IN_FILE -> "file torn seq 1 type b\n";
        };
        LosingDisk disk = new LosingDisk();
        Map.of("appendonly.aof.manifest", manifest, "empty", "", "other", encoded("INCR b"), TORN_FILE, tornFile)
                .forEach((name, text) -> disk.put(LogHouse.DIRECTORY.resolve(name), Bytes.ofLatin1(text).toArray()));
        return disk;
    }
}
