package readis.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import readis.build.NeedsLua;
import readis.laws.Law;
import readis.protocol.Reply;

/// Law SCR-7: what a library packs, it unpacks again.
@NeedsLua
class LibraryProperties {

    private static final String ALIKE = """
            local function alike(one, other)
              if type(one) ~= 'table' or type(other) ~= 'table' then return one == other end
              for key, value in pairs(one) do if not alike(value, other[key]) then return false end end
              for key in pairs(other) do if one[key] == nil then return false end end
              return true
            end
            """;

    private final Workshop workshop = new Workshop();

    @Property(tries = 300)
    @Law("SCR-7")
    void whatIsPackedIsUnpacked(@ForAll("values") String value) {
        isUnpacked(workshop, value);
    }

    private static void isUnpacked(Workshop workshop, String value) {
        for (String use : List.of("cmsgpack.unpack(cmsgpack.pack(value))", "cjson.decode(cjson.encode({value}))[1]",
                "cmsgpack.unpack(cmsgpack.pack(cjson.decode(cjson.encode({value}))))[1]")) {
            Reply reply = workshop.eval(ALIKE + "local value = " + value
                    + " return alike(value, " + use + ") and 1 or 0");
            assertThat(reply).as("%s of %s", use, value).isEqualTo(Reply.integer(1));
        }
    }

    @Provide
    static Arbitrary<String> values() {
        return value(3);
    }

    private static Arbitrary<String> value(int depth) {
        Arbitrary<String> leaf = Arbitraries.oneOf(Arbitraries.integers().map(String::valueOf),
                Arbitraries.integers().between(-1000, 1000).map(number -> number / 8.0 + ""),
                Arbitraries.of("true", "false", "''", "'text'", "'\\0\\255\"\\\\/\\n'", "('x'):rep(300)", "2^40", "-2^40"));
        if (depth == 0) {
            return leaf;
        }
        Arbitrary<String> inner = value(depth - 1);
        Arbitrary<String> list = inner.list().ofMaxSize(20).map(items -> "{" + String.join(",", items) + "}");
        Arbitrary<String> map = Combinators.combine(Arbitraries.of("a", "b", "c"), inner, Arbitraries.of("x", "y"), inner)
                .as((one, first, two, second) -> "{" + one + "=" + first + "," + two + "=" + second + "}");
        return Arbitraries.oneOf(leaf, list, map);
    }

    /// Lua's own `string.format` and `tonumber` call the C library, as lua-cjson does.
    @Property(tries = 300)
    void jsonWritesAndReadsNumbersAsCDoes(@ForAll("numbers") String number,
            @ForAll @IntRange(min = 1, max = 14) int digits) {
        assertThat(workshop.eval("""
                local text, digits, json = '%s', %s, cjson.new()
                json.encode_number_precision(digits)
                local written = json.encode(tonumber(text)) == string.format('%%.' .. digits .. 'g', tonumber(text))
                return {written, json.decode('[' .. text .. ']')[1] == tonumber(text)}""".formatted(number, digits)))
                .isEqualTo(Reply.array(Reply.integer(1), Reply.integer(1)));
    }

    /// Numbers near a power of ten, where the count of digits changes.
    @Provide
    static Arbitrary<String> numbers() {
        return Combinators.combine(Arbitraries.of("", "-"), Arbitraries.integers().between(0, 18),
                Arbitraries.integers().between(-1, 1), Arbitraries.of("", "", ".", ".5", ".125", "e2", ".5E-3"))
                .as((sign, power, offset, rest) -> sign + ((long) Math.pow(10, power) + offset) + rest);
    }

    /// An option of a `struct` format, its size in bytes, and a value that it can hold, as Lua source.
    record Field(String option, int size, String value) {
    }

    /// As in C, a number begins at a multiple of its size, or of the format's alignment if that is smaller.
    @Property(tries = 200)
    void structUnpacksWhatItPacksInTheSizeThatItReports(@ForAll("fields") List<Field> fields, @ForAll boolean isBigEndian,
            @ForAll @IntRange(max = 3) int alignmentBits) {
        int alignment = 1 << alignmentBits;
        int size = 0;
        for (Field field : fields) {
            int step = field.option().startsWith("c") ? 1 : Math.min(field.size(), alignment);
            size = Math.ceilDiv(size, step) * step + field.size();
        }
        String format = (isBigEndian ? ">!" : "<!") + alignment
                + fields.stream().map(Field::option).collect(Collectors.joining());
        String values = fields.stream().map(Field::value).collect(Collectors.joining(", "));

        assertThat(workshop.eval(ALIKE + """
                local format, values = '%s', {%s}
                local packed = struct.pack(format, unpack(values))
                local unpacked = {struct.unpack(format, packed)}
                local position = table.remove(unpacked)
                return {alike(values, unpacked), #packed, struct.size(format), position - 1}""".formatted(format, values)))
                .isEqualTo(Reply.array(Reply.integer(1), Reply.integer(size), Reply.integer(size), Reply.integer(size)));
        Statistics.label("padded").collect(size > fields.stream().mapToInt(Field::size).sum())
                .coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    @Provide
    static Arbitrary<List<Field>> fields() {
        return Arbitraries.of(new Field("b", 1, "-128"), new Field("B", 1, "255"), new Field("h", 2, "-2"),
                new Field("H", 2, "65534"), new Field("i", 4, "2^31 - 1"), new Field("I", 4, "2^31"),
                new Field("i2", 2, "258"), new Field("l", 8, "-2^53"), new Field("L", 8, "2^63 + 2^11"),
                new Field("f", 4, "-1.5"), new Field("d", 8, "0.1"), new Field("c3", 3, "'a\\0c'")).list().ofMaxSize(6);
    }
}
