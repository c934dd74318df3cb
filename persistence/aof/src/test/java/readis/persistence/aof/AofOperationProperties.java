package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.CrashPointDisk;
import readis.persistence.LosingDisk;
import readis.persistence.QueuedBackground;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Directive;
import readis.storage.Conversation;
import readis.storage.Effects;

/// What an operator sees of the AOF: replies, INFO, the server's log, and when a rewrite starts.
class AofOperationProperties {

    private static final Path MANIFEST = LogHouse.DIRECTORY.resolve("appendonly.aof.manifest");

    private static long figure(LogHouse server, String name) {
        return Long.parseLong(server.figure(name));
    }

    /// Redis: `serverCron`.
    @Property
    void aRewriteStartsAtBothThresholds(@ForAll @IntRange(min = -1, max = 1) int aboveMinimum,
            @ForAll @IntRange(min = -1, max = 1) int abovePercentage, @ForAll boolean isOn) {
        LogHouse server = LogHouse.on(new LosingDisk());
        server.say("SET a " + "x".repeat(100));
        long size = figure(server, "aof_current_size");
        long growth = size * 100 / figure(server, "aof_base_size") - 100;
        server.set("auto-aof-rewrite-min-size", String.valueOf(size - aboveMinimum));
        server.set("auto-aof-rewrite-percentage", String.valueOf(growth - abovePercentage));
        server.set("appendonly", isOn ? "yes" : "no");

        server.tick();

        assertThat(figure(server, "aof_rewrites")).isEqualTo(isOn && aboveMinimum > 0 && abovePercentage >= 0 ? 1 : 0);
    }

    @Example
    void infoFollowsARewriteAndASlowFsync() {
        QueuedBackground background = new QueuedBackground();
        LogHouse server = LogHouse.in(new LogHouse.Surroundings(background, true), new LosingDisk());
        Supplier<String> info = () -> Stream.of("aof_rewrite_scheduled", "aof_pending_rewrite", "aof_rewrite_in_progress",
                "aof_pending_bio_fsync", "aof_buffer_length").map(server::figure).collect(Collectors.joining(" "));
        assertThat(info.get()).isEqualTo("0 0 0 0 0");

        server.say("-- 1000 ms pass --", "INCR a", "INCR a");
        assertThat(info.get()).isEqualTo("0 0 0 1 21");
        background.runAll();
        server.beginSnapshot(() -> { });
        server.say("BGREWRITEAOF");
        assertThat(info.get()).isEqualTo("1 1 0 0 0");
        server.endSnapshot();
        server.tick();
        assertThat(info.get()).isEqualTo("0 0 1 0 0");
        assertThatThrownBy(server::rewrite).hasMessageContaining("rewriting already in progress");
        assertThat(server.log().isWritingFirst()).isFalse();

        server.set("appendonly", "no");
        assertThat(info.get()).isEqualTo("0 null 0 null null");
        server.set("appendonly", "yes");
        assertThat(server.log().isWritingFirst()).isTrue();
        assertThat(server.log().safePlace()).isEqualTo(-1);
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
        assertThat(server.rewrite()).isEqualTo(Reply.simple("Background append only file rewriting scheduled"));
        effects.end(0, Request.of("BGREWRITEAOF"));
        effects.end(0, Request.of("EXEC"));
        server.tick();
        assertThat(figure(server, "aof_rewrites")).isOne();
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(server.contents());
    }

    @Example
    void aPersistentWriteErrorIsLoggedEveryThirtySeconds() {
        CrashPointDisk disk = new CrashPointDisk(new LosingDisk());
        LogHouse server = LogHouse.on(disk, "appendfsync", "no");
        server.said().clear();
        disk.inject(new CrashPointDisk.Fault(0, 1));
        server.say("INCR a");
        assertThat(server.figure("aof_last_write_status")).isEqualTo("err");
        disk.inject(new CrashPointDisk.Fault(0, Integer.MAX_VALUE));
        server.say("-- 29999 ms pass --");
        assertThat(server.said()).containsExactly("Short write while writing to the AOF file: (nwritten=22, expected=44)");

        server.say("-- 1 ms pass --");
        assertThat(server.said()).hasSize(3).last().asString().startsWith("Could not remove short write");
        disk.heal();
        server.tick();
        assertThat(server.said()).hasSize(4).endsWith("AOF write error looks solved. The server can write again.");
    }

    @Example
    void flushAtOnceDoesNotWaitForAnFsync() {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.in(new LogHouse.Surroundings(new QueuedBackground(), false), disk);
        server.say("-- 1000 ms pass --", "INCR a", "INCR a");
        server.log().flushAtOnce();
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(server.contents());
    }

