package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.pubsub.Transcript.EVICTION;
import static readis.pubsub.Transcript.EXEC_BEGINS;
import static readis.pubsub.Transcript.EXEC_ENDS;
import static readis.pubsub.Transcript.EXPIRY;
import static readis.pubsub.Transcript.FROM_MASTER;
import static readis.pubsub.Transcript.IN_SCRIPT;
import static readis.pubsub.Transcript.ROUND;
import static readis.pubsub.Transcript.SECOND;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.RespVersion;

/// The life of one tracked key, `k`: every kind of read, of change, and of event between the two. [TrackingProperties] mixes
/// several keys and readers, and [InvalidationProperties] fills the table.
class TrackedKeyProperties {

    private static final int READER = 1;
    private static final int OTHER = 2;
    private static final int TARGET = 3;

    /// Where the invalidations go.
    enum Route { OWN_CONNECTION, REDIRECT_TO_RESP3, REDIRECT_TO_RESP2_SUBSCRIBER }

    /// @param setup runs before the key is read
    record Change(String setup, String lines) {

        @Override
        public String toString() {
            return setup + "; (k is read); " + lines;
        }
    }

    private Studio server;
    private Transcript transcript;

    @BeforeTry
    void createServer() {
        server = new KeyStudio();
        transcript = new Transcript(server);
        List.of(READER, OTHER, TARGET).forEach(client -> server.speak(client, RespVersion.RESP3));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void everyChangeInvalidatesOnce(@ForAll("changes") Change change, @ForAll Route route, @ForAll boolean noLoop,
            @ForAll boolean isByReader) {
        transcript.play(OTHER, change.setup());
        if (route == Route.REDIRECT_TO_RESP2_SUBSCRIBER) {
            transcript.play(TARGET, "HELLO 2; SUBSCRIBE __redis__:invalidate");
        }
        String start = route == Route.OWN_CONNECTION ? "CLIENT TRACKING ON"
                : "HELLO 2; CLIENT TRACKING ON REDIRECT " + server.session(TARGET).id();
        transcript.play(READER, start + (noLoop ? " NOLOOP" : "") + "; EXISTS k");

        transcript.play(isByReader ? READER : OTHER, change.lines());
        boolean isFlush = change.lines().contains("FLUSH");
        boolean isOwn = isByReader && Stream.of(EXPIRY, EVICTION, FROM_MASTER).noneMatch(change.lines()::contains);
        List<String> keys = noLoop && isOwn ? List.of() : List.of("[k]");
        assertInvalidated(route, isFlush ? List.of("(nil)") : keys);

        transcript.play(OTHER, "SET k 2; " + ROUND);
        assertInvalidated(route, List.of());
        transcript.play(READER, "GET k");
        transcript.play(OTHER, "SET k 3");
        assertInvalidated(route, List.of("[k]"));
    }

    @Provide
    Arbitrary<Change> changes() {
        return Arbitraries.of(Stream.of(
                after("DEL k", "SET k 1", "RPUSH k x", "FLUSHDB", IN_SCRIPT + "SET k 1", FROM_MASTER + "SET k 1"),
                after("SET k 1", "SET k 1", "MSET j 1 k 1 k 2", "SETBIT k 0 1", "DEL j k", "GETEX k EX 9", "RENAME k j",
                        "MOVE k 1", "SUNIONSTORE k j", "SELECT 1; SET k 1", "SELECT 1; FLUSHDB", "FLUSHALL ASYNC",
                        IN_SCRIPT + "FLUSHALL", FROM_MASTER + "FLUSHALL", EVICTION),
                after("DEL k", EXEC_BEGINS + "; SET j 1; SET k 1; DEL k; " + EXEC_ENDS),
                after("SET j 1", "RENAME j k", "COPY j k"),
                after("SET k 1 PX 9", "GETEX k PERSIST", SECOND + "; DEL k", SECOND + "; " + EXPIRY),
                after("RPUSH k x", "LSET k 0 y", "LPOP k"), after("SADD k x", "SADD k y"), after("HSET k f x", "HSET k f y"),
                after("ZADD k 1 x", "ZINCRBY k 1 x"), after("XADD k 1 f x", "XADD k 2 f x", "XDEL k 1"))
                .flatMap(List::stream).toList());
    }

    private static List<Change> after(String setup, String... changes) {
        return Stream.of(changes).map(lines -> new Change(setup, lines)).toList();
    }

    /// PFCOUNT stores its result, and GET deletes an expired key. The key is tracked again after either.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void aReadCanChangeTheKey(@ForAll boolean isExpired, @ForAll boolean noLoop) {
        transcript.play(OTHER, isExpired ? "SET k 1 PX 9" : "PFADD k x");
        transcript.play(READER, "CLIENT TRACKING ON" + (noLoop ? " NOLOOP" : "") + "; EXISTS k; " + SECOND);
        transcript.play(READER, isExpired ? "GET k" : "PFCOUNT k");
        assertInvalidated(Route.OWN_CONNECTION, noLoop ? List.of() : List.of("[k]"));
        transcript.play(OTHER, "SET k 2");
        assertInvalidated(Route.OWN_CONNECTION, List.of("[k]"));
    }

