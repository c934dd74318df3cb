package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.FunctionLibraries;
import readis.persistence.Story;
import readis.protocol.Bytes;
import readis.storage.Conversation;

/// Snapshots that are parsed while they arrive.
class IncomingSnapshotProperties {

    private static final RdbReader.Options ALL = new RdbReader.Options(true, false, true);

    @Property(tries = 100)
    @Law("PER-10")
    void anyPiecesGiveTheSameKeyspace(@ForAll("scenarios") Story scenario, @ForAll @IntRange(min = 1, max = 300) int piece) {
        Conversation original = scenario.told();
        Bytes file = Archive.save(original);
        Conversation copy = new Conversation(Archive.rooms());
        IncomingSnapshot snapshot = new IncomingSnapshot(_ -> { });
        RdbReader reader = reader(copy, snapshot);
        for (int start = 0; start < file.length(); start += piece) {
            snapshot.write(ByteBuffer.wrap(file.slice(start, Math.min(file.length(), start + piece)).toArray()));
            assertThat(readOn(reader, snapshot)).isFalse();
        }
        snapshot.complete();
        assertThat(readOn(reader, snapshot)).isTrue();
        assertThat(reader.position()).isEqualTo(file.length());
        assertThat(copy.contents()).isEqualTo(scenario.load(file).contents());
    }

    private static RdbReader reader(Conversation copy, IncomingSnapshot snapshot) {
        return new RdbReader(snapshot, copy.keyspace(), Archive.encodings(copy.keyspace(), copy.clock(), List.of()),
                FunctionLibraries.NONE, ALL, _ -> { });
    }

    /// Whether the end has been reached.
    private static boolean readOn(RdbReader reader, IncomingSnapshot snapshot) {
        try {
            while (snapshot.isReady()) {
                if (!reader.step()) {
                    return true;
                }
            }
        } catch (MissingBytesException early) {
            assertThat(snapshot.isReady()).isFalse();
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
        return false;
    }

    /// A value of a megabyte that comes in small pieces.
    @Example
    void aLongEntryIsTriedOnlyNowAndThen() {
        Conversation original = new Conversation(Archive.rooms());
        for (int i = 0; i < 100; i++) {
            original.ask("RPUSH long " + "x".repeat(10_000));
        }
        assertThat(attemptsBeforeTheEnd(original)).isBetween(5, 30);
    }

    @Example
    void aLongStringIsTriedOnlyOnceItHasArrived() {
        Conversation original = new Conversation(Archive.rooms());
        original.ask("SETRANGE long 1000000 x");
        assertThat(attemptsBeforeTheEnd(original)).isLessThan(5);
    }

    private static int attemptsBeforeTheEnd(Conversation original) {
        Bytes file = Archive.save(original, "rdbcompression", "no");
        IncomingSnapshot snapshot = new IncomingSnapshot(_ -> { });
        RdbReader reader = reader(new Conversation(Archive.rooms()), snapshot);
        int attempts = 0;
        for (int i = 0; i < file.length() - 1; i += 100) {
            snapshot.write(ByteBuffer.wrap(file.slice(i, Math.min(file.length() - 1, i + 100)).toArray()));
            attempts += snapshot.isReady() ? 1 : 0;
            readOn(reader, snapshot);
        }
        return attempts;
    }

    @Example
    void theSenderResumesWhenOneEntryExceedsTheBuffer() {
        Conversation original = new Conversation(Archive.rooms());
        original.ask("SETRANGE long 20000000 x");
        List<Boolean> holds = new ArrayList<>();
        IncomingSnapshot snapshot = new IncomingSnapshot(holds::add);
        snapshot.write(ByteBuffer.wrap(Archive.save(original).lend(), 0, 18_000_000));

        readOn(reader(new Conversation(Archive.rooms()), snapshot), snapshot);

        assertThat(holds).containsExactly(true, false);
    }

    @Example
    void aSenderThatIsTooFastHasToWait() throws IOException {
        List<Boolean> orders = new ArrayList<>();
        IncomingSnapshot snapshot = new IncomingSnapshot(orders::add);
        ByteBuffer megabyte = ByteBuffer.allocate(1 << 20);
        for (int i = 0; i < 20; i++) {
            snapshot.write(megabyte.rewind());
        }
        assertThat(orders).containsExactly(true);
        assertThat(snapshot.readNBytes(10 << 20)).hasSize(10 << 20);
        snapshot.mark(0);
        assertThat(orders).containsExactly(true, false);
    }

    @Provide
    Arbitrary<Story> scenarios() {
        return Story.stories();
    }
}
