package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Logs that are torn, inside a command and inside a transaction: task 5.
@Task(5)
class CutTest {

    private static final byte[] BEFORE = LogOnDisk.bytes("SET a 1", "INCR a");
    private static final byte[] COMMAND = LogOnDisk.bytes("SET a 1", "INCR a", "SET a hello");
    private static final byte[] TRANSACTION = LogOnDisk.bytes("SET a 1", "INCR a", "MULTI", "INCR a", "INCR b", "EXEC");
    /// Torn inside a command, between the commands of a transaction, inside its EXEC, inside an annotation, and with an
    /// empty valid prefix.
    private static final List<Torn> TORN = List.of(new Torn(Arrays.copyOf(COMMAND, COMMAND.length - 1), BEFORE.length),
            new Torn(LogOnDisk.bytes("SET a 1", "INCR a", "MULTI", "INCR a"), BEFORE.length),
            new Torn(Arrays.copyOf(TRANSACTION, TRANSACTION.length - 1), BEFORE.length),
            new Torn(Bytes.of(asWritten("INCR a") + "#").toArray(), asWritten("INCR a").length()),
            new Torn(Arrays.copyOf(COMMAND, 5), 0), new Torn(LogOnDisk.bytes("MULTI"), 0));

    /// @param valid the length of the valid prefix
    private record Torn(Bytes log, int valid) {

        Torn(byte[] log, int valid) {
            this(Bytes.owning(log), valid);
        }

        LosingDisk disk() {
            return LogOnDisk.of(log.toArray());
        }

        Bytes prefix() {
            return log.slice(0, valid);
        }

        @Override
        public String toString() {
            return "the file " + ValueText.of(log);
        }
    }

    @Test
    void whereACommandIsTornItIsCutOff() {
        for (int length = BEFORE.length + 1; length < COMMAND.length; length += 4) {
            isCut(Arrays.copyOf(COMMAND, length));
        }
    }

    @Test
    void whereATransactionIsTornAllOfItIsCutOff() {
        for (String last : List.of("MULTI", "INCR a", "INCR b")) {
            String written = asWritten(last);
            int end = new String(TRANSACTION, StandardCharsets.US_ASCII).lastIndexOf(written) + written.length();
            isCut(Arrays.copyOf(TRANSACTION, end - 1));
            isCut(Arrays.copyOf(TRANSACTION, end));
            isCut(Arrays.copyOf(TRANSACTION, end + 1));
        }
        isCut(Arrays.copyOf(TRANSACTION, TRANSACTION.length - 1));
    }

    /// The command as it is encoded in the file.
    private static String asWritten(String command) {
        return new String(LogOnDisk.bytes(command), StandardCharsets.US_ASCII);
    }

    private static void isCut(byte[] log) {
        LosingDisk disk = LogOnDisk.of(log);
        LogHouse house = LogHouse.on(disk);
        assertThat(house.conversation().ask("MGET a b")).as("MGET a b after loading %s", ValueText.of(log))
                .isEqualTo(Reply.array(Reply.bulk("2"), Reply.NULL));
        assertThat(LogOnDisk.on(disk)).as("the file that was %s", ValueText.of(log)).isEqualTo(Bytes.owning(BEFORE));
    }

    @Test
    void aTransactionMayBeWrittenInSmallLetters() {
        isCut(LogOnDisk.bytes("SET a 1", "INCR a", "multi", "INCR a"));
    }

    @Test
    void whatWasWholeInsideATransactionHasNotHappened() {
        LosingDisk disk = LogOnDisk.of(LogOnDisk.bytes("MULTI", "SET a 1", "EXEC", "MULTI", "SET a 2", "SET b 2"));
        assertThat(LogHouse.on(disk).conversation().ask("MGET a b"))
                .isEqualTo(Reply.array(Reply.bulk("1"), Reply.NULL));
        assertThat(LogOnDisk.on(disk)).isEqualTo(Bytes.owning(LogOnDisk.bytes("MULTI", "SET a 1", "EXEC")));
    }

    @Test
    void afterAnAnnotationTheFileIsWholeAsWell() {
        byte[] dated = ("#TS:1700000000\r\n*1\r\n$4\r\nPI").getBytes(StandardCharsets.US_ASCII);
        LosingDisk disk = LogOnDisk.of(dated);
        LogHouse.on(disk);
        assertThat(LogOnDisk.on(disk)).isEqualTo(Bytes.of("#TS:1700000000\r\n"));
    }

    @Test
    void aWarningNamesTheFileAndTheOffset() {
        for (Torn torn : TORN) {
            RecordedLoading loading = new RecordedLoading();
            loading.load(torn.disk(), true);
            assertThat(String.join("\n", loading.warnings)).as("the warnings about %s", torn)
                    .contains("appendonly.aof.1.incr.aof").containsPattern("at offset " + torn.valid() + "(?!\\d)");
        }
    }

    @Test
    void whereNothingMayBeCutTheLogIsRefusedAndLeftAlone() {
        for (Torn torn : TORN) {
            LosingDisk disk = torn.disk();
            assertThatThrownBy(() -> LogHouse.on(disk, "aof-load-truncated", "no"), "loading %s", torn)
                    .isInstanceOf(UnrecoverableException.class);
            assertThat(LogOnDisk.on(disk)).isEqualTo(torn.log());
        }
    }

