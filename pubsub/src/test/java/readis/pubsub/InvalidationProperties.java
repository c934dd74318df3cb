package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.AclCategory;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.InfoPage;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;

/// What invalidates a tracked key besides a write: a full tracking table, expiry and flushes.
class InvalidationProperties {

    private static final int READER = 1;
    private static final int OTHER = 2;
    private static final int WRITER = 3;

    private Studio server;
    private boolean isInTransaction;

    @BeforeTry
    void createServer() {
        isInTransaction = false;
        server = new KeyStudio() {
            @Override
            protected boolean isInTransaction(Session session) {
                return isInTransaction;
            }
        };
        server.speak(READER, RespVersion.RESP3);
    }

    /// NOLOOP does not hide these invalidations, although the client's own read causes them.
    @Property(tries = 100)
    @Law("PUB-6")
    void aFullTableInvalidatesItsOldestKeys(@ForAll @Size(max = 10) List<@IntRange(max = 4) Integer> keysRead,
            @ForAll @IntRange(max = 3) int limit, @ForAll boolean noLoop) {
        server.messages().tracking().limit().set("" + limit);
        List.of(READER, OTHER).forEach(client -> server.ask(client, "CLIENT TRACKING ON" + (noLoop ? " NOLOOP" : "")));
        SequencedSet<Integer> table = new LinkedHashSet<>();
        for (int key : keysRead) {
            List.of(READER, OTHER, OTHER).forEach(client -> server.ask(client, "GET " + key));
            table.add(key);

            assertThat(invalidated()).as("keys invalidated by GET %s, with tracking-table-max-keys %s", key, limit)
                    .isEqualTo(limit > 0 && table.size() > limit ? List.of("[" + table.removeFirst() + "]") : List.of());
            assertThat(info()).contains(entry("tracking_total_keys", "" + table.size()),
                    entry("tracking_total_items", "" + 2 * table.size()));
        }
        assertThat(server.heard(OTHER)).as("a RESP2 connection has no push messages").isEmpty();
    }

