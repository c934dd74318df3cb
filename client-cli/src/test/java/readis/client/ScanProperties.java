package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.client.LoopbackServer.Run;
import readis.client.LoopbackServer.Script;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// `--scan` and `--bigkeys`, against a server that returns its keys in pages, some of them empty.
@StatisticsReport(onFailureOnly = true)
class ScanProperties {

    private static final Map<String, String> SIZE_COMMANDS = Map.of("string", "STRLEN", "list", "LLEN", "hash", "HLEN",
            "set", "SCARD", "zset", "ZCARD", "stream", "XLEN");
    /// The type of a key that was deleted after SCAN returned it.
    private static final String DELETED = "none";
    /// No command measures a module's type.
    private static final String MODULE_TYPE = "graph";

    enum Task { SCAN, BIGKEYS }

    /// Options of the client, and the arguments of SCAN that they stand for.
    record Filter(String options, String sent) {
    }

    record Key(String type, long size, String suffix) {
        String name() {
            return type + ":" + size + ":" + suffix;
        }
    }

    record Keyspace(List<List<Key>> pages) implements Script {
        List<Key> keys() {
            return pages.stream().flatMap(List::stream).toList();
        }

        List<Key> ofType(String type) {
            return keys().stream().filter(key -> key.type().equals(type)).toList();
        }

        /// A cursor is an unsigned 64-bit number, and need not grow.
        List<String> cursors() {
            return IntStream.range(0, pages.size()).mapToObj(page -> Long.toUnsignedString(-page)).toList();
        }

        @Override
        public List<Reply> answer(List<String> request) {
            Optional<Key> key = keys().stream().filter(each -> each.name().equals(request.getLast())).findFirst();
            return List.of(switch (request.getFirst()) {
                case "DBSIZE" -> Reply.integer(1); // The other keys are written during the scan.
                case "SCAN" -> page(cursors().indexOf(request.get(1)));
                case "TYPE" -> Reply.simple(key.map(Key::type).orElse(DELETED));
                case String command -> key.filter(found -> command.equals(SIZE_COMMANDS.get(found.type())))
                        .<Reply>map(found -> Reply.integer(found.size())).orElse(Reply.error("WRONGTYPE"));
            });
        }

        private Reply page(int index) {
            List<Reply> names = pages.get(index).stream().<Reply>map(key -> Reply.bulk(Bytes.ofLatin1(key.name()))).toList();
            return Reply.array(Reply.bulk(cursors().get((index + 1) % pages.size())), new Reply.Array(names));
        }
    }

    @Property(tries = 50)
    @Law("CLI-17")
    void scanPrintsTheKeysOfEveryPage(@ForAll("keyspaces") Keyspace keyspace, @ForAll("formats") String format)
            throws IOException {
        Inputs.cover("keys after an empty page",
                keyspace.pages().stream().dropWhile(page -> !page.isEmpty()).anyMatch(page -> !page.isEmpty()));
        Stream<String> lines = keyspace.keys().stream().map(key -> format.equals("--no-raw") ? quoted(key) : key.name());
        assertThat(succeed(keyspace, "--scan " + format).out())
                .isEqualTo(lines.map(line -> line + "\n").collect(Collectors.joining()));
    }

    @Property
    @Law("CLI-17")
    void everyScanHasThePatternAndTheCount(@ForAll Task task, @ForAll("filters") Filter filter) throws IOException {
        Keyspace keyspace = new Keyspace(List.of(List.of(new Key("set", 1, "")), List.of(), List.of()));
        Run run = succeed(keyspace, optionFor(task) + " " + filter.options());
        assertThat(run.requestLines()).filteredOn(line -> line.startsWith("SCAN"))
                .isEqualTo(keyspace.cursors().stream().map(cursor -> "SCAN " + cursor + " " + filter.sent()).toList());
    }

    @Property(tries = 40)
    @Law("CLI-17")
    void bigkeysNamesTheBiggestKeyOfEachType(@ForAll("keyspaces") Keyspace keyspace) throws IOException {
        String report = succeed(keyspace, "--bigkeys").out();
        for (String type : SIZE_COMMANDS.keySet()) {
            keyspace.ofType(type).stream().max(Comparator.comparingLong(Key::size)).ifPresent(
                    key -> assertThat(report).contains(" %s found '%s' has %s ".formatted(type, quoted(key), key.size())));
        }
    }

