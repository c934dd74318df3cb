package readis.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordsTest {

    @ParameterizedTest
    @ValueSource(strings = {"-Dfile.encoding=UTF-8", "-XX:+UseSerialGC", "-I./include", "task 4"})
    void aWordThatPowerShellWouldSplitIsQuoted(String word) {
        assertThat(ShellWords.quoteForWindows(word)).isEqualTo('"' + word + '"');
    }

    /// By the rules of Microsoft's C runtime, 2n backslashes before a quote are n backslashes.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --dir=C:\\data\\  | "--dir=C:\\data\\\\"
            my classes\\\\    | "my classes\\\\\\\\"
            a\\"b             | "a\\\\""b"
            """)
    void aBackslashEscapesNoQuote(String word, String quoted) {
        assertThat(ShellWords.quoteForWindows(word)).isEqualTo(quoted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-cp", "--port", "Server.java", "C:\\tiny\\classes"})
    void aPlainWordIsNotQuoted(String word) {
        assertThat(ShellWords.quoteForWindows(word)).isEqualTo(word);
    }
}
