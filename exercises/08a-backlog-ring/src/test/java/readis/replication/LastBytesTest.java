package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.BacklogText.NO_READER;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.kit.Heap;
import readis.kit.Task;

/// A ring that is long enough: it never has to change.
@Task(1)
class LastBytesTest {

    @Test
    void whatWasAppendedCanBeRead() {
        BacklogText text = new BacklogText(10, 0);
        text.append("abc", NO_READER);
        text.append("def", NO_READER);
        assertThat(text.backlog().end()).isEqualTo(6);
        assertThat(text.from(0)).isEqualTo("abcdef");
        assertThat(text.from(4)).isEqualTo("ef");
    }

    @Test
    void theOldestBytesAreForgottenFirst() {
        BacklogText text = new BacklogText(10, 0);
        for (char letter = 'a'; letter <= 'z'; letter++) {
            text.append(String.valueOf(letter), NO_READER);
        }
        assertThat(text.backlog().start()).isEqualTo(16);
        assertThat(text.from(16)).isEqualTo("qrstuvwxyz");
    }

    @Test
    void aReplicaGetsNoMoreThanItAsksFor() {
        BacklogText text = new BacklogText(10, 0);
        text.append("abcdefgh", NO_READER);
        ByteBuffer piece = text.backlog().read(2, 3);
        assertThat(piece.remaining()).isEqualTo(3);
        assertThat((char) piece.get()).isEqualTo('c');
    }

    @Test
    void theStreamGoesOnAtTheBeginningOfTheRing() {
        BacklogText text = new BacklogText(4096, 0);
        String all = BacklogText.letters(10_000);
        for (int i = 0; i < all.length(); i += 100) {
            text.append(all.substring(i, i + 100), NO_READER);
        }
        assertThat(text.from(all.length() - 4096)).isEqualTo(all.substring(all.length() - 4096));
    }

    @Test
    void placesCountFromTheBeginningOfTheStreamAndNotOfTheBacklog() {
        BacklogText text = new BacklogText(10, 5_000_000_000L);
        text.append("abc", NO_READER);
        assertThat(text.backlog().start()).isEqualTo(5_000_000_000L);
        assertThat(text.from(5_000_000_001L)).isEqualTo("bc");
    }

    @Test
    void ofACommandThatIsLongerThanTheBacklogItsEndIsKept() {
        BacklogText text = new BacklogText(100, 0);
        text.append("short", NO_READER);
        String all = BacklogText.letters(9_000);
        text.append(all, NO_READER);
        assertThat(text.backlog().start()).isEqualTo(8_905);
        assertThat(text.from(8_905)).isEqualTo(all.substring(8_900));
    }

    @Test
    void memoryDoesNotGrowWithTheStream() {
        long growth = Heap.growth(new ReplicationBacklog(100, 0), backlog -> {
            byte[] piece = new byte[1000];
            for (int i = 0; i < 16_000; i++) {
                backlog.append(ByteBuffer.wrap(piece), NO_READER);
            }
        });
        assertThat(growth).as("bytes that a backlog of 100 bytes holds after 16 MB").isLessThan(4_000_000);
    }

    @Test
    void aReadCopiesNothing() {
        BacklogText text = new BacklogText(4000, 0);
        text.append(BacklogText.letters(4000), NO_READER);
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long read = 0;
        long before = thread.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 1000; i++) {
            read += text.backlog().read(0, 4000).remaining();
        }
        long allocated = thread.getCurrentThreadAllocatedBytes() - before;
        assertThat(allocated).as("bytes allocated to read %d bytes", read).isLessThan(1_000_000);
    }

    @Test
    void offsetsDoNotFitIntoAnInt() {
        String all = BacklogText.letters(12_000);
        for (long large : BacklogText.LARGE_OFFSETS) {
            long first = large - 3000;
            BacklogText text = new BacklogText(2000, first);
            for (int length = 1200; length <= all.length(); length += 1200) {
                text.append(all.substring(length - 1200, length), NO_READER);
                int discarded = Math.max(0, length - 2000);
                assertThat(text.backlog().start()).as("start, after %s bytes from offset %s on", length, first)
                        .isEqualTo(first + discarded);
                assertThat(text.backlog().end()).as("end, after %s bytes from offset %s on", length, first)
                        .isEqualTo(first + length);
                assertThat(text.from(first + discarded)).as("the bytes from offset %s on", first + discarded)
                        .isEqualTo(all.substring(discarded, length));
            }
        }
    }

    @Test
    void theSizeNeedNotFitIntoAnInt() {
        BacklogText text = new BacklogText(1L << 32, 0);
        text.append("abc", NO_READER);
        assertThat(text.backlog().start()).as("the start of a 4 GB backlog").isZero();
    }

    @Test
    void aViewIsAsLongAsMaxItsChunkAndTheStreamAllow() {
        BacklogText text = new BacklogText(4096, 1000);
        text.append(BacklogText.letters(4000), NO_READER);
        ByteBuffer first = text.backlog().read(1000, Integer.MAX_VALUE);
        assertThat(text.backlog().read(1000, 0).remaining()).as("with a max of 0").isZero();
        assertThat(text.backlog().read(4095, 2).remaining()).as("at the last byte of a chunk").isEqualTo(1);
        assertThat(text.backlog().read(4096, 5000).remaining()).as("from 4096 to the end, 5000").isEqualTo(904);
        assertThat(first.remaining()).as("from 1000 to the end of the chunk, with the largest max").isEqualTo(3096);
    }

    @Test
    void theRemainingBytesOfTheSourceAreCopied() {
        for (int size : List.of(2, 10)) {
            BacklogText text = new BacklogText(size, 0);
            byte[] source = "...abcd...".getBytes(StandardCharsets.US_ASCII);
            text.backlog().append(ByteBuffer.wrap(source).slice(1, 8).position(2).limit(6), NO_READER);
            Arrays.fill(source, (byte) '!');
            assertThat(text.backlog().end()).as("end").isEqualTo(4);
            assertThat(text.from(2)).isEqualTo("cd");
        }
    }

    @Test
    void anAppendMayBeEmptyOrEndWithItsChunk() {
        BacklogText text = new BacklogText(4096, 0);
        String chunk = BacklogText.letters(4096);
        for (long start = 0; start < 3 * 4096; start += 4096) {
            text.append("", NO_READER);
            text.append(chunk, NO_READER);
            assertThat(text.from(start)).as("the bytes from offset %s on", start).isEqualTo(chunk);
        }
    }

    @Test
    void anAppendReleasesTheChunksBeforeItsNewStart() {
        BacklogText text = new BacklogText(100, 0);
        for (int length : List.of(4000, 1000, 100_000)) {
            text.append(BacklogText.letters(length), NO_READER);
            assertThat(text.backlog().capacity()).as("the memory after an append of %s bytes", length)
                    .isLessThanOrEqualTo(4096);
        }
    }

    @Test
    void evenAShortViewIsNoCopy() {
        BacklogText text = new BacklogText(10, 0);
        text.append("abc", NO_READER);
        ByteBuffer view = text.backlog().read(1, 1);
        if (!view.isReadOnly()) {
            view.put((byte) '!');
        }
        assertThat(text.from(0)).as("after a write through a view").isEqualTo(view.isReadOnly() ? "abc" : "a!c");
    }
}
