package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.client.LoopbackServer.Run;
import readis.client.LoopbackServer.Script;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// What the client prints. The generator builds each reply together with its text in the formats that programs read.
class OutputProperties {

    /// Stands for the separator of the raw format, which `-d` sets.
    private static final String SEPARATOR = "<separator>";

    record Sample(Reply reply, String raw, String csv, String json) {
        /// A reply that looks the same in all formats.
        Sample(Reply reply, String text) {
            this(reply, text, text, text);
        }
    }

    @Property(tries = 40)
    @Law("CLI-16")
    void rawOutputHasTheBytesOfEachValue(@ForAll("samples") List<Sample> samples, @ForAll boolean setsSeparator,
            @ForAll boolean setsEnd) throws IOException {
        String options = "--json -2 --raw" + (setsSeparator ? " -d ::" : "") + (setsEnd ? " -D ;" : "");
        String expected = join(samples, sample -> sample.raw() + (setsEnd ? ";" : "\n"), "");
        assertThat(printed(samples, options)).isEqualTo(expected.replace(SEPARATOR, setsSeparator ? "::" : "\n"));
    }

    @Property(tries = 40)
    @Law("CLI-16")
    void csvHasOneFlatLinePerReply(@ForAll("samples") List<Sample> samples) throws IOException {
        assertThat(printed(samples, "--raw --csv")).isEqualTo(join(samples, sample -> sample.csv() + "\n", ""));
    }

    @Property(tries = 40)
    @Law("CLI-16")
    void jsonHasOneNestedLinePerReply(@ForAll("samples") List<Sample> samples) throws IOException {
        assertThat(printed(samples, "--csv --json -2")).isEqualTo(join(samples, sample -> sample.json() + "\n", ""));
    }

    /// The escapes are those of RFC 8259, section 7.
    @Property
    @Law("CLI-16")
    void jsonEscapesExactlyTheBytesThatItMust(@ForAll @IntRange(max = 255) int code) {
        String text = Character.toString(code);
        Map<String, String> shortForms =
                Map.of("\"", "\\\"", "\\", "\\\\", "\b", "\\b", "\f", "\\f", "\n", "\\n", "\r", "\\r", "\t", "\\t");
        String escaped = shortForms.getOrDefault(text, code < ' ' ? "\\u%04x".formatted(code) : text);
        Bytes printed = ReplyFormatter.JSON.format(Reply.bulk(Bytes.ofLatin1(text)));
        assertThat(printed.toLatin1()).isEqualTo('"' + escaped + "\"\n");
    }

    @Property
    @Law("CLI-16")
    void aReportIsPlainTextInEveryFormat(@ForAll("reports") String command, @ForAll("formats") String format)
            throws IOException {
        String report = "a:1\r\nb:2\r\n";
        Run run = LoopbackServer.run(_ -> List.of(Reply.bulk(report)), "", Inputs.words(format + " " + command));
        assertThat(run.out()).isEqualTo(report);
    }

    @Property
    @Law("CLI-16")
    void aProgramSeesNeitherPushesNorWarnings(@ForAll @IntRange(max = 2) int pushes, @ForAll boolean isLine)
            throws IOException {
        Reply push = new Reply.Push(List.of(Reply.bulk("invalidate"), Reply.array(Reply.bulk("k"))));
        Script script = request -> Stream.concat(Collections.nCopies(pushes, push).stream(),
                Stream.of(request.contains("AUTH") ? Reply.error("ERR no password is set") : Reply.bulk("v"))).toList();
        Run run = LoopbackServer.run(script, "2 GET k\n", Inputs.words("-3 -a pw" + (isLine ? "" : " -r 2 GET k")));
        assertThat(run.out()).isEqualTo("v\nv\n");
    }

