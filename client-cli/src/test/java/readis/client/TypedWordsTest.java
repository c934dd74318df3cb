package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import readis.protocol.SurrogateEscape;

class TypedWordsTest {

    /// Passes non-ASCII characters, an invalid byte and an empty argument.
    private static final String TYPE = "exec \"$@\" \"$(printf 'gr\\303\\274n \\377')\" ''";

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
    void bytesArriveAsTheyWereTypedInAnyLocale() throws Exception {
        for (String locale : List.of("C", "C.UTF-8")) {
            ProcessBuilder typing = new ProcessBuilder("sh", "-c", TYPE, "sh",
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp", System.getProperty("java.class.path"), Typed.class.getName());
            typing.environment().put("LC_ALL", locale);
            Process process = typing.start();
            assertThat(process.inputReader().readAllAsString()).as(locale).isEqualTo("6772c3bc6e20ff||");
            assertThat(process.waitFor()).isZero();
        }
    }

    @Test
    void whereNoBytesAreKeptTheDecodedWordsHaveToDo() {
        String[] more = Collections.nCopies(1000, "word").toArray(String[]::new);
        assertThat(TypedWords.of(more)).isSameAs(more);
    }

    /// Prints its words in hexadecimal digits.
    static final class Typed {

        private Typed() {
        }

        public static void main(String[] words) {
            for (String word : TypedWords.of(words)) {
                System.out.print(HexFormat.of().formatHex(SurrogateEscape.encode(word).toArray()) + "|");
            }
        }
    }
}
