package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.persistence.BreakingDisk;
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
        assertThat(house.conversation().ask("MGET a b")).as("what there is after %d bytes", log.length)
                .isEqualTo(Reply.array(Reply.bulk("2"), Reply.NULL));
        assertThat(LogOnDisk.on(disk)).as("the file that had %d bytes", log.length).isEqualTo(Bytes.owning(BEFORE));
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
    void thePersonInChargeIsToldWhereItWasCut() {
        LogHouse house = LogHouse.on(LogOnDisk.of(Arrays.copyOf(COMMAND, COMMAND.length - 1)));
        assertThat(String.join("\n", house.said())).contains("appendonly.aof.1.incr.aof")
                .contains("at offset " + BEFORE.length);
    }

    @Test
    void whereNothingMayBeCutTheLogIsRefusedAndLeftAlone() {
        for (byte[] log : new byte[][] {Arrays.copyOf(COMMAND, COMMAND.length - 1),
            Arrays.copyOf(TRANSACTION, TRANSACTION.length - 14)}) {
            LosingDisk disk = LogOnDisk.of(log);
            assertThatThrownBy(() -> LogHouse.on(disk, "aof-load-truncated", "no"))
                    .isInstanceOf(UnrecoverableException.class);
            assertThat(LogOnDisk.on(disk)).isEqualTo(Bytes.owning(log));
        }
    }

    @Test
    void whatAnEarlierFileLacksIsNotCutOff() {
        byte[] log = Arrays.copyOf(COMMAND, COMMAND.length - 1);
        LosingDisk disk = LogOnDisk.of(log);
        disk.put(LogHouse.DIRECTORY.resolve("appendonly.aof.2.incr.aof"), BEFORE);
        disk.put(LogHouse.DIRECTORY.resolve("appendonly.aof.manifest"), """
                file appendonly.aof.1.incr.aof seq 1 type i
                file appendonly.aof.2.incr.aof seq 2 type i
                """.getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> LogHouse.on(disk)).isInstanceOf(UnrecoverableException.class);
        assertThat(LogOnDisk.on(disk)).isEqualTo(Bytes.owning(log));
    }

    @Test
    void whatIsCutStaysSoAfterACrash() {
        LosingDisk disk = LogOnDisk.of(Arrays.copyOf(COMMAND, COMMAND.length - 1));
        LogHouse.on(disk);
        assertThat(LogOnDisk.on(disk.crash(unsynced -> unsynced))).isEqualTo(Bytes.owning(BEFORE));
    }

    /// The log keeps the file open for further appends.
    @Test
    void theFileIsClosedWhenItIsCut() {
        WatchedDisk disk = new WatchedDisk(LogOnDisk.of(Arrays.copyOf(COMMAND, COMMAND.length - 1)));
        LogHouse.on(disk);
        assertThat(disk.open()).as("how many files are open").isEqualTo(1);
    }

    @Test
    void aDiskThatRefusesIsHopeless() {
        LosingDisk disk = LogOnDisk.of(Arrays.copyOf(COMMAND, COMMAND.length - 1));
        assertThatThrownBy(() -> LogHouse.on(new BreakingDisk(disk, 0))).isInstanceOf(UnrecoverableException.class);
    }

    @Test
    void theRecoveredLogIsGoneOnWith() {
        LosingDisk disk = LogOnDisk.of(Arrays.copyOf(TRANSACTION, TRANSACTION.length - 3));
        LogHouse.on(disk).say("INCR b", "INCR b");
        assertThat(LogHouse.on(disk).conversation().ask("MGET a b"))
                .isEqualTo(Reply.array(Reply.bulk("2"), Reply.bulk("2")));
    }
}
