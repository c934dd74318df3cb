package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Task;

/// The link breaks while the replica has received more than it has applied.
class UnappliedBytesTest extends BrokenLink {

    @Test
    @Task(2)
    void aPausedReplicaLosesNothing() {
        writeDuringAPause();
        cut();
        settle();
        assertThat(replica.writes()).isEqualTo(master.writes());
    }

    @Test
    @Task(3)
    void aPausedReplicaNeedsNoSnapshot() {
        writeDuringAPause();
        cut();
        settle();
        assertNoSecondSnapshot("a cut during CLIENT PAUSE");
    }

    @Task(3)
    @ParameterizedTest
    @ValueSource(strings = {"one", "one two"})
    void aCutWriteNeedsNoSnapshot(String write) {
        String[] words = write.split(" ", -1);
        long before = master.node().history().offset();
        master.write(0, words);
        settle();
        long length = master.node().history().offset() - before;
        for (int missing = 1; missing < length; missing++) {
            writeAndCut(missing, words);
            assertNoSecondSnapshot("a cut with %s of %s bytes missing".formatted(missing, length));
        }
    }

    private void writeDuringAPause() {
        replica.pause(5000);
        master.write(0, "paused");
        network.pass(1000);
    }

    private void assertNoSecondSnapshot(String fault) {
        assertThat(master.node().masterRole().requests().full())
                .as("full resyncs, including the replica's first, after %s", fault).isOne();
    }
}
