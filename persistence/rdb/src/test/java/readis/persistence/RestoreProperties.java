package readis.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.rdb.Crc64;
import readis.persistence.rdb.RdbReader;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.storage.AccessClock;
import readis.storage.Combinations;
import readis.storage.Conversation;
import readis.storage.FrequencyCounter;
import readis.storage.HandClock;
import readis.storage.Rooms;
import readis.storage.strings.StringValue;

/// Every combination of RESTORE's options, on every state of its key (Redis: `restoreCommand`).
class RestoreProperties {

    enum Key { ABSENT, PRESENT, WITH_TTL, EXPIRED }

    private static final long NOW = HandClock.BEGINNING + 10;
    private static final List<String> TAILS = Combinations.of("").thenAnyOf("REPLACE", "ABSTTL")
            .thenOneOf("", "IDLETIME 0", "IDLETIME -1", "FREQ 255", "FREQ 256", "FREQ 0 IDLETIME 0", "IDLETIME 0 FREQ 0",
                    "FREQ", "IDLETIME").lines();

    @Property
    @Law("PER-4")
    void replyKeyAndEffectMatchTheModel(@ForAll Key key, @ForAll("ttls") long ttl) {
        Conversation client = new Conversation(Archive.rooms());
        client.ask("SET b new");
        Bytes payload = ((Reply.Bulk) client.ask("DUMP b")).value();
        client.pass(10);
        for (String tail : TAILS) {
            prepare(client, key);
            Optional<Conversation.Held> before = client.holds("a");
            List<Bytes> words = new ArrayList<>(List.of(Bytes.of("RESTORE"), Bytes.of("a"), Bytes.of(ttl), payload));
            Stream.of(tail.split(" ")).filter(word -> !word.isEmpty()).map(Bytes::of).forEach(words::add);

            Reply reply = client.ask(Request.of(words));

            String error = error(key, ttl, tail);
            assertThat(reply).as(tail).isEqualTo(error.isEmpty() ? Reply.OK : Reply.error(error));
            long deadline = tail.contains("ABSTTL") ? ttl : NOW + ttl;
            Optional<Conversation.Held> restored = Optional.of(
                    new Conversation.Held(Bytes.of("new"), Optional.of(deadline).filter(_ -> ttl != 0)));
            if (error.isEmpty()) {
                assertThat(client.holds("a")).as(tail).isEqualTo(restored.filter(_ -> ttl == 0 || deadline > NOW));
            } else if (key != Key.EXPIRED) {
                assertThat(client.holds("a")).as(tail).isEqualTo(before);
                assertThat(client.heardEffects()).isEmpty();
            }
        }
    }

    private static void prepare(Conversation client, Key key) {
        client.ask(key == Key.ABSENT ? "DEL a" : "SET a old");
        if (key == Key.WITH_TTL || key == Key.EXPIRED) {
            client.keyspace().databases().getFirst().setDeadline(Bytes.of("a"), key == Key.EXPIRED ? NOW - 1 : NOW + 99);
        }
        client.heardEffects();
    }

    private static String error(Key key, long ttl, String tail) {
        if (tail.endsWith("FREQ") || tail.endsWith("IDLETIME") || tail.contains("FREQ") && tail.contains("IDLETIME")) {
            return "ERR syntax error";
        }
        if (tail.endsWith("-1") || tail.endsWith("256")) {
            return tail.endsWith("-1") ? "ERR Invalid IDLETIME value, must be >= 0"
                    : "ERR Invalid FREQ value, must be >= 0 and <= 255";
        }
        if (!tail.contains("REPLACE") && (key == Key.PRESENT || key == Key.WITH_TTL)) {
            return "BUSYKEY Target key name already exists.";
        }
        return ttl < 0 ? "ERR Invalid TTL value, must be >= 0" : "";
    }

    @Provide
    Arbitrary<Long> ttls() {
        return Arbitraries.of(-1L, 0L, 1L, NOW - 1, NOW + 1);
    }

