package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InlineWordsTest {

    @Test
    void usage() {
        assertThat(words("SET k \"two words\"")).containsExactly("SET", "k", "two words");
    }

    @Test
    void blanksOfAnyKindSeparateWords() {
        assertThat(words("  a \t b\r")).containsExactly("a", "b");
        assertThat(words("")).isEmpty();
        assertThat(words(" \t ")).isEmpty();
    }

    @Test
    void aZeroByteIsAByteLikeAnyOther() {
        assertThat(words("a\0b \0")).containsExactly("a\0b", "\0");
    }

    private static List<String> words(String line) {
        return InlineWords.split(Bytes.ofLatin1(line)).orElseThrow().stream().map(Bytes::toLatin1).toList();
    }
}
