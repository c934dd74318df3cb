package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// Law OBS-6: a trace shows what happened to the keys that its user may read, and no other key.
class RequestTraceProperties {

    private static final List<String> KEYS = List.of("key1", "key2", "key3");

    private final Conversation storage = new Conversation(Rooms.STORAGE);

    /// `meanwhile` stands for the work that a request causes on other keys, such as eviction.
    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 2000)
    @Law("OBS-6")
    void aTraceNamesExactlyTheReadableKeysThatWereUsed(@ForAll("lines") String line, @ForAll("lines") String meanwhile,
            @ForAll("readable") Set<String> readable) {
        Stream.of("FLUSHALL", "SET key1 x", "SET key2 x").forEach(storage::ask);
        String trace = trace(key -> readable.contains(key.toString()), line, meanwhile);
        for (String key : KEYS) {
            assertThat(trace.contains(key)).as("%s in %s", key, trace)
                    .isEqualTo(readable.contains(key) && (line + meanwhile).contains(key));
        }
    }

    @Example
    void usage() {
        for (AllowedKeys readable : List.<AllowedKeys>of(AllowedKeys.ALL, Bytes.of("a")::equals)) {
            Stream.of("FLUSHALL", "SET other x").forEach(storage::ask);
            assertThat(trace(readable, "SET a 1 GET")).containsSubsequence(
                    "{command=test bytes-read=1 gates=[{gate=memory passes=1 nanoseconds=7}]",
                    "lookups=[{table=keys key=a bucket=", "values=[{key=a type=string encoding=int bytes=",
                    "events=[{event=keymiss key=a} {event=new key=a} {event=set key=a}]", "effects=[[SET a 1",
                    "aof-bytes=2 replica-bytes=3 bytes-written=4 nanoseconds={read=0 gates=7 command=0", "reply=OK}")
                    .doesNotContain("-count");
        }
    }

    @Example
    void aFieldLookupIsShownOnlyWithItsKey() {
        storage.ask("HSET h field " + "x".repeat(100));
        assertThat(trace(Bytes.of("h")::equals, "HGET h field")).contains("key=field");
        assertThat(trace(Bytes.of("g")::equals, "HGET h field")).doesNotContain("key=field");
    }

    @Example
    void onlyTheFirst64StepsOfAKindAreKept() {
        String keys = IntStream.rangeClosed(1, 70).mapToObj(i -> " k" + i).collect(Collectors.joining());
        assertThat(trace(AllowedKeys.ALL, "MGET" + keys)).contains("k64", "values-count=70").doesNotContain("k65");
    }

    private String trace(AllowedKeys readable, String... lines) {
        Request request = Request.of(lines[0].split(" "));
        RequestTrace trace = new RequestTrace(storage.keyspace().databases().getFirst(),
                new TraceFilter(storage.table(), request, readable));
        trace.enter(storage.keyspace());
        trace.gate("memory", true, 7);
        Stream.of(lines).forEach(storage::ask);
        trace.leave(storage.keyspace());
        storage.ask("SET key3 after-the-trace");
        trace.keys(storage.table().find(request).orElseThrow().keyPositions(request).orElseThrow().stream()
                .map(request::word).toList());
        return ReplyText.of(trace.toReply("test", new RequestTrace.Sizes(1, 2, 3, 4), Reply.OK));
    }

    @Provide
    static Arbitrary<String> lines() {
        return Arbitraries.of("GET key1", "GET key3", "SET key2 y", "DEL key1", "MSET key1 y key3 y", "MGET key1 key2");
    }

    @Provide
    static Arbitrary<Set<String>> readable() {
        return Arbitraries.of(KEYS).set().ofMaxSize(KEYS.size());
    }
}
