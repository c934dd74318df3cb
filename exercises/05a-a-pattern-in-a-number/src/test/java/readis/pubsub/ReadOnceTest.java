package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Task;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Reply;

/// Checks how PUBLISH uses compiled patterns, and when they are cached and dropped.
@Task(4)
class ReadOnceTest {

    private static final Bytes PATTERN = Bytes.of("n*");
    private static final Bytes TOO_LONG = Bytes.of("x".repeat(64));

    @Test
    void aPatternIsReadWhenItIsFirstAskedAboutAndNeverAgain() {
        List<Bytes> read = new ArrayList<>();
        ChannelPatterns patterns = new ChannelPatterns(pattern -> {
            read.add(pattern);
            return ChannelPatterns.reading(pattern);
        });
        for (int i = 0; i < 100; i++) {
            assertThat(patterns.match(PATTERN, Bytes.of("news" + i))).isTrue();
            assertThat(patterns.match(PATTERN, Bytes.of("olds" + i))).isFalse();
            assertThat(patterns.match(TOO_LONG, TOO_LONG)).isTrue();
        }
        assertThat(read).containsExactly(PATTERN, TOO_LONG);
    }

    @Test
    void thePredicateDoesNotCompileAgain() {
        Predicate<Bytes> matcher = ChannelPatterns.reading(PATTERN);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        int calls = 10_000;
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(Stream.generate(() -> Bytes.EMPTY).limit(calls).filter(matcher).count()).as("matches of n*").isZero();
        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / calls)
                .as("bytes allocated per match; compiling the pattern allocates a table of 2048").isLessThan(2048);
    }

    @Test
    void theChannelComesBeforeThePatterns() {
        Studio studio = new Studio();
        studio.ask(1, "PSUBSCRIBE n*");
        studio.ask(1, "SUBSCRIBE news");
        studio.ask(2, "PUBLISH news hi");
        assertThat(studio.heard(1)).map(push -> ((Reply.Push) push).items().getFirst())
                .containsExactly(Reply.bulk("message"), Reply.bulk("pmessage"));
    }

    @Test
    void aPatternWithoutListenersIsForgotten() {
        Studio studio = new Studio();
        studio.ask(1, "PSUBSCRIBE n* x*");
        studio.ask(2, "PSUBSCRIBE n*");
        assertThat(studio.ask(3, "PUBLISH news hi")).isEqualTo(Reply.integer(2));
        assertThat(studio.messages().patterns().size()).isEqualTo(2);
        studio.ask(1, "PUNSUBSCRIBE");
        assertThat(studio.messages().patterns().size()).as("client 2 still listens to n*").isEqualTo(1);
        studio.leave(2);
        assertThat(studio.messages().patterns().size()).isZero();
        assertThat(studio.ask(3, "PUBLISH news hi")).isEqualTo(Reply.integer(0));
    }

    @Test
    void aLongPatternIsAPatternToo() {
        Studio studio = new Studio();
        studio.ask(1, "PSUBSCRIBE " + "?".repeat(200));
        assertThat(studio.ask(2, "PUBLISH " + "x".repeat(200) + " hi")).isEqualTo(Reply.integer(1));
        assertThat(studio.ask(2, "PUBLISH " + "x".repeat(199) + " hi")).isEqualTo(Reply.integer(0));
    }

    /// Both matchers give the same answers, so only the stack trace of an invalid call shows which one runs.
    @ParameterizedTest
    @ValueSource(ints = {1, 63})
    void aShortPatternIsNotLeftToGlob(int elements) {
        String pattern = "n*".repeat(elements);
        Predicate<Bytes> matcher = ChannelPatterns.reading(Bytes.of(pattern));
        try {
            matcher.test(null);
        } catch (NullPointerException thrown) {
            assertThat(Stream.of(thrown.getStackTrace()).anyMatch(at -> at.getClassName().startsWith(Glob.class.getName())))
                    .withFailMessage("%s has at most 63 elements, so it must use ChannelPattern, not Glob", pattern)
                    .isFalse();
        }
    }
}
