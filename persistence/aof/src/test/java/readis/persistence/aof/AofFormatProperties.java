package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.Datasets;
import readis.persistence.FunctionLibraries;
import readis.persistence.LosingDisk;
import readis.persistence.ModuleState;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.Conversation;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.Value;
import readis.storage.strings.StringValue;

/// The bytes of an AOF: what a rewrite emits, and what the inspector shows.
class AofFormatProperties {

    static String encoded(String... lines) {
        StringBuilder text = new StringBuilder();
        for (String line : lines) {
            List<String> words = List.of(line.split(" "));
            text.append(line.startsWith("#") ? line + "\r\n" : words.stream().map(word -> "$" + word.length() + "\r\n"
                    + word + "\r\n").collect(Collectors.joining("", "*" + words.size() + "\r\n", "")));
        }
        return text.toString();
    }

    static InputStream input(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Redis emits 64 items per command (`AOF_REWRITE_ITEMS_PER_CMD`).
    @Property
    @Law("PER-22")
    void aLargeValueIsRewrittenInBatches(@ForAll("additions") String addition, @ForAll("sizes") int size)
            throws IOException {
        LosingDisk disk = new LosingDisk();
        LogHouse server = LogHouse.on(disk, "aof-use-rdb-preamble", "no");
        IntStream.range(0, size).forEach(i -> server.conversation().ask(addition.replace("#", String.valueOf(i))
                + "x".repeat(size > 128 ? 600 : 0)));
        server.say("PEXPIRE a 500", "BGREWRITEAOF");

        List<String> base = inspect(LogHouse.text(disk, "appendonly.aof.2.base.aof"));
        String name = addition.substring(0, addition.indexOf(' '));
        assertThat(base).filteredOn(line -> line.contains(name)).hasSize(Math.ceilDiv(size, 64));
        assertThat(base).hasSize(Math.ceilDiv(size, 64) + 2);
        Datasets.assertEqual("after BGREWRITEAOF and a restart", Datasets.of(LogHouse.on(disk.kill()).conversation()),
                Datasets.of(server.conversation()));
    }

    @Provide
    Arbitrary<String> additions() {
        return Arbitraries.of("RPUSH a e#", "SADD a m#", "ZADD a #.5 m#", "HMSET a f# v#");
    }

    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.of(1, 63, 64, 65, 128, 129, 200);
    }

    @Example
    @Law("PER-22")
    void aBaseOfCommandsHasFunctionsAndModuleData() throws IOException {
        ModuleState modules = mock();
        when(modules.forSnapshot()).thenReturn(modules);
        when(modules.saved()).thenReturn(List.of(Request.of("GLOBAL")));
        when(modules.saved(3, Bytes.of("k"))).thenReturn(List.of(Request.of("TAG", "k")));
        FunctionLibraries functions = mock();
        when(functions.modules()).thenReturn(modules);
        when(functions.sources()).thenReturn(List.of(Bytes.of("source")));
        CommandFormat format = new CommandFormat(functions, Optional.empty());
        Sink sink = new Sink();

        format.begin(sink);
        SnapshotFormat.Captured captured = format.capture(3, Bytes.of("k"), StringValue.of(Bytes.of("v")), 7);
        format.entry(3, Bytes.of("l"), StringValue.of(Bytes.of("w")), Value.NEVER, sink).finish(sink);
        captured.begin(sink).finish(sink);

        assertThat(sink.bytes()).hasToString(
                encoded("FUNCTION LOAD source", "GLOBAL", "SELECT 3", "SET l w", "SET k v", "PEXPIREAT k 7", "TAG k"));
    }

    /// Each pending entry is examined twice, and one of the two passes writes nothing for it. Allocation stands in for time.
    @Property
    @Law("PER-42")
    void noPieceExaminesAllPendingEntries(@ForAll boolean areDeleted) {
        assertThat(mostAllocatedByAPiece(10_000, areDeleted)).isLessThan(2 * mostAllocatedByAPiece(1_000, areDeleted));
    }

