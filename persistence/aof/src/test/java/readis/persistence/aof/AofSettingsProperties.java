package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.persistence.aof.AofFormatProperties.encoded;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.persistence.LosingDisk;

/// What the AOF's settings change on the disk.
class AofSettingsProperties {

    enum Snapshot { NONE, BGSAVE, BGREWRITEAOF }

    /// `no-appendfsync-on-rewrite` suspends even the fsync of `always`, and with it WAITAOF.
    @Property
    @Law("PER-31")
    void anFsyncIsSuspendedOnlyDuringASnapshot(@ForAll("policies") String appendfsync, @ForAll boolean suspends,
            @ForAll Snapshot snapshot) {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.in(LogHouse.Surroundings.SLOW, disk, "appendfsync", appendfsync);
        server.log().countBy(server.conversation().keyspace().effects()::changes);
        server.set("no-appendfsync-on-rewrite", yesOrNo(suspends));
        switch (snapshot) {
            case NONE -> { }
            case BGSAVE -> server.saveUnlessBusy();
            case BGREWRITEAOF -> server.rewrite();
        }
        boolean syncs = !appendfsync.equals("no");

        server.say("-- 1000 ms pass --", "INCR a", "GET a");
        assertDurableWrites(server, disk, syncs && !(suspends && snapshot != Snapshot.NONE) ? 1 : 0);

        server.endSnapshot();
        server.tick();
        assertDurableWrites(server, disk, syncs ? 1 : 0);
    }

    private static void assertDurableWrites(LogHouse server, LosingDisk disk, int count) {
        assertThat(LogHouse.on(disk.crash(_ -> 0)).contents()).as("the keys after a power failure").hasSize(count);
        assertThat(server.log().safePlace()).as("the writes reported as durable").isEqualTo(count);
    }

    /// The setting may change before each write, and the writes are 400 ms apart.
    @Property
    void aTimestampPrecedesTheFirstWriteOfEachSecond(@ForAll @Size(5) List<Boolean> settings) {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.on(disk);
        List<String> expected = new ArrayList<>();
        for (boolean hasTimestamps : settings) {
            server.set("aof-timestamp-enabled", yesOrNo(hasTimestamps));
            server.say("-- 400 ms pass --", "INCR a");
            String timestamp = "#TS:" + server.conversation().clock().millis() / 1000;
            if (hasTimestamps && !expected.contains(timestamp)) {
                expected.add(timestamp);
            }
            if (!expected.contains("SELECT 0")) {
                expected.add("SELECT 0");
            }
            expected.add("INCR a");
        }
        assertThat(LogHouse.text(disk, "appendonly.aof.1.incr.aof")).isEqualTo(encoded(expected.toArray(String[]::new)));
    }

    @Property
    void aRewriteLeavesTheFilesThatTheSettingsAskFor(@ForAll boolean usesRdb, @ForAll boolean keepsHistory,
            @ForAll boolean hasTimestamps) {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.on(disk);
        server.set("aof-use-rdb-preamble", yesOrNo(usesRdb));
        server.set("aof-disable-auto-gc", yesOrNo(keepsHistory));
        server.set("aof-timestamp-enabled", yesOrNo(hasTimestamps));

        server.say("INCR a", "BGREWRITEAOF", "INCR a");

        String base = usesRdb ? "appendonly.aof.2.base.rdb" : "appendonly.aof.2.base.aof";
        List<String> files = new ArrayList<>(List.of("appendonly.aof.manifest", base, "appendonly.aof.2.incr.aof"));
        if (keepsHistory) {
            files.addAll(List.of("appendonly.aof.1.base.rdb", "appendonly.aof.1.incr.aof"));
        }
        assertThat(disk.list(LogHouse.DIRECTORY)).containsExactlyInAnyOrderElementsOf(files);
        String commands = (hasTimestamps ? encoded("#TS:1700000000") : "") + encoded("SELECT 0", "SET a 1");
        assertThat(LogHouse.text(disk, base)).startsWith(usesRdb ? "REDIS" : commands);
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(server.contents());
    }

    private static String yesOrNo(boolean value) {
        return value ? "yes" : "no";
    }

    @Provide
    Arbitrary<String> policies() {
        return Arbitraries.of("always", "everysec", "no");
    }
}
