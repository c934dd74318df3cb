package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Example;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.persistence.QueuedBackground;

/// What the AOF writes and reports as durable while an fsync is slow.
class FsyncTest {

    @Example
    void writesAreBufferedBehindAPendingFsync() {
        QueuedBackground background = new QueuedBackground();
        LogHouse server = LogHouse.in(new LogHouse.Surroundings(background, false), new LosingDisk());
        server.say("-- 1000 ms pass --", "INCR a", "INCR a");
        assertThat(server.figure("aof_pending_bio_fsync")).isEqualTo("1");
        assertThat(server.figure("aof_buffer_length")).isEqualTo("" + "*2\r\n$4\r\nINCR\r\n$1\r\na\r\n".length());

        background.runAll();
        server.tick();
        assertThat(server.figure("aof_buffer_length")).as("bytes still buffered after the fsync has ended").isEqualTo("0");
        assertThat(server.figure("aof_pending_bio_fsync"))
                .as("fsyncs begun under everysec less than a second after the last one").isEqualTo("0");
    }

    @Example
    void flushAtOnceDoesNotWaitForAnFsync() {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.in(new LogHouse.Surroundings(new QueuedBackground(), false), disk);
        server.say("-- 1000 ms pass --", "INCR a", "INCR a");
        server.log().flushAtOnce();
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(server.contents());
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
}
