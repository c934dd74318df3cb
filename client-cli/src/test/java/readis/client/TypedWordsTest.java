package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.protocol.SurrogateEscape;

class TypedWordsTest {

    /// Passes non-ASCII characters, an invalid byte and an empty argument.
    private static final String TYPE = "exec \"$@\" \"$(printf 'gr\\303\\274n \\377')\" ''";

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
    void bytesArriveAsTheyWereTypedInAnyLocale(@TempDir Path folder) throws Exception {
        String classPath = copyOfClassPath(folder);
        for (String locale : List.of("C", "C.UTF-8")) {
            ProcessBuilder typing = new ProcessBuilder("sh", "-c", TYPE, "sh",
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp", classPath, Typed.class.getName());
            typing.environment().put("LC_ALL", locale);
            assertThat(Processes.run(typing)).as(locale).isEqualTo(new Processes.Exit(0, "6772c3bc6e20ff||"));
        }
    }

    /// In the C locale, a JVM cannot load classes from a clone whose path is not ASCII.
    private static String copyOfClassPath(Path folder) throws Exception {
        List<String> copies = new ArrayList<>();
        for (Class<?> type : List.of(Typed.class, TypedWords.class, SurrogateEscape.class)) {
            Path source = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
            copies.add(folder.resolve(type.getSimpleName()).toString());
            assertThat(Processes.run(new ProcessBuilder("cp", "-R", source.toString(), copies.getLast())).status()).isZero();
        }
        return String.join(":", copies);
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
