package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.StatisticsReport;
import readis.client.LoopbackServer.Run;
import readis.client.LoopbackServer.Script;
import readis.laws.Law;
import readis.protocol.Bytes;

/// The ways in which a script gives the client its commands, and what the server then receives.
@StatisticsReport(onFailureOnly = true)
class InputProperties {

    /// Longer than the client's buffers of 64 KB.
    private static final String LARGE = "0123456789".repeat(15_000);

    /// A line of the standard input, and the requests that it stands for.
    record Line(String text, List<List<String>> requests) {
    }

    @Property(tries = 50)
    @Law("CLI-15")
    void argumentsArriveAsTheShellPassedThem(@ForAll("arguments") List<String> arguments) throws IOException {
        Inputs.cover("an empty argument", arguments.contains(""));
        List<String> command = Inputs.concat(List.of("RPUSH"), arguments);
        assertThat(received("unused", passThroughTheKernel(command))).isEqualTo(List.of(command));
    }

    @Property(tries = 50)
    @Law("CLI-15")
    void theStandardInputIsOneArgumentOfEachRepetition(@ForAll("values") String value, @ForAll boolean isTagged,
            @ForAll @IntRange(max = 3) int times) throws IOException {
        String arguments = "-r " + times + (isTagged ? " -X tag" : " -x") + " RPUSH k tag tag";
        List<String> request = isTagged ? List.of("RPUSH", "k", value, "tag") : List.of("RPUSH", "k", "tag", "tag", value);
        assertThat(received(value, Inputs.words(arguments))).isEqualTo(Collections.nCopies(times, request));
    }

    @Property(tries = 50)
    @Law("CLI-15")
    void evalSendsTheScriptWithItsKeysAndArguments(@ForAll("encodings") Charset encoding, @ForAll boolean hasMark,
            @ForAll("operands") List<String> operands) throws IOException {
        String script = "-- a comment\r\nreturn '\u00e4'\n";
        List<String> keys = operands.stream().takeWhile(word -> !word.equals(",")).toList();
        List<String> arguments = operands.stream().skip(keys.size() + 1).toList();
        List<String> head = List.of("EVAL", Bytes.of(script).toLatin1(), Integer.toString(keys.size()));
        try (TestFolder folder = new TestFolder()) {
            Path file = hasMark ? Files.writeString(folder.file("a.lua"), "\uFEFF" + script, encoding)
                    : Files.writeString(folder.file("a.lua"), script);
            List<String> typed = operands.stream().map(Inputs::argument).toList();
            assertThat(received("", Inputs.concat(List.of("--eval", file.toString()), typed)))
                    .isEqualTo(List.of(Inputs.concat(head, Inputs.concat(keys, arguments))));
        }
    }

    @Property(tries = 80)
    @Law("CLI-15")
    void linesRunInOrderUpToQuit(@ForAll("lines") List<Line> lines, @ForAll("separators") String separator,
            @ForAll("endings") String ending) throws IOException {
        String input = lines.stream().map(Line::text).collect(Collectors.joining(separator)) + ending;
        assertThat(received(input, List.of())).isEqualTo(lines.stream().flatMap(line -> line.requests().stream()).toList());
    }

    /// The last command is inline, and its line has no end.
    @Property(tries = 30)
    @Law("CLI-15")
    void pipeSendsAllOfItsInput(@ForAll @Size(max = 4) List<@From("values") String> values, @ForAll boolean hasMark)
            throws IOException {
        StringBuilder input = new StringBuilder(hasMark ? Inputs.UTF_8_MARK : "");
        List<List<String>> expected = new ArrayList<>();
        for (String value : values) {
            input.append("*2\r\n$3\r\nDEL\r\n$%s\r\n%s\r\n".formatted(value.length(), value));
            expected.add(List.of("DEL", value));
        }
        expected.add(List.of("INCR", "n"));
        assertThat(received(input + "INCR n", List.of("--pipe"))).filteredOn(request -> !request.getFirst().equals("ECHO"))
                .isEqualTo(expected);
    }