    /// `no-appendfsync-on-rewrite` suspends the fsync of `always`, and with it WAITAOF.
    @Example
    @Law("PER-31")
    void aSuspendedFsyncIsMadeUpForAfterTheSnapshot() {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.in(LogHouse.Surroundings.SLOW, disk, "appendfsync", "always",
                "no-appendfsync-on-rewrite", "yes");
        server.log().countBy(server.conversation().keyspace().effects()::changes);
        server.beginSnapshot(() -> { });
        server.say("INCR a", "GET a");
        assertThat(server.log().safePlace()).isZero();
        server.endSnapshot();
        server.tick();
        assertThat(server.log().safePlace()).isOne();
        assertThat(LogHouse.on(disk.crash(_ -> 0)).contents()).isEqualTo(server.contents());
    }

    /// A full sync replaces the data set, and its offset may be lower.
    @Example
    @Law("PER-31")
    void anFsyncOfAClosedAofSaysNothingAboutTheNextOne() {
        QueuedBackground background = new QueuedBackground();
        LogHouse server = LogHouse.in(new LogHouse.Surroundings(background, false), new LosingDisk());
        server.log().countBy(() -> 100);
        server.say("-- 1000 ms pass --", "INCR a");
        server.log().close();
        server.log().countBy(() -> 5);
        server.log().reopen();
        background.runAll();
        assertThat(server.log().safePlace()).isEqualTo(5);
    }

    @Example
    void reloadingReplacesTheDataWithTheAof() {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.on(disk);
        server.conversation().ask("INCR a");
        Map<String, Conversation.Held> logged = server.contents();
        server.conversation().keyspace().effects().muted(() -> server.conversation().ask("SET b unlogged"));

        assertThat(server.log().reload()).isTrue();
        assertThat(server.contents()).isEqualTo(logged);
        server.say("INCR a");
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(server.contents());

        disk.put(MANIFEST, new byte[] {'?', '\n'});
        assertThat(server.log().reload()).isFalse();
        assertThat(LogHouse.on(new LosingDisk(), "appendonly", "no").log().reload()).isFalse();
    }

    @Example
    void aStartDeletesTemporaryFilesAndLogsEachFile() throws IOException {
        LosingDisk disk = new LosingDisk();
        LogHouse.on(disk);
        List<Path> temporary = List.of(disk.draft(LosingDisk.root()), disk.draft(LogHouse.DIRECTORY));

        assertThat(LogHouse.on(disk).said()).containsExactly("Reading RDB base file on AOF loading...",
                "DB loaded from base file appendonly.aof.1.base.rdb: 0.000 seconds",
                "DB loaded from incr file appendonly.aof.1.incr.aof: 0.000 seconds",
                "Opening AOF incr file appendonly.aof.1.incr.aof on server start");
        assertThat(temporary).noneMatch(disk::exists);
    }

    @Property
    @Law("PER-24")
    void aDamagedFileStopsTheStartAndStaysUnchanged(@ForAll("damages") List<String> damage) {
        LosingDisk disk = new LosingDisk();
        LogHouse.on(disk);
        disk.put(LogHouse.DIRECTORY.resolve("appendonly.aof." + damage.get(0)), Bytes.of(damage.get(1)).toArray());
        Map<Path, Bytes> before = disk.contents();

        LogHouse server = new LogHouse(disk, LogHouse.Surroundings.SIMPLE);
        assertThatThrownBy(server::start).isInstanceOf(UnrecoverableException.class);
        assertThat(server.said().getLast()).contains(damage.get(2));
        assertThat(disk.contents()).isEqualTo(before);
    }

    @Provide
    Arbitrary<List<String>> damages() {
        return Arbitraries.of(List.of(
                List.of("1.base.rdb", "REDIS0011", "Error reading the RDB base file"),
                List.of("1.base.rdb", "*1\r\n", "the truncated file is not the last file"),
                List.of("manifest", "file\n", "Invalid AOF manifest file format"),
                List.of("manifest", "file gone seq 1 type b\n", "Unable to obtain the AOF file"),
                List.of("1.incr.aof", "?", "The file may have a format that Readis does not know"),
                List.of("1.incr.aof", "#\r\n?", "at offset 3: expected '*', got '?'. To see what stands there"),
                List.of("1.incr.aof", "*1\r\n$1\r\nx?", "at offset 9: expected a line's end"),
                List.of("1.incr.aof", "*1\r\n$1\r\nx\r?", "at offset 9: expected a line's end"),
                List.of("1.incr.aof", "*1\r\n$2147483648\r\n", "at offset 4: expected a number"),
                List.of("1.incr.aof", "*:\r\n", "at offset 0: expected a number"),
                List.of("1.incr.aof", "*2\r\n$1\r\nx\r\n$1\r\nk\r\n", "Its first argument is k")));
    }

    @Example
    void fileNamesAreNeitherEmptyNorPaths() {
        for (Directive<String> name : List.of(AofSettings.defaults().fileName(), AofSettings.defaults().directoryName())) {
            assertThatThrownBy(() -> name.set("")).hasMessage(name.name() + " can't be empty");
            assertThatThrownBy(() -> name.set("a/b")).hasMessageStartingWith(name.name() + " can't be a path");
            assertThatThrownBy(() -> name.set("a\\b")).hasMessageStartingWith(name.name() + " can't be a path");
            name.set("other");
            assertThat(name.value()).isEqualTo("other");
        }
    }
}
