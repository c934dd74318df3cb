package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.Sink;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.storage.Conversation;

/// Every encoding of a value, from bytes that are written by hand: what it loads as, what the inspector shows, and that no
/// prefix of it loads.
class EncodingProperties {

    /// 10 ms after the test clock's start.
    private static final String SOON = " 0a 68 e5 cf 8b 01 00 00 ";
    private static final String EXPIRES = "expires at 2023-11-14T22:13:20.010Z";
    private static final String TRIPLE = " 0f 0f 00 00 00 03 00 81 \"f\" 02 81 \"x\" 02 00 01 ff";
    private static final String ZIPLIST = " 11 11 00 00 00 0d 00 00 00 02 00 00 01 \"a\" 03 fe 64 ff";
    private static final String EMPTY_STREAM = " 00 00 05 06 00 00 03 04 07 ";
    private static final String STREAM_COMMAND = "XADD k MAXLEN 0 5-6 f v;XSETID k 5-6 ENTRIESADDED 7 MAXDELETEDID 3-4";
    private static final String STREAM_SHOWN = "nodes: 0|entries: 0|the last id is 5-6|the first id is 0-0|"
            + "the greatest deleted id is 3-4|entries ever added: 7|";
    private static final String NO_RECORDS = " 40 64 40 64 00 01 02";
    private static final String FIELD_WITH_TTL = "HSETEX k PX 10 FIELDS 1 f x";

    /// @param entry the type byte, the key `k` and the value
    /// @param commands create the same value
    /// @param shown the inspector's lines after the key
    record Sample(String header, String entry, String commands, String shown) {

        Sample(String entry, String commands, String shown) {
            this("REDIS0014", entry, commands, shown);
        }

        Bytes file() {
            return Spelled.bytes("\"" + header + "\" " + entry + " ff 00 00 00 00 00 00 00 00");
        }
    }

