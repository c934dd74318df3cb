package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.storage.Effects;

/// When a rewrite of the AOF starts, and how INFO reports it.
class RewriteSchedulingProperties {

    private static final Reply STARTED = Reply.simple("Background append only file rewriting started");
    private static final Reply SCHEDULED = Reply.simple("Background append only file rewriting scheduled");

    enum Activity { NONE, BGSAVE, BGREWRITEAOF }

    /// Redis: `serverCron`.
    @Property
    void aRewriteStartsAtBothThresholds(@ForAll @IntRange(min = -1, max = 1) int aboveMinimum,
            @ForAll @IntRange(min = -1, max = 1) int abovePercentage, @ForAll boolean isOn) {
        LogHouse server = LogHouse.on(new LosingDisk());
        server.say("SET a " + "x".repeat(100));
        long size = Long.parseLong(server.figure("aof_current_size"));
        long growth = size * 100 / Long.parseLong(server.figure("aof_base_size")) - 100;
        server.set("auto-aof-rewrite-min-size", String.valueOf(size - aboveMinimum));
        server.set("auto-aof-rewrite-percentage", String.valueOf(growth - abovePercentage));
        server.set("appendonly", isOn ? "yes" : "no");

        server.tick();

        assertThat(server.figure("aof_rewrites")).isEqualTo(isOn && aboveMinimum > 0 && abovePercentage >= 0 ? "1" : "0");
    }

    /// A percentage of 0 turns automatic rewrites off. After a rewrite, growth is measured from the new size.
    @Property
    void growthStartsOneRewriteOnceNoSnapshotRuns(@ForAll boolean isAutomatic, @ForAll boolean isSaving) {
        LogHouse server = LogHouse.in(LogHouse.Surroundings.SLOW, new LosingDisk(), "auto-aof-rewrite-min-size", "0",
                "auto-aof-rewrite-percentage", isAutomatic ? "50" : "0", "rdbcompression", "no");
        server.say("SET a " + "x".repeat(1000));
        if (isSaving) {
            server.saveUnlessBusy();
        }
        server.tick();
        assertThat(server.figure("aof_rewrites")).isEqualTo(isAutomatic && !isSaving ? "1" : "0");
        assertThat(rewritesInTheEnd(server)).isEqualTo(isAutomatic ? 1 : 0);
    }

    /// Redis: `bgrewriteaofCommand`.
    @Property
    void bgrewriteaofStartsOrSchedulesOneRewrite(@ForAll Activity running, @ForAll boolean isOn) {
        LogHouse server = LogHouse.in(LogHouse.Surroundings.SLOW, new LosingDisk(), "appendonly", isOn ? "yes" : "no");
        switch (running) {
            case NONE -> assertThat(server.rewrite()).isEqualTo(STARTED);
            case BGSAVE -> {
                server.saveUnlessBusy();
                assertThat(server.rewrite()).isEqualTo(SCHEDULED);
            }
            case BGREWRITEAOF -> {
                server.rewrite();
                assertThatThrownBy(server::rewrite).hasMessageContaining("rewriting already in progress");
            }
        }
        server.tick();
        assertThat(server.figure("aof_rewrite_scheduled")).isEqualTo(running == Activity.BGSAVE ? "1" : "0");
        assertThat(server.figure("aof_pending_rewrite")).isEqualTo(isOn ? server.figure("aof_rewrite_scheduled") : null);
        assertThat(isRewriting(server)).isEqualTo(running != Activity.BGSAVE);
        assertThat(server.log().isWritingFirst()).isFalse();
        assertThat(rewritesInTheEnd(server)).isOne();
    }

    private static int rewritesInTheEnd(LogHouse server) {
        for (int i = 0; i < 3; i++) {
            server.endSnapshot();
            server.tick();
        }
        return Integer.parseInt(server.figure("aof_rewrites"));
    }

    /// Each streak of failures ends with a success, after which the delays start again (Redis: `aofRewriteLimited`).
    @Property(tries = 30)
    void failedRewritesAreRetriedLaterAndLater(@ForAll @Size(3) List<@IntRange(max = 10) Integer> streaks,
            @ForAll boolean isFirstBase) {
        List<Integer> minutesAfterFailure = List.of(0, 0, 1, 2, 4, 8, 16, 32, 60, 60);
        BreakingDisk disk = new BreakingDisk(new LosingDisk(), -1);
        LogHouse server = LogHouse.in(LogHouse.Surroundings.SLOW, disk, "auto-aof-rewrite-min-size", "0");
        for (int failures : streaks) {
            server.say("SET a " + "x".repeat(1000));
            if (isFirstBase) {
                server.set("appendonly", "no");
                server.set("appendonly", "yes");
            }
            server.tick();
            for (int minutes : minutesAfterFailure.subList(0, failures)) {
                disk.breakDown(true);
                server.endSnapshot();
                disk.breakDown(false);
                assertThat(server.figure("aof_last_bgrewrite_status")).isEqualTo("err");
                assertRewriteStartsAfter(server, minutes * 60_000L);
            }
            assertThat(server.figure("aof_rewrites_consecutive_failures")).isEqualTo(String.valueOf(failures));
            server.endSnapshot();
            assertThat(server.figure("aof_last_bgrewrite_status")).isEqualTo("ok");
        }
    }

    private static void assertRewriteStartsAfter(LogHouse server, long millis) {
        server.tick();
        if (millis > 0) {
            server.conversation().pass(millis - 1);
            server.tick();
            assertThat(isRewriting(server)).as("a rewrite runs before %s ms have passed", millis).isFalse();
            server.conversation().pass(1);
            server.tick();
        }
        assertThat(isRewriting(server)).as("a rewrite runs after %s ms", millis).isTrue();
    }

    private static boolean isRewriting(LogHouse server) {
        return server.figure("aof_rewrite_in_progress").equals("1");
    }

    /// The snapshot would otherwise hold writes that the new increment repeats.
    @Example
    @Law("PER-22")
    void aRewriteInsideATransactionWaitsForItsEnd() {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.on(disk);
        Effects effects = server.conversation().keyspace().effects();
        effects.begin();
        server.say("INCR a");
        effects.begin();
        assertThat(server.rewrite()).isEqualTo(SCHEDULED);
        effects.end(0, Request.of("BGREWRITEAOF"));
        effects.end(0, Request.of("EXEC"));
        server.tick();
        assertThat(server.figure("aof_rewrites")).isEqualTo("1");
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(server.contents());
    }

    @Example
    void nothingIsDurableWhileTheFirstBaseIsWritten() {
        LogHouse server = LogHouse.in(LogHouse.Surroundings.SLOW, new LosingDisk(), "appendonly", "no");
        assertThat(server.figure("aof_buffer_length")).as("a field that only an enabled AOF has").isNull();
        server.set("appendonly", "yes");
        assertThat(server.log().isWritingFirst()).isTrue();
        assertThat(server.log().safePlace()).isEqualTo(-1);
    }
}