    @Property(tries = 40)
    @Law("CLI-17")
    void bigkeysAddsUpTheKeysThatStillExist(@ForAll("keyspaces") Keyspace keyspace) throws IOException {
        String report = succeed(keyspace, "--bigkeys").out();
        List<Key> existing = keyspace.keys().stream().filter(key -> !key.type().equals(DELETED)).toList();
        int nameBytes = existing.stream().mapToInt(key -> key.name().length()).sum();
        assertThat(report).contains("Sampled " + existing.size() + " keys in", "length in bytes is " + nameBytes + " ");
        for (String type : SIZE_COMMANDS.keySet()) {
            int count = keyspace.ofType(type).size();
            long total = keyspace.ofType(type).stream().mapToLong(Key::size).sum();
            assertThat(report).containsPattern("\n%s %ss with %s \\w+ \\(0?%s%% of keys, avg size %s\\)"
                    .formatted(count, type, total, quotient(100L * count, existing.size()), quotient(total, count)));
        }
    }

    @Property
    @Law("CLI-19")
    void anUnfinishedScanFails(@ForAll Task task, @ForAll @IntRange(max = 1) int page, @ForAll("failures") Reply failure)
            throws IOException {
        Keyspace keyspace = new Keyspace(List.of(List.of(new Key("set", 1, "")), List.of()));
        String cursor = keyspace.cursors().get(page);
        Script failing = request -> request.contains(cursor) ? List.of(failure) : keyspace.answer(request);
        assertThat(LoopbackServer.run(failing, "", List.of(optionFor(task))).status()).isOne();
    }

    /// A key may change its type before it is measured, so only that error is a warning.
    @Property
    @Law("CLI-19")
    void bigkeysFailsIfItCannotListOrClassifyTheKeys(@ForAll("bigkeysCommands") String refused) throws IOException {
        Keyspace keyspace = new Keyspace(List.of(List.of(new Key("set", 1, ""))));
        Script failing = request -> request.contains(refused) ? List.of(Reply.error("ERR no")) : keyspace.answer(request);
        Run run = LoopbackServer.run(failing, "", List.of("--bigkeys"));
        assertThat(run.status()).isEqualTo(refused.equals("SCARD") ? 0 : 1);
    }

    private static Run succeed(Keyspace keyspace, String arguments) throws IOException {
        Run run = LoopbackServer.run(keyspace, "", Inputs.words(arguments));
        assertThat(run.status()).as("the status after: %s", run.err()).isZero();
        return run;
    }

    private static String optionFor(Task task) {
        return task == Task.SCAN ? "--scan" : "--bigkeys";
    }

    private static String quoted(Key key) {
        return Quoted.ASCII.of(Bytes.ofLatin1(key.name()));
    }

    private static BigDecimal quotient(long dividend, int divisor) {
        return BigDecimal.valueOf(dividend).divide(BigDecimal.valueOf(Math.max(1, divisor)), 2, RoundingMode.HALF_EVEN);
    }

    @Provide
    Arbitrary<Keyspace> keyspaces() {
        Arbitrary<String> types = Arbitraries.of("string", "list", "hash", "set", "zset", "stream", DELETED, MODULE_TYPE);
        Arbitrary<Key> keys = Combinators.combine(types, Arbitraries.of(1L, 2L, 3L, 1L << 31), Inputs.binary()).as(Key::new);
        return Arbitraries.of(0, 1, 5).flatMap(size -> keys.list().ofSize(size)).list().ofMinSize(1).ofMaxSize(5)
                .map(Keyspace::new).withoutEdgeCases();
    }

    @Provide
    Arbitrary<Filter> filters() {
        return Arbitraries.of(
                new Filter("", "COUNT 10"),
                new Filter("--count 2", "COUNT 2"),
                new Filter("--pattern User:" + Inputs.argument("\u00ff*"), "MATCH User:\u00ff* COUNT 10"),
                new Filter("--count 2 --pattern earlier --quoted-pattern \"\\xff*\"", "MATCH \u00ff* COUNT 2"),
                new Filter("--quoted-pattern earlier --pattern \"\\xff*\"", "MATCH \"\\xff*\" COUNT 10"));
    }

    @Provide
    Arbitrary<String> formats() {
        return Arbitraries.of("--raw", "--no-raw", "--csv", "--json");
    }

    @Provide
    Arbitrary<String> bigkeysCommands() {
        return Arbitraries.of("DBSIZE", "SCAN", "TYPE", "SCARD");
    }

    @Provide
    Arbitrary<Reply> failures() {
        return Arbitraries.of(LoopbackServer.HANG_UP, Reply.error("LOADING"), Reply.OK);
    }
}