    @Provide
    Arbitrary<Sample> samples() {
        return Arbitraries.of(
                new Sample("00 'k' 04 22 5c 7e 7f", "SET k \"\\~\u007f", "value \"\\\"\\\\~\\x7f\""),
                new Sample("01 'k' 02 'a' c0 ff", "RPUSH k a -1", "elements: 2| \"a\"| \"-1\""),
                new Sample("02 'k' 01 'a'", "SADD k a", "members: 1| \"a\""),
                new Sample("03 'k' 02 'a' '1.5' 'b' ff", "ZADD k 1.5 a -inf b",
                        "members: 2|\"a\" with score 1.5|\"b\" with score -Infinity"),
                new Sample("04 'k' 01 'f' 'x'", "HSET k f x", "fields: 1|\"f\" is \"x\""),
                new Sample("05 'k' 01 'a' 00 00 00 00 00 00 f8 3f", "ZADD k 1.5 a", "members: 1|\"a\" with score 1.5"),
                new Sample("09 'k' 0c 02 'f' 01 00 \"x\" 'g' 01 00 \"y\" ff", "HSET k f x g y",
                        "zipmap: \"f\" \"x\" \"g\" \"y\""),
                new Sample("0a 'k'" + ZIPLIST, "RPUSH k a 100", "ziplist: \"a\" 100"),
                new Sample("0b 'k' 0c 02 00 00 00 02 00 00 00 ff ff 07 00", "SADD k -1 7",
                        "intset, 2 bytes per integer: -1 7"),
                new Sample("0c 'k'" + ZIPLIST, "ZADD k 100 a", "ziplist: \"a\" 100"),
                new Sample("0d 'k'" + ZIPLIST, "HSET k a 100", "ziplist: \"a\" 100"),
                new Sample("0e 'k' 01" + ZIPLIST, "RPUSH k a 100", "nodes: 1|ziplist: \"a\" 100"),
                new Sample("12 'k' 02 01 'p' 02" + TRIPLE, "RPUSH k p f x 0",
                        "nodes: 2|one element: \"p\"|listpack: \"f\" \"x\" 0"),
                new Sample("0f 'k' 00 00 05 06 01 'g' 05 06 00 00",
                        "XADD k MAXLEN 0 5-6 f v;XSETID k 5-6 ENTRIESADDED 0;XGROUP CREATE k g 5-6 ENTRIESREAD 0",
                        "nodes: 0|entries: 0|the last id is 5-6|groups: 1|group \"g\"|last delivered id 5-6|"
                                + "pending entries: 0|consumers: 0"),
                new Sample("16 'k' 01 81 00 00 01 8b cf e5 68 0a 'f' 'x'", FIELD_WITH_TTL,
                        "fields: 1|\"f\" is \"x\", " + EXPIRES),
                new Sample("17 'k'" + TRIPLE, "HSET k f x", "listpack: \"f\" \"x\" 0"),
                new Sample("18 'k'" + SOON + "02 01 'f' 'x' 00 'g' 'y'", FIELD_WITH_TTL + ";HSET k g y",
                        "the first field " + EXPIRES + "|fields: 2|\"f\" is \"x\", " + EXPIRES + "|\"g\" is \"y\""),
                new Sample("19 'k'" + SOON + TRIPLE, "HSET k f x",
                        "the first field " + EXPIRES + "|listpack: \"f\" \"x\" 0"),
                new Sample("1a 'k'" + EMPTY_STREAM + "00" + NO_RECORDS, STREAM_COMMAND,
                        STREAM_SHOWN + "groups: 0|no idempotency records"),
                new Sample("1b 'k'" + EMPTY_STREAM + "01 'g' 01 02 03 00 00 00" + NO_RECORDS,
                        STREAM_COMMAND + ";XGROUP CREATE k g 1-2 ENTRIESREAD 3",
                        STREAM_SHOWN + "groups: 1|group \"g\"|last delivered id 1-2|entries read: 3|pending entries: 0|"
                                + "consumers: 0|no entries released by XNACK|no idempotency records"),
                new Sample("VALKEY080", "16 'k' 02 'f' 'x'" + SOON + "'g' 'y' ff ff ff ff ff ff ff ff",
                        FIELD_WITH_TTL + ";HSET k g y", "fields: 2|\"f\" is \"x\", " + EXPIRES + "|\"g\" is \"y\""));
    }

    private static Conversation after(String commands) {
        Conversation client = new Conversation(Archive.rooms());
        Stream.of(commands.split(";")).forEach(line -> assertThat(client.ask(line)).isNotInstanceOf(Reply.Error.class));
        return client;
    }

    private static String inspect(Bytes file) throws IOException {
        List<String> lines = new ArrayList<>();
        new RdbWalk(new ByteArrayInputStream(file.toArray()), part -> lines.add(part.meaning())).walk();
        return String.join("|", lines);
    }

    private static void load(Bytes file, Conversation client) throws IOException {
        Archive.room(client.keyspace(), client.clock(), List.of())
                .reader(new ByteArrayInputStream(file.toArray()), new RdbReader.Options(true, true, true)).readAll();
    }

    @Property
    @Law("PER-7")
    void anEncodingLoadsAsItsValue(@ForAll("samples") Sample sample) {
        assertThat(Archive.load(sample.file(), List.of()).holds("k")).isEqualTo(after(sample.commands()).holds("k"));
    }

    @Property
    @Law("PER-9")
    void theInspectorExplainsIt(@ForAll("samples") Sample sample) throws IOException {
        assertThat(inspect(sample.file())).endsWith("|key \"k\"|" + sample.shown() + "|end of file|no checksum");
    }

    @Property
    @Law("PER-5")
    void noPrefixOfAFileLoads(@ForAll("samples") Sample sample) {
        Conversation client = new Conversation(Archive.rooms());
        Bytes file = sample.file();
        for (int length = 0; length < file.length(); length += 1 + length / 30) {
            Bytes prefix = file.slice(0, length);
            assertThatThrownBy(() -> load(prefix, client)).isInstanceOf(CorruptRdbException.class);
        }
    }