    @Test
    void whatAnEarlierFileLacksIsNotCutOff() {
        for (Torn torn : TORN) {
            LosingDisk disk = torn.disk();
            assertThatThrownBy(() -> new RecordedLoading().load(disk, false), "loading %s, which is not the last", torn)
                    .isInstanceOf(UnrecoverableException.class);
            assertThat(LogOnDisk.on(disk)).isEqualTo(torn.log());
        }
    }

    @Test
    void whatIsCutStaysSoAfterACrash() {
        for (Torn torn : TORN) {
            LosingDisk disk = torn.disk();
            new RecordedLoading().load(disk, true);
            assertThat(LogOnDisk.on(disk.crash(unsynced -> unsynced))).as("%s, after a crash", torn)
                    .isEqualTo(torn.prefix());
        }
    }

    @Test
    void theFileIsClosedWhenItIsCut() {
        for (Torn torn : TORN) {
            WatchedDisk disk = new WatchedDisk(torn.disk());
            new RecordedLoading().load(disk, true);
            assertThat(disk.open()).as("how many files are open").isZero();
        }
    }

    /// Each operation of your own repair fails in turn.
    @Test
    void aDiskErrorIsFatalAndLosesNoValidByte() {
        for (Torn torn : TORN) {
            List<String> operations = operationsToRepair(torn);
            for (int failing = 0; failing < operations.size(); failing++) {
                LosingDisk files = torn.disk();
                WatchedDisk disk = new WatchedDisk(files);
                disk.failAt(failing);
                assertThatThrownBy(() -> new RecordedLoading().load(disk, true), "loading while %s fails",
                        operations.get(failing)).isInstanceOf(UnrecoverableException.class);
                assertThat(files.contents().getOrDefault(LogOnDisk.FILE, Bytes.EMPTY).toLatin1())
                        .as("the file after %s has failed", operations.get(failing)).startsWith(torn.prefix().toLatin1());
            }
        }
    }

    private static List<String> operationsToRepair(Torn torn) {
        WatchedDisk disk = new WatchedDisk(torn.disk());
        new RecordedLoading().load(disk, true);
        assertThat(disk.operations()).as("the disk operations that repair a torn file").isNotEmpty();
        return disk.operations();
    }

    /// Reading 5 GB would take too long, so the test gives the loader a reader that claims to have done so. A repair that
    /// copies the valid prefix cannot be tested in this way.
    @Test
    void theOffsetNeedNotFitIntoAnInt() throws ReflectiveOperationException {
        long skipped = 5_000_000_000L;
        Torn torn = TORN.getFirst();
        if (operationsToRepair(torn).contains("write")) {
            return;
        }
        WatchedDisk disk = new WatchedDisk(torn.disk()) {
            @Override
            public long size(Path file) throws IOException {
                return skipped + super.size(file);
            }
        };
        RecordedLoading recorded = new RecordedLoading();
        FileLoading loading = recorded.begin(disk, true);
        for (Field field : FileLoading.class.getDeclaredFields()) {
            if (field.getType() == LogReader.class) {
                field.setAccessible(true);
                field.set(loading, new LogReader(new LogInput(new ByteArrayInputStream(torn.log().toArray()), skipped)));
            }
        }
        RecordedLoading.finish(loading);
        assertThat(disk.operations()).as("the disk operations").contains("truncate " + (skipped + torn.valid()));
        assertThat(String.join("\n", recorded.warnings)).contains("at offset " + (skipped + torn.valid()));
    }

    @Test
    void aLongTransactionIsCutOffAsAWhole() {
        isCut(Bytes.of(Bytes.owning(BEFORE).toLatin1() + asWritten("MULTI") + asWritten("INCR a").repeat(4000)).toArray());
    }

    @Test
    void theRecoveredLogIsGoneOnWith() {
        LosingDisk disk = LogOnDisk.of(Arrays.copyOf(TRANSACTION, TRANSACTION.length - 3));
        LogHouse.on(disk).say("INCR b", "INCR b");
        assertThat(LogHouse.on(disk).conversation().ask("MGET a b"))
                .isEqualTo(Reply.array(Reply.bulk("2"), Reply.bulk("2")));
    }

    @Test
    void theValidPrefixMayBeEmpty() {
        assertKeeps("", "*1\r\n$4\r\nPI");
        assertKeeps("", asWritten("MULTI"));
    }

    @Test
    void onlyExecEndsATransaction() {
        String open = asWritten("MULTI") + asWritten("SET exec EXEC") + asWritten("EXECUTE") + "#TS:1700000000\r\n";
        assertKeeps(asWritten("INCR a"), open);
        assertKeeps(open + asWritten("exec"), "*1");
    }

    private static void assertKeeps(String valid, String tail) {
        LosingDisk disk = LogOnDisk.of(Bytes.of(valid + tail).toArray());
        new RecordedLoading().load(disk, true);
        assertThat(LogOnDisk.on(disk)).as("the file after loading").isEqualTo(Bytes.of(valid));
    }
}
