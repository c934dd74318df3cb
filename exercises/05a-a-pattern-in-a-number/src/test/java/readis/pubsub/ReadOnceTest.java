package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Reply;

/// Checks when compiled patterns are cached and dropped.
@Task(4)
class ReadOnceTest {

    private static final Bytes PATTERN = Bytes.of("n*");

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
        }
        assertThat(read).containsExactly(PATTERN);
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
    @Test
    void aShortPatternIsNotLeftToGlob() {
        Predicate<Bytes> matcher = ChannelPatterns.reading(PATTERN);
        try {
            matcher.test(null);
        } catch (NullPointerException thrown) {
            assertThat(thrown.getStackTrace()).as("a short pattern must use ChannelPattern")
                    .noneMatch(frame -> frame.getClassName().startsWith(Glob.class.getName()));
        }
    }
}
