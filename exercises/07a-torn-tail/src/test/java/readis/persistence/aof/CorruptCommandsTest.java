package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.protocol.Request;

/// Task 3: files with corrupt bytes.
@Task(3)
class CorruptCommandsTest {

    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    private static LogReader reader(String text) {
        return new LogReader(new LogInput(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)), 0));
    }

    /// Each input follows a 14-byte command; `/` stands for CRLF.
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"nonsense/ | 14", "*0/ | 14", "*two/ | 14", "*/ | 14", "*-1/ | 14",
        "*+1/$4/PING/ | 14", "*99999999999/ | 14", "*2/GET/a/ | 18", "*1/$/GET/ | 18",
        "*2/$3/GET/*1/ | 27", "*2/$3/GET/$x/a/ | 27", "*2/$3/GET/$1/ab/ | 32", "*1/$5/GET/*1/ | 27", "$3/GET/ | 14",
        "*1+/ | 14", "*1/$-1/ | 18", "/ | 14", "*1// | 18", "*1 / | 14", "* 1/ | 14", "*1:/ | 14", "*1/$-0// | 18",
        "*00/ | 14", "*4294967297/ | 14", "*18446744073709551617/ | 14", "*1/$4294967297/a/ | 18", "*1/$0/xx | 22"})
    void theOffsetIsThatOfTheLineInTheFile(String nonsense, long offset) throws IOException {
        LogReader reader = reader(PING + nonsense.replace("/", "\r\n"));
        assertThat(reader.next()).isEqualTo(new LogItem.Command(Request.of("PING")));
        assertThat(reader.next()).as("%s behind a PING of 14 bytes", nonsense).isInstanceOfSatisfying(LogItem.Corrupt.class,
                corrupt -> assertThat(corrupt.offset()).as("where: %s", corrupt.reason()).isEqualTo(offset));
    }

    @Test
    void aWordWithoutItsCrlfIsCorruptEvenIfTheFileEndsThere() throws IOException {
        for (String ending : List.of("x", "\n", "\0", "\u00ff", "\rx", "\r\0", "\r\u00ff", "\r\r\n", "x\n", "\n\r")) {
            assertIsCorruptAt(12, "*1\r\n$4\r\nPING" + ending);
            assertIsCorruptAt(12, "*1\r\n$4\r\nPING" + ending + PING);
        }
    }

    @Test
    void aHeaderHasOnlyItsTypeAndDigits() throws IOException {
        for (String header : List.of("\0", "\u00ff1", "#1", "$1\0", "$1/", "$\u00b2", "$" + "9".repeat(100))) {
            assertIsCorruptAt(4, "*1\r\n" + header + "\r\n");
        }
    }

    @Test
    void anInvalidHeaderWithoutItsEndIsCorruptOrTorn() throws IOException {
        for (String file : List.of("PI", "*x", "*1\r\n\0")) {
            assertThat(reader(file).next()).as(file).isInstanceOfAny(LogItem.Corrupt.class, LogItem.Torn.class);
        }
    }

    /// The text follows 3 GB that have already been read, so its offsets do not fit into an `int`.
    private static void assertIsCorruptAt(int index, String text) throws IOException {
        long start = 3_000_000_000L;
        LogInput input = new LogInput(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)), start);
        String shown = ValueText.of(text.substring(Math.max(0, text.length() - 120)));
        assertThat(new LogReader(input).next()).as(shown).isInstanceOfSatisfying(LogItem.Corrupt.class, corrupt ->
                assertThat(corrupt.offset()).as("the offset in %s, from %s on", shown, start).isEqualTo(start + index));
    }

    @Test
    void onlyANumberAboveTheLargestIntOverflows() throws IOException {
        assertThat(reader("*1\r\n$2147483647\r\n").next()).isNotInstanceOf(LogItem.Corrupt.class);
        assertThat(reader("*1\r\n$2147483648\r\n").next()).isInstanceOf(LogItem.Corrupt.class);
        assertThat(reader("*2147483647\r\n").next()).isNotInstanceOf(LogItem.Corrupt.class);
        assertIsCorruptAt(0, "*2147483648\r\n");
        assertIsCorruptAt(4, "*1\r\n$18446744073709551617\r\na\r\n");
    }

    /// A number that has wrapped around may be negative, small or large.
    @Test
    void anOverflowIsFoundWhateverItWrapsTo() throws IOException {
        for (long number = 2_200_000_000L; number < 22_000_000_000L; number += 100_000_000) {
            assertIsCorruptAt(0, "*" + number + "\r\n");
            assertIsCorruptAt(4, "*1\r\n$" + number + "\r\n");
        }
    }

    @Test
    void noOtherByteWillDo() throws IOException {
        for (char other = 0; other < 256; other++) {
            if (other != '*' && other != '#') {
                assertIsCorruptAt(0, other + "1\r\n$1\r\na\r\n");
            }
            if (other != '$') {
                assertIsCorruptAt(11, "*2\r\n$1\r\na\r\n" + other + "1\r\nb\r\n");
            }
            if (other != '\n' && (other < '0' || other > '9')) {
                assertIsCorruptAt(0, "*" + other + "1\r\n$1\r\na\r\n");
                assertIsCorruptAt(0, "*1" + other + "\r\n$1\r\na\r\n");
                assertIsCorruptAt(4, "*1\r\n$" + other + "1\r\na\r\n");
                assertIsCorruptAt(4, "*1\r\n$1" + other + "\r\na\r\n");
                assertIsCorruptAt(4, "*1\r\n$1" + other + "0\r\na\r\n");
            }
            if (other != '\r') {
                assertIsCorruptAt(9, "*2\r\n$1\r\na" + other);
                assertIsCorruptAt(9, "*2\r\n$1\r\na" + other + "\n$1\r\nb\r\n");
            }
            if (other != '\n') {
                assertIsCorruptAt(9, "*2\r\n$1\r\na\r" + other + "$1\r\nb\r\n");
            }
        }
    }

    @Test
    void everyWordOfEveryLengthNeedsItsCrlf() throws IOException {
        for (int length : List.of(0, 2, 70_000)) {
            String command = "*12\r\n" + "$1\r\na\r\n".repeat(10) + "$" + length + "\r\n" + "\n".repeat(length);
            for (String ending : List.of("x", "\n", "\rx", "xx$1\r\nb\r\n")) {
                assertIsCorruptAt(command.length(), command + ending);
            }
        }
    }
}