    @Example
    @Law("PER-9")
    void theInspectorExplainsGroupsAndLongValues() throws IOException {
        String twelve = "1 2 3 4 5 6 7 8 9 10 11 12";
        Conversation client = after("XADD k 1-2 f v;XGROUP CREATE k g 0;XREADGROUP GROUP g c STREAMS k >;"
                + "SADD numbers " + twelve + " 13;RPUSH list " + twelve + " 13;SET s " + "x".repeat(41));
        String now = "2023-11-14T22:13:20Z";
        assertThat(inspect(Archive.save(client))).contains("nodes: 1|node 1-2|listpack: ",
                "pending entries: 1|1-2 since " + now + ", delivery count: 1|consumers: 1|consumer \"c\"|seen at " + now
                        + "|last active at " + now + "|its pending entries: 1|1-2|",
                "integer: " + twelve + " ... (13 elements)", "listpack: " + twelve + " ... (13 elements)",
                "value \"" + "x".repeat(40) + "\"... (41 bytes)");
        assertThat(inspect(Spelled.bytes("\"REDIS0004\" fd 3c 00 00 00 f4 01 02 03 f7 01 00 ff 00"))).isEqualTo(
                "magic|version 4|expires at 1970-01-01T00:01:00Z|slot 1, keys: 2, with a TTL: 3|"
                        + "auxiliary data of module AAAAAAAAA|end of file|trailing bytes");
        assertThat(inspect(Spelled.bytes("\"REDIS0005\" ff 01 00 00 00 00 00 00 00"))).contains("checksum, invalid");
    }

    @Property
    @Law("PER-5")
    void anInvalidOrUnsupportedValueIsRejectedWithItsReason(@ForAll("invalid") Sample sample) {
        assertThatThrownBy(() -> load(sample.file(), new Conversation(Archive.rooms())))
                .isInstanceOf(CorruptRdbException.class).hasMessageContaining(sample.shown());
    }

    private static Sample rejected(String entry, String reason) {
        return new Sample(entry, "", reason);
    }

    @Provide
    Arbitrary<Sample> invalid() {
        String nine = "01 01 02 01 03 01 04 01 05 01 06 01 07 01 08 01 01 01";
        return Arbitraries.of(
                rejected("14 'k' 19 19 00 00 00 09 00 " + nine + " ff", "duplicate field or member"),
                rejected("14 'k' 0b 0b 00 00 00 02 00 01 01 01 01 ff", "duplicate field or member"),
                rejected("10 'k'" + TRIPLE, "whose last element is incomplete"),
                rejected("04 'k' 02 'f' 'x' 'f' 'y'", "duplicate hash field"),
                rejected("03 'k' 02 'a' '1' 'a' '2'", "duplicate sorted set member"),
                rejected("03 'k' 01 'a' fd", "a score is not a number"),
                rejected("11 'k' 0f 0f 00 00 00 04 00 01 01 02 01 02 01 01 01 ff", "a sorted set that is not in order"),
                rejected("12 'k' 01 03 'p'", "the unknown form 3"),
                rejected("17 'k' 13 13 00 00 00 06 00 01 01 01 01 02 01 02 01 01 01 01 01 ff", "not in the order"),
                rejected("17 'k' 13 13 00 00 00 06 00 01 01 01 01 00 01 02 01 01 01 01 01 ff", "not in the order"),
                rejected("16 'k' 01 81 7f ff ff ff ff ff ff ff 'f' 'x'", "invalid expiry time of a hash field"),
                rejected("0f 'k' 00 01 05 06 00", "the length of a stream does not match"),
                rejected("00 'k' c3 01 40 59 00", "invalid length of a compressed string"),
                rejected("00 'k' c3 02 02 00 61", "corrupt compressed string"),
                rejected("00 'k' 80 7f ff ff f0", "unexpected end"),
                rejected("fe c0", "invalid length"),
                rejected("f7 01 06", "unknown kind of module data: 6"),
                rejected("fa 'module-command' 01 2a", "holds no command"),
                rejected("1d", "It may be a feature of RDB version 14"),
                rejected("fe 02 1c 'k'", "Cannot load key \"k\" in database 2: Readis does not support arrays"),
                rejected("07 'k' 81 bd e7 2d a2 bb 1e b4 00", "vector sets"),
                rejected("07 'k' 81 45 e2 52 38 df 91 2c 03", "JSON documents"),
                rejected("1a 'k'" + EMPTY_STREAM + "00 40 64 40 64 01", "idempotency records"),
                rejected("1a 'k'" + EMPTY_STREAM + "00 01 40 64 00", "idempotency settings"),
                rejected("1a 'k'" + EMPTY_STREAM + "00 40 64 01 00", "idempotency settings"),
                rejected("1b 'k'" + EMPTY_STREAM + "01 'g' 01 02 03 00 00 01", "released by XNACK"),
                new Sample("REDIS0012", "1a", "", "unknown type or opcode 26"),
                new Sample("REDIS0080", "", "", "Can't handle RDB format version 80"),
                new Sample("REDIS0000", "", "", "Can't handle RDB format version 0"),
                new Sample("VALKEY080", "17", "", "unknown type or opcode 23"),
                new Sample("VALKEY080", "16 'k' 01 'f' 'x' 00 00 00 00 00 00 00 00", "", "invalid expiry time"),
                new Sample("VALKEY080", "16 'k' 01 'f' 'x' 00 00 00 00 00 00 00 01", "", "beyond the year 4199"));
    }