    /// One MGET names more keys than a round may remove from the table.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void aKeyIsInvalidatedEitherEarlyOrAtItsChange(@ForAll @IntRange(max = 2) int limit,
            @ForAll boolean isLimitSetAfterRead, @ForAll @IntRange(min = READER, max = OTHER) int client) {
        List<String> keys = IntStream.range(0, 150).mapToObj(String::valueOf).toList();
        server.speak(OTHER, RespVersion.RESP3);
        server.messages().tracking().limit().set(isLimitSetAfterRead ? "0" : "" + limit);
        for (int reader : List.of(READER, OTHER)) {
            server.ask(reader, "CLIENT TRACKING ON NOLOOP");
            server.ask(reader, "MGET " + String.join(" ", keys));
        }
        server.messages().tracking().limit().set("" + limit);
        server.messages().beforeSleep();
        server.messages().beforeSleep();
        assertThat(info().get("tracking_total_keys")).as("keys tracked two rounds after an MGET of 150")
                .isEqualTo("" + (limit == 0 ? keys.size() : limit));

        keys.forEach(key -> server.ask(WRITER, "INCR " + key));
        List<String> pushes = server.heard(client).stream().map(Transcript::text).toList();
        keys.forEach(key -> assertThat(Collections.frequency(pushes, "invalidate [" + key + "]"))
                .as("invalidations of the key %s, after MGET 0 ... 149 and an INCR of each", key).isEqualTo(1));
    }

    @Example
    void aLoweredLimitIsReachedAHundredKeysPerRound() {
        server.ask(READER, "CLIENT TRACKING ON");
        IntStream.range(0, 150).forEach(key -> server.ask(READER, "GET " + key));
        server.messages().tracking().limit().set("1");
        for (int keys : List.of(100, 49, 0)) {
            server.messages().beforeSleep();
            assertThat(invalidated()).hasSize(keys);
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-7")
    void anExpiryIsNotTheChangeOfTheClientThatNoticesIt(@ForAll boolean isExpired, @ForAll boolean noLoop) {
        server.ask(OTHER, "SET k v PX 1");
        server.ask(READER, "CLIENT TRACKING ON BCAST" + (noLoop ? " NOLOOP" : ""));
        server.clock().advance(Duration.ofMillis(isExpired ? 2 : 0));
        server.ask(READER, "GETDEL k");
        server.messages().beforeSleep();
        assertThat(invalidated()).isEqualTo(isExpired || !noLoop ? List.of("[k]") : List.of());
    }

    @Example
    @Law("PUB-7")
    void theKeysOfARoundAreSentOnceInOneMessage() {
        server.ask(READER, "CLIENT TRACKING ON BCAST PREFIX user:");
        assertThat(server.messages().tracking().letters(server.session(READER))).isEqualTo("tB");
        Stream.of("INCR user:2", "INCR user:1", "INCR user:2", "INCR user").forEach(line -> server.ask(OTHER, line));
        server.messages().beforeSleep();
        server.messages().beforeSleep();
        assertThat(invalidated()).containsExactly("[user:1 user:2]");
        assertThat(info()).contains(entry("tracking_clients", "1"), entry("tracking_total_prefixes", "1"));
        server.leave(READER);
        assertThat(info()).contains(entry("tracking_clients", "0"), entry("tracking_total_prefixes", "0"));
    }

    @Example
    void aFlushEmptiesTheTableAndASwapDoesNot() {
        Stream.of("FLUSHALL", "CLIENT TRACKING ON", "GET k", "SWAPDB 0 1").forEach(line -> server.ask(READER, line));
        assertThat(invalidated()).isEmpty();
        server.ask(OTHER, "FLUSHALL");
        assertThat(invalidated()).containsExactly(ReplyText.of(Reply.NULL));
        assertThat(info()).contains(entry("tracking_total_keys", "0"), entry("tracking_total_items", "0"));
    }

    /// A replica empties its keyspace like this in a full sync.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aFlushOutsideACommandIsSentOnceInTheSameRound(@ForAll boolean isBroadcast) {
        Stream.of("SET k v", "CLIENT TRACKING ON" + (isBroadcast ? " BCAST" : ""), "GET k")
                .forEach(line -> server.ask(READER, line));
        server.keyspace().clear();
        server.messages().beforeSleep();
        assertThat(invalidated()).as("invalidations before any further command").containsExactly(ReplyText.of(Reply.NULL));
        server.ask(OTHER, "GET k");
        server.messages().beforeSleep();
        assertThat(invalidated()).as("later invalidations").isEmpty();
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void cachingYesCoversAWholeTransactionOrScript(@ForAll boolean inTransaction, @ForAll boolean inScript) {
        Stream.of("CLIENT TRACKING ON OPTIN", "CLIENT CACHING YES").forEach(line -> server.ask(READER, line));
        isInTransaction = inTransaction;
        Session session = inScript ? server.session(READER).forScript() : server.session(READER);
        Stream.of("GET a", "GET b").forEach(line -> server.ask(session, line));
        server.ask(OTHER, "MSET a 1 b 1");
        assertThat(invalidated()).as("keys invalidated after CLIENT CACHING YES, GET a, GET b and MSET a 1 b 1")
                .isEqualTo(inTransaction || inScript ? List.of("[a]", "[b]") : List.of("[a]"));
    }

    /// The commands that a read-only script calls are tracked, not the keys that it declares.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void onlyTheKeysOfAReadCommandAreTracked(@ForAll boolean isReadOnly, @ForAll boolean isScript,
            @ForAll boolean isPubSub) {
        server.ask(READER, "CLIENT TRACKING ON");
        Command command = Command.named("probe").arity(2).keys(KeySpec.at(1, "RO"))
                .flags(isReadOnly ? CommandFlag.READONLY : CommandFlag.WRITE,
                        isPubSub ? CommandFlag.PUBSUB : CommandFlag.FAST)
                .categories(isScript ? AclCategory.SCRIPTING : AclCategory.STRING).runs((_, _) -> Reply.OK);
        server.messages().tracking().ran(server.session(READER), command, Request.of("PROBE", "k"));
        assertThat(info()).containsEntry("tracking_total_keys", isReadOnly && !isScript && !isPubSub ? "1" : "0");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void aReadIsForgottenWithItsMode(@ForAll boolean switchesToBcast) {
        Stream.of("CLIENT TRACKING ON", "GET k", "CLIENT TRACKING OFF",
                switchesToBcast ? "CLIENT TRACKING ON BCAST PREFIX x" : "GET k").forEach(line -> server.ask(READER, line));
        server.ask(OTHER, "SET k v");
        assertThat(invalidated()).as("keys invalidated after GET k, CLIENT TRACKING OFF and SET k v").isEmpty();
    }

    @Example
    void trackingIsInUseUntilItsClientsAndItsKeysAreGone() {
        assertThat(Stream.of("GET k", "CLIENT TRACKING ON", "GET k", "CLIENT TRACKING OFF", "SET k v").map(line -> {
            server.ask(READER, line);
            return server.messages().tracking().isInUse();
        })).containsExactly(false, true, true, true, false);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aNewTrackingCommandClearsABrokenRedirect(@ForAll boolean staysOn) {
        server.ask(READER, "CLIENT TRACKING ON REDIRECT " + server.session(OTHER).id());
        server.leave(OTHER);
        Stream.of("FLUSHALL", "CLIENT TRACKING " + (staysOn ? "ON" : "OFF")).forEach(line -> server.ask(READER, line));
        assertThat(ReplyText.of(server.ask(READER, "CLIENT TRACKINGINFO"))).doesNotContain("broken_redirect");
    }

    /// The keys of each invalidation that the reader has received.
    private List<String> invalidated() {
        return server.heard(READER).stream().map(push -> ReplyText.of(((Reply.Push) push).items().getLast())).toList();
    }

    private Map<String, String> info() {
        InfoPage page = new InfoPage();
        server.messages().report(page);
        Map<String, String> fields = new HashMap<>();
        page.sections().values().forEach(fields::putAll);
        return fields;
    }
}
