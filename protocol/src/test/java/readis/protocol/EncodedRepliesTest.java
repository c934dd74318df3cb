package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EncodedRepliesTest {

    private static final List<Reply> ALIKE = IntStream.range(0, 9000).<Reply>mapToObj(i -> switch (i % 4) {
        case 0 -> Reply.bulk("a\r\nb");
        case 1 -> Reply.integer(-i);
        case 2 -> Reply.bulk("");
        default -> Reply.array(Reply.bulk("id"), Reply.array(Reply.bulk("f"), Reply.bulk("v")), Reply.EMPTY_ARRAY);
    }).toList();

    private static List<Reply> gathered(List<Reply> replies) {
        EncodedReplies.Builder builder = new EncodedReplies.Builder();
        replies.forEach(builder::add);
        assertThat(builder.size()).isEqualTo(replies.size());
        return builder.end();
    }

    private static String sent(Reply reply, RespVersion version) {
        WireBuffer out = new WireBuffer();
        ReplyEncoder.encode(reply, version, out);
        return Bytes.owning(out.takeAll()).toLatin1();
    }

    @ParameterizedTest
    @EnumSource
    void theyAreSentAsObjectsWouldBe(RespVersion version) {
        List<Reply> replies = gathered(ALIKE);
        assertThat(replies).isInstanceOf(EncodedReplies.class);
        assertThat(sent(new Reply.Array(replies), version)).isEqualTo(sent(new Reply.Array(ALIKE), version));
        assertThat(sent(new Reply.Set(replies), version)).isEqualTo(sent(new Reply.Set(ALIKE), version));
    }

    @Test
    void whoLooksSeesObjects() {
        assertThat(new Reply.Array(gathered(ALIKE))).isEqualTo(new Reply.Array(ALIKE)).hasToString(
                new Reply.Array(ALIKE).toString());
    }

    @Test
    void withOneThatHasTwoFormsAllStayObjects() {
        for (Reply other : List.of(Reply.NULL, new Reply.Double(1.5), Reply.array(Reply.NULL),
                Reply.bulk("x".repeat(ChunkQueue.CHUNK)))) {
            for (int place : List.of(0, 5000)) {
                List<Reply> mixed = new ArrayList<>(ALIKE);
                mixed.add(place, other);
                assertThat(gathered(mixed)).isEqualTo(mixed).isNotInstanceOf(EncodedReplies.class);
            }
        }
    }

    @Test
    void aRareStringThatTheOutputWouldCopyIsEncodedToo() {
        List<Reply> mixed = new ArrayList<>(ALIKE);
        mixed.add(5000, Reply.bulk("x".repeat(ChunkQueue.CHUNK - 1)));
        assertThat(gathered(mixed)).isEqualTo(mixed).isInstanceOf(EncodedReplies.class);
    }

    /// A script that reads them would otherwise need heap for two more copies.
    @Test
    void manyLongStringsAreNotCopied() {
        Reply page = Reply.bulk("x".repeat(4000));
        for (int shortOnes : List.of(0, 100)) {
            List<Reply> mixed = new ArrayList<>(ALIKE.subList(0, shortOnes));
            mixed.addAll(Collections.nCopies(64, page));
            assertThat(gathered(mixed)).isEqualTo(mixed).last().isSameAs(page);
        }
    }

    @Test
    void fewStayObjects() {
        assertThat(gathered(ALIKE.subList(0, 50))).isEqualTo(ALIKE.subList(0, 50))
                .isNotInstanceOf(EncodedReplies.class);
        assertThat(gathered(List.of())).isEmpty();
    }

    @Test
    void aStringThatStandsElsewhereIsAddedLikeAReply() {
        byte[] source = ("<" + "abc".repeat(10_000) + ">").getBytes(StandardCharsets.US_ASCII);
        for (int length : List.of(0, 3, 1000, 3000, 30_000)) {
            List<Reply> wanted = Collections.nCopies(200, Reply.bulk(Bytes.copyOf(source, 1, length)));
            for (EncodedReplies.Builder gathered : List.of(new EncodedReplies.Builder(), new EncodedReplies.Builder(200))) {
                wanted.forEach(_ -> gathered.addBulk(source, 1, length));
                assertThat(gathered.end()).isEqualTo(wanted);
            }
        }
    }
}