    /// Redis must be able to read these, and a round trip would not notice a bug that reader and writer share.
    @Example
    @Law("PER-4")
    void lengthsAndIntegersTakeTheirShortestForm() throws IOException {
        for (String row : List.of("63 3f", "64 4040", "16383 7fff", "16384 8000004000", "4294967295 80ffffffff",
                "4294967296 810000000100000000", "-1 81ffffffffffffffff")) {
            Sink sink = new Sink();
            long length = Long.parseLong(row.substring(0, row.indexOf(' ')));
            RdbOutput.length(sink, length);
            assertThat(length + " " + HexFormat.of().formatHex(sink.toArray())).isEqualTo(row);
            assertThat(new RdbInput(sink.bytes(), sink.size()).readLength()).isEqualTo(length);
        }
        for (String row : List.of("127 c07f", "128 c18000", "-129 c17fff", "32768 c200800000", "-2147483648 c200000080",
                "2147483648 0a32313437343833363438", "01 023031", "-0 022d30")) {
            Sink sink = new Sink();
            Bytes string = Bytes.of(row.substring(0, row.indexOf(' ')));
            new RdbOutput(new Lzf(), 0).string(sink, string);
            assertThat(string + " " + HexFormat.of().formatHex(sink.toArray())).isEqualTo(row);
            assertThat(new RdbInput(sink.bytes(), sink.size()).readString()).isEqualTo(string);
        }
    }

    /// A back reference reaches 8192 bytes.
    @Property
    @Law("PER-2")
    void aRepetitionAtTheEdgeOfTheWindowSurvives(@ForAll @IntRange(min = 8191, max = 8194) int distance) {
        byte[] data = new byte[distance + 40];
        System.arraycopy(Bytes.of("a marker without zeros").toArray(), 0, data, 0, 22);
        System.arraycopy(data, 0, data, distance, 22);
        Lzf lzf = new Lzf();
        int size = lzf.compress(data, 0, data.length, 4);
        byte[] expanded = new byte[data.length];
        assertThat(LzfExpansion.expand(Arrays.copyOf(lzf.compressed(), size), expanded)).isTrue();
        assertThat(expanded).isEqualTo(data);
    }
}
