package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.pubsub.ChannelPattern;

/// Law PRO-10 on your class: it agrees with `Glob` on every pattern and text.
@Task(value = 3, only = {"saysWhatGlobSays", "everyShortClassAcceptsWhatGlobAccepts"})
class SameAsGlobProperties extends GlobProperties {

    private static final String IN_CLASSES = "ac[]-^!\\*?\u00ff";

    @Property(tries = 4000)
    void saysWhatGlobSays(@ForAll("tries") Try tried) {
        Bytes pattern = Bytes.ofLatin1(tried.pattern());
        Bytes text = Bytes.ofLatin1(tried.text());
        ChannelPattern compiled = ChannelPattern.of(pattern).orElseThrow(() -> new AssertionError("ChannelPattern.of("
                + ValueText.of(tried.pattern()) + ") is empty, but the pattern has at most 63 elements"));
        assertThat(compiled.matches(text))
                .as(() -> "does %s match %s?".formatted(ValueText.of(tried.pattern()), ValueText.of(tried.text())))
                .isEqualTo(Glob.of(pattern).matches(text));
    }

    /// Random patterns rarely reach the edge cases of a class, so this tries all with up to four bytes after the `[`.
    @Example
    void everyShortClassAcceptsWhatGlobAccepts() {
        for (int length = 0; length <= 4; length++) {
            compareContinuations("[", length);
        }
    }

    private void compareContinuations(String pattern, int length) {
        if (length == 0) {
            (IN_CLASSES + "bA\0").chars().forEach(letter -> saysWhatGlobSays(new Try(pattern, Character.toString(letter))));
        } else {
            IN_CLASSES.chars().forEach(next -> compareContinuations(pattern + (char) next, length - 1));
        }
    }
}