    /// In each line, `k` is the key of a read-only command, and `x` is not.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void everyKeyOfAReadIsTracked(@ForAll("reads") String read, @ForAll("modes") String mode, @ForAll boolean exists) {
        transcript.play(OTHER, exists ? "SET k 1" : "DEL k");
        transcript.play(READER, "CLIENT TRACKING " + mode + "; " + read);
        transcript.play(OTHER, "MSET x 2 K 2 kk 2 k 2");
        assertInvalidated(Route.OWN_CONNECTION, List.of("[k]"));
    }

    @Provide
    Arbitrary<String> reads() {
        return Arbitraries.of("GET k", "MGET i k j", "MGET i i j k k", "HGET k x", "TYPE k", "OBJECT ENCODING k",
                "SINTERCARD 2 j k", "XREAD STREAMS j k 0 0", "SORT_RO k", IN_SCRIPT + "GET k",
                "GET k; GETSET x 1; SPUBLISH x 1; KEYS x", EXEC_BEGINS + "; GET k; " + EXEC_ENDS);
    }

    @Provide
    Arbitrary<String> modes() {
        return Arbitraries.of("ON", "ON; SELECT 1", "ON OPTIN; CLIENT CACHING YES; CLIENT GETREDIR",
                "ON OPTOUT; CLIENT CACHING NO; GET x", "ON OPTOUT; CLIENT CACHING NO; PUBLISH x 1",
                "ON OPTOUT; CLIENT CACHING NO; RESET; HELLO 3; GET x; CLIENT TRACKING ON OPTOUT",
                "ON BCAST; CLIENT TRACKING OFF; CLIENT TRACKING ON");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void otherEventsLeaveTheKeyTracked(@ForAll("otherEvents") Step event, @ForAll boolean isFlush) {
        transcript.play(OTHER, "XADD k 1 f x; CLIENT TRACKING ON; XLEN k");
        transcript.play(READER, "CLIENT TRACKING ON; XLEN k");
        transcript.play(event.client(), event.line() + "; " + ROUND);
        transcript.assertReceived(READER, List.of());
        transcript.play(OTHER, isFlush ? "FLUSHALL" : "SET k 1");
        transcript.assertReceived(READER, List.of(isFlush ? "invalidate (nil)" : "invalidate [k]"));
        transcript.play(OTHER, "SET k 2; " + ROUND);
        transcript.assertReceived(READER, List.of());
    }

    @Provide
    Arbitrary<Step> otherEvents() {
        Stream<Step> own = Stream.of("XLEN k", "SELECT 1", "CLIENT TRACKING ON NOLOOP", "CLIENT TRACKING ON OPTIN",
                "CLIENT TRACKING ON BCAST", "SUBSCRIBE a", "SUBSCRIBE a; UNSUBSCRIBE").map(line -> new Step(READER, line));
        Stream<Step> foreign = Stream.of("SETNX k 1", "INCR k", "XDEL k 2", "XGROUP CREATE k g 0", "COPY k j", "SWAPDB 0 1",
                Step.LEAVE, "RESET", "HELLO 2", "CLIENT TRACKING ON NOLOOP", "CLIENT TRACKING OFF; CLIENT TRACKING ON BCAST")
                .map(line -> new Step(OTHER, line));
        return Arbitraries.of(Stream.concat(own, foreign).toList());
    }

    /// Client 1 or 2 stops tracking, so that the remaining reader comes first or last in the table.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void trackingEndsOnlyForTheClientThatEndsIt(@ForAll @IntRange(min = 1, max = 2) int client,
            @ForAll("endings") String ending, @ForAll boolean isFlush) {
        List.of(READER, OTHER).forEach(reader -> transcript.play(reader, "CLIENT TRACKING ON; GET k"));
        transcript.play(client, ending);
        transcript.play(TARGET, isFlush ? "FLUSHALL" : "SET k 1");
        transcript.assertReceived(client, List.of());
        List<String> expected = List.of(isFlush ? "invalidate (nil)" : "invalidate [k]");
        transcript.assertReceived(client == READER ? OTHER : READER, expected);
    }

    @Provide
    Arbitrary<String> endings() {
        return Arbitraries.of("CLIENT TRACKING OFF", "RESET; HELLO 3", Step.LEAVE);
    }

    /// RESP2 has no push messages, so only a subscriber receives invalidations, and only those of another client.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-6")
    void aResp2ConnectionReceivesOnlyRedirectsWhileSubscribed(@ForAll boolean isRedirected, @ForAll boolean isSubscribed) {
        int recipient = isRedirected ? TARGET : READER;
        String redirect = isRedirected ? " REDIRECT " + server.session(TARGET).id() : "";
        transcript.play(READER, "CLIENT TRACKING ON" + redirect + "; GET k");
        transcript.play(recipient, isSubscribed ? "HELLO 2; SUBSCRIBE __redis__:invalidate" : "HELLO 2");
        transcript.play(OTHER, "SET k 1");
        assertInvalidated(Route.REDIRECT_TO_RESP2_SUBSCRIBER, isRedirected && isSubscribed ? List.of("[k]") : List.of());
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aClosedTargetIsReported(@ForAll boolean isResp3, @ForAll boolean isBroadcast) {
        long target = server.session(TARGET).id();
        transcript.play(READER, isResp3 ? "HELLO 3" : "HELLO 2");
        transcript.play(READER, "CLIENT TRACKING ON REDIRECT " + target + (isBroadcast ? " BCAST" : "") + "; GET k");
        transcript.play(TARGET, Step.LEAVE);
        assertThat(server.messages().tracking().letters(server.session(READER))).isEqualTo(isBroadcast ? "tB" : "t");

        transcript.play(OTHER, "SET k 1; " + ROUND);
        transcript.assertReceived(READER, isResp3 ? List.of("tracking-redir-broken " + target) : List.of());
        assertThat(Transcript.text(transcript.play(READER, "CLIENT TRACKINGINFO"))).contains("broken_redirect");
        assertThat(server.messages().tracking().letters(server.session(READER))).isEqualTo(isBroadcast ? "tRB" : "tR");
    }

    private void assertInvalidated(Route route, List<String> keys) {
        String kind = route == Route.REDIRECT_TO_RESP2_SUBSCRIBER ? "message __redis__:invalidate " : "invalidate ";
        int recipient = route == Route.OWN_CONNECTION ? READER : TARGET;
        for (int client : List.of(READER, OTHER, TARGET)) {
            transcript.assertReceived(client, client == recipient ? keys.stream().map(kind::concat).toList() : List.of());
        }
    }
}