    private static long mostAllocatedByAPiece(int entries, boolean areDeleted) {
        Conversation client = new Conversation(Rooms.storageWith(List.of()));
        client.ask("XGROUP CREATE a g 0 MKSTREAM");
        IntStream.range(0, entries).forEach(_ -> client.ask("XADD a * f v"));
        client.ask("XREADGROUP GROUP g c STREAMS a >");
        client.ask("XTRIM a MAXLEN " + (areDeleted ? 0 : entries));
        FunctionLibraries functions = mock(RETURNS_DEEP_STUBS);
        Value stream = client.keyspace().databases().getFirst().peek(Bytes.of("a")).orElseThrow();
        SnapshotFormat.Captured entry = new CommandFormat(functions, Optional.empty())
                .capture(0, Bytes.of("a"), stream, Value.NEVER);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        SnapshotFormat.Pieces pieces = entry.begin(new Sink());
        long most = 0;
        while (!pieces.isOver()) {
            pieces.next(new Sink());
            long after = threads.getCurrentThreadAllocatedBytes();
            most = Math.max(most, after - before);
            before = after;
        }
        return most;
    }

    /// Beyond 1 MB the buffer is written in chunks.
    @Example
    @Law("PER-26")
    void aLargeWriteMayFailInAnyChunk() {
        Request set = Request.of("SET", "a", "0123456789".repeat(120_000));
        for (int call = 0; call < 4; call++) {
            LosingDisk machine = new LosingDisk();
            BreakingDisk disk = new BreakingDisk(machine, -1);
            LogHouse server = LogHouse.on(disk, "appendfsync", "no");
            disk.breakAfter(call);
            server.take(new Step.Ask(set));
            server.tick();
            assertThat(LogHouse.on(machine.kill()).contents().equals(server.contents())).as("call %d", call).isTrue();
        }
    }

    private static List<String> inspect(String file) throws IOException {
        List<String> parts = new ArrayList<>();
        new LogWalk(input(file), (from, to, depth, text) -> parts.add(from + "-" + to + " ".repeat(depth + 1) + text))
                .walk();
        return parts;
    }

    @Example
    void theInspectorExplainsEachCommand() throws IOException {
        String file = encoded("#TS:60", "#note", "SET k \n", "MULTI", "SELECT 2", "DEL " + "k".repeat(41), "EXEC");
        assertThat(inspect(file + "?"))
                .containsExactly("0-8 #TS:60, which is 1970-01-01T00:01:00Z", "8-15 #note", "15-42 [0] SET k \"\\n\"",
                        "42-57 MULTI: begins a transaction", "57-80  selects database 2",
                        "80-141  [2] DEL " + "k".repeat(40) + "..(41 bytes)", "141-155 EXEC: commits the transaction",
                        "155-156 corrupt: expected '*', got '?'");
        assertThat(inspect(encoded("PING", "MULTI")).getLast()).isEqualTo(
                "29-29 torn: EXEC is missing: the commands after MULTI are discarded; loading truncates the file at 14");
        assertThat(Stream.of("", "a b", "k".repeat(40)).map(word -> LogWalk.typed(Bytes.of(word))))
                .containsExactly("\"\"", "\"a b\"", "k".repeat(40));
    }

    @Example
    void theInspectorExplainsEachLineOfAManifest() throws IOException {
        String manifest = "# c\nfile b seq 2 type b\nfile h seq 1 type h\nfile i seq 3 type i\nfile j seq 4 type i\n";
        List<String> parts = new ArrayList<>();
        LogWalk.Reader reader = (from, to, _, text) -> parts.add(from + "-" + to + " " + text);

        assertThat(new ManifestWalk(input(manifest), reader).walk()).isTrue();
        assertThat(new ManifestWalk(input("file\n"), reader).walk()).isFalse();

        assertThat(parts).containsExactly("0-4 comment", "4-24 b: base file, sequence 2",
                "24-44 h: history file, no longer needed", "44-64 i: incremental file, sequence 3",
                "64-84 j: incremental file, sequence 4", "0-5 invalid manifest: *** FATAL AOF MANIFEST FILE ERROR ***; "
                        + "Reading the manifest file, at line 1; >>> 'file'; Invalid AOF manifest file format");
        assertThat(Stream.of(manifest, "file b seq 2 type b\n", "file\n").map(text -> ManifestWalk.lastFile(Bytes.of(text))))
                .containsExactly(Optional.of("j"), Optional.empty(), Optional.empty());
    }
}