    @Property
    @Law("CLI-15")
    void commandsInUtf16AreRefused(@ForAll boolean isBigEndian, @ForAll boolean isPipe) throws IOException {
        byte[] input = "\uFEFFSELECT 2\r\n".getBytes(isBigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        List<String> arguments = isPipe ? List.of("--pipe") : List.of();
        assertThat(LoopbackServer.run(LoopbackServer::acceptAll, Bytes.owning(input).toLatin1(), arguments)).isEqualTo(
                new Run("", "The commands start with a UTF-16 byte-order mark. Save them as UTF-8.\n", 1, List.of()));
    }

    @Property
    @Law("CLI-15")
    void helpAddsNothingToAScriptsTransaction(@ForAll @IntRange(min = 1, max = 3) int position) throws IOException {
        List<String> transaction = List.of("MULTI", "INCR a", "INCR b", "EXEC");
        List<String> lines = new ArrayList<>(transaction);
        lines.add(position, "help get");
        ModelSession session = new ModelSession(Set.of(), _ -> { });
        Script script = request -> List.of(session.answer(request.getFirst()));
        assertThat(LoopbackServer.run(script, String.join("\n", lines), List.of()).requestLines()).isEqualTo(transaction);
    }

    private static List<List<String>> received(String input, List<String> arguments) throws IOException {
        return LoopbackServer.run(LoopbackServer::acceptAll, input, arguments).requests();
    }

    /// Linux keeps the bytes in a file, whereas in the C locale the JVM loses those beyond ASCII.
    private static List<String> passThroughTheKernel(List<String> words) throws IOException {
        try (TestFolder folder = new TestFolder()) {
            Path file = folder.write("cmdline", "java\0-jar\0cli.jar\0" + String.join("\0", words) + "\0");
            String[] decoded = words.stream().map(word -> word.replaceAll("\\P{ASCII}", "?")).toArray(String[]::new);
            return List.of(TypedWords.read(file, decoded));
        }
    }

    @Provide
    Arbitrary<List<String>> arguments() {
        return Arbitraries.oneOf(Inputs.binary().filter(word -> !word.contains("\0")), Arbitraries.of("", "-x", "--"))
                .list().ofMaxSize(6);
    }

    @Provide
    Arbitrary<String> values() {
        return Arbitraries.oneOf(Inputs.binary(), Arbitraries.of("a line\n", Inputs.UTF_8_MARK + "text", LARGE));
    }

    @Provide
    Arbitrary<Charset> encodings() {
        return Arbitraries.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);
    }

    @Provide
    Arbitrary<List<String>> operands() {
        return Arbitraries.oneOf(Arbitraries.of("k", "a,b", "", "\u00ff"), Arbitraries.just(",")).list().ofMaxSize(6);
    }

    @Provide
    Arbitrary<List<Line>> lines() {
        String notAscii = Inputs.UTF_8_MARK + "\u00ff";
        return Arbitraries.of(
                new Line("  set K 'two  words' ", List.of(List.of("set", "K", "two  words"))),
                new Line("SET \"\" \"\\x00\\n\"", List.of(List.of("SET", "", "\0\n"))),
                new Line("SET # " + notAscii, List.of(List.of("SET", "#", notAscii))),
                new Line("1 DEL quit", List.of(List.of("DEL", "quit"))),
                new Line("12 PING", Collections.nCopies(12, List.of("PING"))),
                new Line("2", List.of(List.of("2"))),
                new Line("0 INCR n", List.of()),
                new Line("-1 INCR n", List.of()),
                new Line("SET k \"open", List.of()),
                new Line("", List.of())).list().ofMaxSize(6);
    }

    /// The last is that between two concatenated files from Windows.
    @Provide
    Arbitrary<String> separators() {
        return Arbitraries.of("\n", "\r\n", "\r\n" + Inputs.UTF_8_MARK);
    }

    @Provide
    Arbitrary<String> endings() {
        return Arbitraries.of("", "\n", "\nquit\nDEL k\n", "\nEXIT\nDEL k\n");
    }
}
