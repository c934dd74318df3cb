package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Overwriting a string or a hash field leaves earlier requests, replies, copies and `StringValue`s unchanged.
class OverwritingProperties {

    /// Something that holds a string.
    private interface Cell {

        void write(Bytes string);

        Bytes read();

        /// Another cell with the same string.
        Cell copy();
    }

    /// A key that holds a string.
    private record Key(Conversation client, String name) implements Cell {

        @Override
        public void write(Bytes string) {
            client.ask(Request.of(List.of(Bytes.of("SET"), Bytes.of(name), string)));
        }

        @Override
        public Bytes read() {
            return ((Reply.Bulk) client.ask("GET " + name)).value();
        }

        @Override
        public Cell copy() {
            String other = name + "'";
            client.ask("COPY " + name + " " + other + " REPLACE");
            return new Key(client, other);
        }
    }

    /// A field of a hash that is a table, since another field is too long for a listpack.
    private record Field(Conversation client, String key) implements Cell {

        Field {
            client.ask("HSET " + key + " long " + "x".repeat(100));
        }

        @Override
        public void write(Bytes string) {
            client.ask(Request.of(List.of(Bytes.of("HSET"), Bytes.of(key), Bytes.of("field"), string)));
        }

        @Override
        public Bytes read() {
            return ((Reply.Bulk) client.ask("HGET " + key + " field")).value();
        }

        @Override
        public Cell copy() {
            String other = key + "'";
            client.ask("COPY " + key + " " + other + " REPLACE");
            return new Field(client, other);
        }
    }

    @Property
    @Law("STO-14")
    void whatWasReadOfAKeyStays(@ForAll("strings") List<String> strings) {
        seesNoChange(strings, () -> new Key(new Conversation(Rooms.STORAGE), "key"));
    }

    @Property
    @Law("STO-14")
    void whatWasReadOfAFieldStays(@ForAll("strings") List<String> strings) {
        seesNoChange(strings, () -> new Field(new Conversation(Rooms.STORAGE), "key"));
    }

    @Property
    @Law("STO-14")
    void noKeyGetsTheStringOfAnother(@ForAll("strings") List<String> strings) {
        Conversation client = new Conversation(Rooms.STORAGE);
        holdTheirOwn(strings, number -> new Key(client, "key" + number));
    }

    @Property
    @Law("STO-14")
    void aWriteDoesNotChangeAKeyThatSharesTheValue(@ForAll("strings") List<String> strings, @ForAll("writes") String write) {
        Conversation client = new Conversation(Rooms.STORAGE);
        Database database = client.keyspace().databases().getFirst();
        strings.forEach(string -> new Key(client, "c").write(Bytes.of(string)));
        database.set(Bytes.of("d"), database.read(Bytes.of("c")).orElseThrow());

        client.ask(write);

        assertThat(new Key(client, "d").read()).isEqualTo(Bytes.of(strings.getLast()));
    }

    @Property
    @Law("STO-14")
    void twoKeysCanBeSwappedWithReadAndSet(@ForAll("strings") List<String> first, @ForAll("strings") List<String> second) {
        Conversation client = new Conversation(Rooms.STORAGE);
        Database database = client.keyspace().databases().getFirst();
        first.forEach(string -> new Key(client, "a").write(Bytes.of(string)));
        second.forEach(string -> new Key(client, "b").write(Bytes.of(string)));
        Value a = database.read(Bytes.of("a")).orElseThrow();
        Value b = database.read(Bytes.of("b")).orElseThrow();

        database.set(Bytes.of("a"), b);
        database.set(Bytes.of("b"), a);

        assertThat(new Key(client, "a").read()).isEqualTo(Bytes.of(second.getLast()));
        assertThat(new Key(client, "b").read()).isEqualTo(Bytes.of(first.getLast()));
    }

    /// Overwrites three keys in turn.
    private static void holdTheirOwn(List<String> strings, IntFunction<Cell> cells) {
        List<Cell> keys = IntStream.range(0, 3).mapToObj(cells).toList();
        List<Bytes> expected = new ArrayList<>(Collections.nCopies(keys.size(), Bytes.of("first")));
        keys.forEach(key -> key.write(Bytes.of("first")));
        for (int i = 0; i < strings.size(); i++) {
            int turn = i % keys.size();
            expected.set(turn, Bytes.of(strings.get(i)));
            keys.get(turn).write(expected.get(turn));
            assertThat(keys.stream().map(Cell::read).toList()).isEqualTo(expected);
        }
    }

    /// Writes one string after the other, and keeps its request, its reply and its copy.
    private static void seesNoChange(List<String> strings, Supplier<Cell> cells) {
        Cell cell = cells.get();
        List<Bytes> written = new ArrayList<>();
        List<Bytes> read = new ArrayList<>();
        List<Bytes> copied = new ArrayList<>();
        for (String string : strings) {
            Bytes bytes = Bytes.of(string);
            cell.write(bytes);
            written.add(bytes);
            read.add(cell.read());
            Cell copy = cell.copy();
            cell.write(Bytes.of("z".repeat(string.length())));
            copied.add(copy.read());
        }
        List<Bytes> asTheyWere = strings.stream().map(Bytes::of).toList();
        assertThat(written).as("what was written").isEqualTo(asTheyWere);
        assertThat(read).as("what was read").isEqualTo(asTheyWere);
        assertThat(copied).as("what was copied").isEqualTo(asTheyWere);
    }

    /// Pairs of equal length in each encoding: shared integers, other integers, embedded strings and arrays.
    @Provide
    Arbitrary<List<String>> strings() {
        return Arbitraries.of("", "a", "b", "4", "5", "12345", "67890", "abcde", "a longer string", "a larger string")
                .list().ofMinSize(2).ofMaxSize(12);
    }

    @Provide
    Arbitrary<String> writes() {
        return Arbitraries.of("SET c busy", "SET c 54321", "SET c another-string!", "GETSET c x", "MSET c y", "APPEND c x",
                "SETRANGE c 0 x", "SETBIT c 1 0", "BITFIELD c SET u8 0 7", "INCR c", "DECRBY c 2", "INCRBYFLOAT c 1");
    }
}
