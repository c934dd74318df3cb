package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// The log by examples.
class AppendOnlyLogTest {

    private static final String INCREMENT = "appendonly.aof.1.incr.aof";
    private static final String SELECTED = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n";

    private final LosingDisk disk = new LosingDisk();

    @Test
    void usage() {
        LogHouse house = LogHouse.on(disk);
        house.say("SET a x", "SELECT 1", "INCR b");
        assertThat(LogHouse.text(disk, INCREMENT).replace("\r\n", " ")).isEqualTo("*2 $6 SELECT $1 0 *3 $3 SET $1 a $1 x "
                + "*2 $6 SELECT $1 1 *2 $4 INCR $1 b ");
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(house.contents());
    }

    @Test
    void whatHappensAsOneStandsBetweenMultiAndExec() {
        LogHouse house = LogHouse.on(disk);
        house.say("SET a x PX 10", "-- 20 ms pass --", "APPEND a y");
        assertThat(LogHouse.text(disk, INCREMENT).replace("\r\n", " "))
                .endsWith("*1 $5 MULTI *2 $3 DEL $1 a *3 $6 APPEND $1 a $1 y *1 $4 EXEC ");
    }

    @Test
    void theManifestIsThatOfRedis() {
        LogHouse.on(disk);
        assertThat(LogHouse.text(disk, "appendonly.aof.manifest")).isEqualTo("""
                file appendonly.aof.1.base.rdb seq 1 type b
                file appendonly.aof.1.incr.aof seq 1 type i
                """);
    }

    @Test
    void aFileThatTheManifestNamesMustBeThere() {
        LogHouse.on(disk).say("SET a x");
        disk.delete(LogHouse.DIRECTORY.resolve(INCREMENT));
        assertThatThrownBy(() -> LogHouse.on(disk)).isInstanceOf(UnrecoverableException.class);
    }

    @Test
    void aCommandThatNobodyKnowsIsRefused() {
        LogHouse.on(disk).say("SET a x");
        disk.put(LogHouse.DIRECTORY.resolve(INCREMENT), Bytes.of("*1\r\n$8\r\nNONSENSE\r\n").toArray());
        assertThatThrownBy(() -> LogHouse.on(disk)).isInstanceOf(UnrecoverableException.class)
                .hasMessage("Unknown command 'NONSENSE' reading the append only file " + INCREMENT);
    }

    @Test
    void whatIsReadAgainIsNotWrittenAgain() {
        LogHouse house = LogHouse.on(disk);
        house.say("INCR a", "INCR a");
        String before = LogHouse.text(disk, INCREMENT);
        assertThat(house.log().reload()).isTrue();
        house.tick();
        assertThat(house.conversation().ask("GET a")).isEqualTo(Reply.bulk("2"));
        assertThat(LogHouse.text(disk, INCREMENT)).isEqualTo(before);
    }

    /// A log whose last command lacks its end.
    private LosingDisk torn() {
        LogHouse.on(disk).say("SET a x");
        String whole = LogHouse.text(disk, INCREMENT);
        disk.put(LogHouse.DIRECTORY.resolve(INCREMENT), Bytes.of(whole.substring(0, whole.length() - 3)).toArray());
        return disk;
    }

    @Test
    void aTornEndIsRefusedWhereItMustNotBe() {
        LosingDisk torn = torn();
        assertThatThrownBy(() -> LogHouse.on(torn, "aof-load-truncated", "no"))
                .isInstanceOf(UnrecoverableException.class).hasMessageContaining("Unexpected end of file reading the append "
                        + "only file appendonly.aof.1.incr.aof. You can: 1) See what is torn, and cut it off: "
                        + "./readis aof '");
        assertThat(LogHouse.on(torn).contents()).isEmpty();
        assertThat(LogHouse.text(torn, INCREMENT)).isEqualTo(SELECTED);
    }

    @Test
    void whatWasCutOffStaysSoAfterACrash() {
        LosingDisk torn = torn();
        LogHouse.on(torn);
        assertThat(LogHouse.text(torn.crash(unsynced -> unsynced), INCREMENT)).isEqualTo(SELECTED);
    }

    @Test
    void whereNothingCanBeCutOffTheLogIsRefused() {
        LosingDisk torn = torn();
        assertThatThrownBy(() -> LogHouse.on(new BreakingDisk(torn, 0))).isInstanceOf(UnrecoverableException.class)
                .hasMessageStartingWith("Error truncating the AOF file " + INCREMENT);
    }

    @Test
    void aTornFileThatIsNotTheLastIsRefusedAndLeftAlone() {
        LosingDisk torn = torn();
        disk.put(LogHouse.DIRECTORY.resolve("appendonly.aof.2.incr.aof"), SELECTED.getBytes(StandardCharsets.US_ASCII));
        disk.put(LogHouse.DIRECTORY.resolve("appendonly.aof.manifest"), """
                file appendonly.aof.1.incr.aof seq 1 type i
                file appendonly.aof.2.incr.aof seq 2 type i
                """.getBytes(StandardCharsets.US_ASCII));
        Map<Path, Bytes> before = torn.contents();
        assertThatThrownBy(() -> LogHouse.on(torn)).isInstanceOf(UnrecoverableException.class)
                .hasMessage("Fatal error: the truncated file is not the last file");
        assertThat(torn.contents()).isEqualTo(before);
    }

    @Test
    void offAndOnAgainBeginsWithANewBase() {
        LogHouse house = LogHouse.on(disk);
        house.say("SET a x");
        house.set("appendonly", "no");
        house.say("SET a y");
        assertThat(house.figure("aof_enabled")).isEqualTo("0");
        house.set("appendonly", "yes");
        house.say("SET b z");
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(house.contents());
        assertThat(house.figure("aof_enabled")).isEqualTo("1");
    }