    /// Under LRU only IDLETIME counts, and under LFU only FREQ. Without the option, the key is like a new one, even if it
    /// replaces another. The value is a small integer, which keys could otherwise share.
    @Property
    void accessStatisticsAreRestoredAndSaved(@ForAll boolean isLfu, @ForAll("statistics") String option) throws IOException {
        Conversation client = trackingAccesses(isLfu);
        client.ask("SET b 7");
        String payload = ((Reply.Bulk) client.ask("DUMP b")).value().toLatin1();
        for (String arguments : List.of("a 0 # IDLETIME 9", "a 0 # REPLACE " + option, "b 0 # REPLACE")) {
            Stream<String> words = Stream.of(("RESTORE " + arguments).split(" ", 0));
            Request request = Request.of(words.map(word -> Bytes.ofLatin1(word.equals("#") ? payload : word)).toList());
            assertThat(client.ask(request)).isEqualTo(Reply.OK);
        }
        Conversation restarted = trackingAccesses(isLfu);
        Archive.load(Archive.save(client), restarted, List.of(), new RdbReader.Options(true, false, true));

        String statistic = isLfu ? "FREQ" : "IDLETIME";
        long ofNewKey = isLfu ? 5 : 0;
        long expected = option.startsWith(statistic) ? Long.parseLong(option.substring(statistic.length() + 1)) : ofNewKey;
        for (Conversation server : List.of(client, restarted)) {
            assertThat(server.ask("OBJECT " + statistic + " a")).isEqualTo(Reply.integer(expected));
            assertThat(server.ask("OBJECT " + statistic + " b")).isEqualTo(Reply.integer(ofNewKey));
        }
    }

    /// Sets the keyspace up as an LFU or LRU `maxmemory-policy` does.
    private static Conversation trackingAccesses(boolean isLfu) {
        Conversation client = new Conversation(Archive.rooms());
        AccessClock clock = client.keyspace().accessClock();
        clock.makePersonal(true);
        clock.watchMoments(!isLfu);
        if (isLfu) {
            clock.count(new FrequencyCounter(() -> 0, () -> 1, Seed.random()));
        }
        return client;
    }

    @Provide
    Arbitrary<String> statistics() {
        return Arbitraries.of("", "IDLETIME 0", "IDLETIME 1", "IDLETIME 1000000", "FREQ 0", "FREQ 77", "FREQ 255");
    }

    /// The payloads have a valid checksum.
    @Example
    void aPayloadThatCannotBeLoadedIsCountedAndChangesNothing() {
        Conversation client = new Conversation(Rooms.STORAGE);
        Persistence persistence = Archive.room(client.keyspace(), client.clock(), List.of("sanitize-dump-payload", "yes"));
        Command restore = persistence.commands().get(1);
        client.ask("SET a old");
        Map.of("\u0002\0\u000b\0", "ERR Bad data format", "\u0007\0\u000b\0", "ERR Bad data format",
                "\u001c\u000e\0", "Readis does not support arrays").forEach((content, error) -> {
                    Sink payload = new Sink();
                    payload.write(Bytes.ofLatin1(content));
                    payload.writeLong(Crc64.update(0, payload.toArray(), 0, payload.size()));
                    Request request = Request.of(
                            List.of(Bytes.of("RESTORE"), Bytes.of("a"), Bytes.of(0), payload.bytes(), Bytes.of("REPLACE")));
                    assertThatThrownBy(() -> restore.handler().orElseThrow().handle(new Session(1, true), request))
                            .hasMessageContaining(error);
                });

        assertThat(client.ask("GET a")).isEqualTo(Reply.bulk("old"));
        assertThat(sanitizations(persistence)).isEqualTo("3");
        persistence.resetFigures();
        assertThat(sanitizations(persistence)).isEqualTo("0");
        assertThat(persistence.savedLength(StringValue.of(Bytes.of("old")))).isEqualTo(4);
    }

    private static String sanitizations(Persistence persistence) {
        InfoPage page = new InfoPage();
        persistence.report(page);
        return page.sections().get("Stats").get("dump_payload_sanitizations");
    }
}