    @Property
    @Law("CLI-16")
    void onlyAPersonSeesHowLongACommandTook(@ForAll("formats") String format) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Dialogue dialogue = new Dialogue(Target.DEFAULT, new ScriptedServer(_ -> List.of(Reply.integer(1))),
                new ScriptedServer.Silence());
        Iterator<Long> clock = List.of(0L, Duration.ofSeconds(2).toNanos()).iterator();
        ReplyFormatter form = Arguments.parse(format.split(" ", -1), Optional.empty()).form(false);
        new Shell(dialogue, form, new Screen(new PrintStream(out), System.err), new Documentation(dialogue), clock::next)
                .run(Bytes.of("DEL k"));
        assertThat(out).hasToString(format.equals("--no-raw") ? "(integer) 1\n(2.00s)\n" : "1\n");
    }

    @Property
    @Law("CLI-16")
    void theStatusLineGoesOnlyToATerminalsStandardError(@ForAll boolean atTerminal, @ForAll @IntRange(max = 2) int updates) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        OutputStream err = atTerminal ? OutputStream.nullOutputStream() : out;
        Screen screen = new Screen(new PrintStream(out), new PrintStream(err));
        Iterator<Long> clock = Stream.iterate(0L, nanos -> nanos + Duration.ofSeconds(1).toNanos()).iterator();
        try (Progress progress = new Progress(screen, atTerminal, clock::next)) {
            IntStream.range(0, updates).forEach(_ -> progress.update("working"));
            progress.showLine("result");
        }
        assertThat(out).hasToString("result\n");
    }

    @Property
    @Law("CLI-16")
    void anErrorThatFailsTheRunIsPlainTextOnStandardError(@ForAll("formats") String format) throws IOException {
        Run run = LoopbackServer.run(_ -> List.of(Reply.error("ERR no")), "", Inputs.words(format + " -2 -e GET k"));
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).isEqualTo("ERR no\n");
    }

    @Property(tries = 40)
    @Law("CLI-16")
    void differentRepliesLookDifferentAtATerminal(@ForAll("samples") List<Sample> samples) {
        Stream<Reply> lookalikes = Stream.of(Reply.integer(3), Reply.bulk("3"), Reply.simple("3"), Reply.error("3"),
                new Reply.Bool(true), Reply.NULL, Reply.EMPTY_ARRAY);
        List<Reply> replies = Stream.concat(lookalikes, samples.stream().map(Sample::reply)).distinct().toList();
        assertThat(replies).map(ReplyFormatter.TERMINAL::format).doesNotHaveDuplicates();
    }

    private static String printed(List<Sample> samples, String options) throws IOException {
        Iterator<Sample> rest = samples.iterator();
        return LoopbackServer.run(_ -> List.of(rest.next().reply()), "GET k\n".repeat(samples.size()), Inputs.words(options))
                .out();
    }

    @Provide
    Arbitrary<List<Sample>> samples() {
        return Arbitraries.recursive(OutputProperties::scalars, OutputProperties::aggregates, 0, 2).list().ofSize(6)
                .withoutEdgeCases();
    }

    private static Arbitrary<Sample> scalars() {
        String binary = " \0\u00ff\u00c3\u00a9\r\n";
        return Arbitraries.of(
                new Sample(Reply.bulk(""), "", "\"\"", "\"\""),
                new Sample(Reply.bulk("7"), "7", "\"7\"", "\"7\""),
                new Sample(Reply.bulk("a,\"\\"), "a,\"\\", "\"a,\\\"\\\\\"", "\"a,\\\"\\\\\""),
                new Sample(Reply.bulk(Bytes.ofLatin1(binary)), binary, "\" \\x00\\xff\\xc3\\xa9\\r\\n\"",
                        "\" \\u0000\u00ff\u00c3\u00a9\\r\\n\""),
                new Sample(new Reply.Verbatim(Bytes.of("txt"), Bytes.of("a\n")), "a\n", "\"a\\n\"", "\"a\\n\""),
                new Sample(Reply.OK, "OK", "\"OK\"", "\"OK\""),
                new Sample(Reply.error("ERR no"), "ERR no\n", "ERROR,\"ERR no\"", "error:\"ERR no\""),
                new Sample(Reply.NULL, "", "NULL", "null"),
                new Sample(new Reply.Bool(true), "(true)", "true", "true"),
                new Sample(new Reply.Bool(false), "(false)", "false", "false"),
                new Sample(Reply.integer(-Long.MAX_VALUE), "-9223372036854775807"),
                new Sample(new Reply.Double(3), "3"),
                new Sample(new Reply.Double(Math.PI), "3.141592653589793"),
                new Sample(new Reply.BigNumber(Bytes.of("9".repeat(30))), "9".repeat(30)));
    }

    private static Arbitrary<Sample> aggregates(Arbitrary<Sample> inner) {
        Arbitrary<List<Sample>> items = inner.list().ofMaxSize(3);
        return Arbitraries.oneOf(items.map(list -> sequenceOf(list, Reply.Array::new)),
                items.map(list -> sequenceOf(list, Reply.Set::new)),
                items.map(values -> mapOf(new Sample(Reply.bulk("f"), "f", "\"f\"", "\"f\""), values)),
                // In JSON, every key is a string.
                items.map(values -> mapOf(new Sample(Reply.integer(1), "1", "1", "\"1\""), values)));
    }

    private static Sample sequenceOf(List<Sample> items, Function<List<Reply>, Reply> type) {
        return new Sample(type.apply(items.stream().map(Sample::reply).toList()), join(items, Sample::raw, SEPARATOR),
                join(items, Sample::csv, ","), "[" + join(items, Sample::json, ",") + "]");
    }

    private static Sample mapOf(Sample key, List<Sample> values) {
        return new Sample(new Reply.Map(values.stream().map(value -> new Reply.Entry(key.reply(), value.reply())).toList()),
                join(values, value -> key.raw() + " " + value.raw(), SEPARATOR),
                join(values, value -> key.csv() + "," + value.csv(), ","),
                "{" + join(values, value -> key.json() + ":" + value.json(), ",") + "}");
    }

    private static String join(List<Sample> samples, Function<Sample, String> text, String separator) {
        return samples.stream().map(text).collect(Collectors.joining(separator));
    }

    @Provide
    Arbitrary<String> reports() {
        return Arbitraries.of("INFO", "info memory", "CLIENT LIST", "CLIENT INFO", "CLUSTER NODES", "CLUSTER INFO");
    }

    @Provide
    Arbitrary<String> formats() {
        return Arbitraries.of("--raw", "--no-raw", "--csv", "--json");
    }
}