    /// A replica has got the data set of its master.
    @Test
    void aNewDataSetWithoutALogEndsTheServer() {
        BreakingDisk full = new BreakingDisk(disk, -1);
        LogHouse house = LogHouse.on(full);
        house.log().close();
        full.breakDown(true);
        assertThatThrownBy(() -> house.log().reopen()).isInstanceOf(UnrecoverableException.class)
                .hasMessageContaining("the AOF can't be turned on");
        full.breakDown(false);
        house.log().reopen();
        house.say("SET a x");
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(house.contents());
    }

    @Test
    void aBaseOfCommandsKeepsAllThatGroupsOfAStreamAreDoing() {
        LogHouse house = LogHouse.on(disk, "aof-use-rdb-preamble", "no");
        house.say("XGROUP CREATE a g 0 MKSTREAM", "XADD a 1-1 f v", "XADD a 2-1 f v", "XADD a 3-1 f v", "XADD a 4-1 f v",
                "XREADGROUP GROUP g reader COUNT 2 STREAMS a >", "XCLAIM a g claimer 0 1-1 RETRYCOUNT 5",
                "XGROUP CREATECONSUMER a g idler", "XDEL a 3-1", "PEXPIRE a 100");
        house.rewrite();
        LogHouse recovered = LogHouse.on(disk.kill());
        assertThat(recovered.contents()).isEqualTo(house.contents());
        assertThat(recovered.conversation().ask("XPENDING a g - + 10"))
                .isEqualTo(house.conversation().ask("XPENDING a g - + 10"));
    }

    @Test
    void aBaseOfCommandsKeepsPendingEntriesThatWereDeletedOrTrimmed() {
        for (String removal : new String[] {"XDEL a 2-1", "XTRIM a MAXLEN 1", "XTRIM a MAXLEN 0"}) {
            LosingDisk files = new LosingDisk();
            LogHouse house = LogHouse.on(files, "aof-use-rdb-preamble", "no");
            house.say("XGROUP CREATE a g 0 MKSTREAM", "XGROUP CREATE a h 0", "XADD a 1-1 f v", "XADD a 2-1 f v",
                    "XADD a 3-1 f v", "XREADGROUP GROUP g q COUNT 1 STREAMS a >", "XREADGROUP GROUP g p STREAMS a >",
                    "XREADGROUP GROUP h p STREAMS a >", removal);
            house.rewrite();
            LogHouse recovered = LogHouse.on(files.kill());
            assertThat(recovered.contents()).as(removal).isEqualTo(house.contents());
            for (String query : new String[] {"XPENDING a g - + 10", "XPENDING a h - + 10", "XINFO GROUPS a"}) {
                assertThat(recovered.conversation().ask(query)).as(removal).isEqualTo(house.conversation().ask(query));
            }
        }
    }

    @Test
    void aStreamWhoseCountersReachTheirLimitIsRecovered() {
        LogHouse house = LogHouse.on(disk, "aof-use-rdb-preamble", "no");
        house.say("XADD a 1 f v", "XSETID a 1 ENTRIESADDED " + Long.MAX_VALUE,
                "XGROUP CREATE a g 1 ENTRIESREAD " + Long.MAX_VALUE, "XADD a 2 f v", "XREADGROUP GROUP g p STREAMS a >",
                "XSETID a 9");
        house.rewrite();
        LogHouse recovered = LogHouse.on(disk.kill());
        for (String query : new String[] {"XINFO STREAM a", "XINFO GROUPS a"}) {
            assertThat(recovered.conversation().ask(query)).as(query).isEqualTo(house.conversation().ask(query));
        }
    }

    @Test
    void historyStaysWhereItIsWanted() {
        LogHouse house = LogHouse.on(disk, "aof-disable-auto-gc", "yes");
        house.say("SET a x");
        house.rewrite();
        assertThat(disk.list(LogHouse.DIRECTORY)).hasSize(5);
        assertThat(LogHouse.text(disk, "appendonly.aof.manifest")).isEqualTo("""
                file appendonly.aof.2.base.rdb seq 2 type b
                file appendonly.aof.1.incr.aof seq 1 type h
                file appendonly.aof.1.base.rdb seq 1 type h
                file appendonly.aof.2.incr.aof seq 2 type i
                """);
        LogHouse.on(disk);
        assertThat(disk.list(LogHouse.DIRECTORY)).hasSize(3);
    }

    @Test
    void aRewriteWaitsForWhatCannotBeWritten() {
        BreakingDisk full = new BreakingDisk(disk, -1);
        LogHouse house = LogHouse.on(full, "appendfsync", "no");
        full.breakDown(true);
        house.say("INCR a");
        full.breakDown(false);
        full.breakAfter(0);
        assertThatThrownBy(house::rewrite).isInstanceOf(CommandException.class);
        assertThat(house.figure("aof_last_bgrewrite_status")).isEqualTo("err");
        house.tick();
        house.rewrite();
        assertThat(house.figure("aof_last_bgrewrite_status")).isEqualTo("ok");
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(house.contents());
    }

    @Test
    void aLogThatHasGrownIsRewritten() {
        LogHouse house = LogHouse.on(disk, "auto-aof-rewrite-min-size", "200", "auto-aof-rewrite-percentage", "50");
        house.tick();
        assertThat(house.figure("aof_rewrites")).isEqualTo("0");
        house.say("SET a 1", "SET a 2", "SET a 3", "SET a 4", "SET a 5", "SET a 6");
        house.tick();
        assertThat(house.figure("aof_rewrites")).isEqualTo("1");
        assertThat(house.said()).anyMatch(line -> line.matches("Starting automatic rewriting of AOF on \\d+% growth"));
    }
}
