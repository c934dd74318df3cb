package readis.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordsTest {

    @ParameterizedTest
    @ValueSource(strings = {"-Dfile.encoding=UTF-8", "-XX:+UseSerialGC", "-I./include", "task 4"})
    void aWordThatPowerShellWouldSplitIsQuoted(String word) {
        assertThat(ShellWords.quoteForWindows(word)).isEqualTo('"' + word + '"');
    }

    @ParameterizedTest
    @ValueSource(strings = {"-cp", "--port", "Server.java", "C:\\tiny\\classes"})
    void aPlainWordIsNotQuoted(String word) {
        assertThat(ShellWords.quoteForWindows(word)).isEqualTo(word);
    }
}
