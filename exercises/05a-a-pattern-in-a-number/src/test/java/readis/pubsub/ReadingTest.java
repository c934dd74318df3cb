package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.protocol.Bytes;

/// Patterns without character classes (task 2) and with them (task 3).
class ReadingTest {

    private static boolean matches(String pattern, String channel) {
        return ChannelPattern.of(Bytes.ofLatin1(pattern))
                .orElseThrow(() -> new AssertionError("ChannelPattern.of(" + ValueText.of(pattern)
                        + ") is empty, but the pattern has at most 63 elements; stars do not count"))
                .matches(Bytes.ofLatin1(channel));
    }

    @Task(2)
    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', value = {
        "news, news, true", "news, new, false", "news, newsy, false", "h?llo, hello, true", "h?llo, hllo, false",
        "h*llo, heeeello, true", "h*llo, hllo, true", "*, ~~, true", "*, anything, true", "~~, ~~, true", "~~, x, false",
        "**a**, bab, true", "a*b*c, axbxbxc, true", "a*b*c, axcxb, false", "*a*a, aa, true", "*a*a, a, false",
        "h\\*llo, h*llo, true", "h\\*llo, hello, false", "a\\, a\\, true", "a\\, a, false", "a\\?, a?, true",
        "a\\?, ab, false", "\\n, n, true", "\\[a], [a], true", "\\\\*, \\x, true", "^a-c], ^a-c], true",
        "news, News, false", "News, news, false", "a.c, abc, false", "*?, ~~, false"})
    void lettersQuestionMarksStarsAndEscapes(String pattern, String channel, boolean expected) {
        assertThat(matches(pattern, channel)).isEqualTo(expected);
    }

    @Task(2)
    @Test
    void aQuestionMarkTakesAnyOf256Bytes() {
        for (char letter = 0; letter < 256; letter++) {
            assertThat(matches("?", String.valueOf(letter))).as("byte %d", (int) letter).isTrue();
        }
    }

    @Task(2)
    @Test
    void aLetterMayBeBeyond127() {
        assertThat(matches("caf\u00e9", "caf\u00e9")).isTrue();
        assertThat(matches("caf\u00e9", "cafi")).isFalse();
        assertThat(matches("caf\\\u00e9", "caf\u00e9")).as("after a backslash").isTrue();
    }

    @Task(2)
    @Test
    void sixtyThreeElementsHaveRoomAndStarsAreNotCounted() {
        assertThat(matches("x".repeat(63), "x".repeat(63))).isTrue();
        assertThat(matches("*x".repeat(63) + "*", "xy".repeat(63))).isTrue();
        assertThat(matches("*x".repeat(63) + "*", "xy".repeat(62))).isFalse();
    }

    @Task(2)
    @Test
    void aStarWorksInEveryState() {
        for (int star = 0; star <= 63; star++) {
            String pattern = "x".repeat(star) + "*" + "x".repeat(63 - star);
            for (int gap = 0; gap <= 63; gap++) {
                assertThat(matches(pattern, "x".repeat(gap) + "yy" + "x".repeat(63 - gap)))
                        .as("63 x with a star after %d of them, against 63 x with yy after %d", star, gap)
                        .isEqualTo(gap == star);
            }
        }
    }

    @Task(2)
    @ParameterizedTest
    @CsvSource({"x, x", "?, x", "*?, x", "\\*, *"})
    void anElementWorksAtEveryIndexUpToTheLimit(String element, String letter) {
        assertWorksAtEveryIndex(element, letter);
    }

    @Task(3)
    @ParameterizedTest
    @CsvSource({"[xz], x", "[w-y], x", "[^a], x", "[*], *"})
    void aClassIsOneElement(String element, String letter) {
        assertWorksAtEveryIndex(element, letter);
    }

    private static void assertWorksAtEveryIndex(String element, String letter) {
        for (int index = 0; index < 63; index++) {
            String before = "a".repeat(index);
            String after = "a".repeat(62 - index);
            assertThat(matches(before + element + after, before + letter + after))
                    .as("%s as element %d, against %s", element, index, letter).isTrue();
        }
        assertThat(ChannelPattern.of(Bytes.of(element.repeat(64)))).as("%s, 64 times", element).isEmpty();
    }

    @Task(3)
    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', value = {
        "h[ae]llo, hallo, true", "h[ae]llo, hillo, false", "h[^e]llo, hallo, true", "h[^e]llo, hello, false",
        "h[a-b]llo, hbllo, true", "h[b-a]llo, hallo, true", "[a-, -, true", "[a-, b, false", "[a, a, true", "[]a, a, false",
        "[\\]], ], true", "[a-]x], b], false", "[a-]x], x, true", "[a-]x], ax], false", "[^], x, true", "[, x, false",
        "[^a], ^, true", "[^a], [, true", "[\\a, \\, false", "[\\a, a, true", "[a-c, b, true", "[a-c, -, false",
        "[a]*[b], axxb, true", "[\u00e0-\u00fc], \u00e9, true", "[\u00e0-\u00fc], e, false", "[z-\u00fc], \u00e9, true",
        "[a-c-e], d, false", "[a-cx-z], y, true", "[^a][b], bb, true", "[a][b], aa, false", "[a]\\, a\\, true"})
    void classes(String pattern, String channel, boolean expected) {
        assertThat(matches(pattern, channel)).isEqualTo(expected);
    }
}
