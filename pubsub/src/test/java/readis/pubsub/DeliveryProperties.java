package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.pubsub.Transcript.CLUSTER;
import static readis.pubsub.Transcript.EXEC_BEGINS;
import static readis.pubsub.Transcript.EXEC_ENDS;
import static readis.pubsub.Transcript.FROM_MASTER;
import static readis.pubsub.Transcript.IN_SCRIPT;
import static readis.pubsub.Transcript.ROUND;
import static readis.pubsub.Transcript.SLOT_LOST;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Delivery in the cases that the random conversations of [PubSubMachineProperties] do not reach.
class DeliveryProperties {

    private static final int PUBLISHER = 0;
    private static final String SUBSCRIBE_ALL = "SUBSCRIBE b a; PSUBSCRIBE b* a*; SSUBSCRIBE b a";
    private static final List<String> CHANNELS = List.of("", "a", "A", "b", "ab", "aab", "ba", "a*", "*", "a\\*", "[ab]");
    /// The channels that each pattern matches.
    private static final Map<String, List<String>> MATCHES = Map.of("*", CHANNELS, "a", List.of("a"), "A*", List.of("A"),
            "a*", List.of("a", "ab", "aab", "a*", "a\\*"), "*ab", List.of("ab", "aab"), "a?", List.of("ab", "a*"),
            "[ab]", List.of("a", "b"), "[^a-b]", List.of("A", "*"), "a\\*", List.of("a*"), "\\a", List.of("a"));

    /// Client 1 takes part in every pair of events, and client 2 in none. Both begin with every kind of subscription.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-1")
    void aSubscriptionLastsUntilItIsEnded(@ForAll("events") String first, @ForAll("events") String second,
            @ForAll("origins") String origin) {
        Transcript transcript = new Transcript(new Studio());
        transcript.play(1, "HELLO 3; " + SUBSCRIBE_ALL);
        transcript.play(2, SUBSCRIBE_ALL);
        List<String> all = List.of("message a x", "pmessage a* a x", "smessage a x");
        List<String> toFirst = all;
        List<String> toSecond = all;
        for (String event : List.of(ROUND, first, second)) {
            transcript.play(1, event);
            List.of(1, 2).forEach(transcript::received);
            toFirst = event.equals(SUBSCRIBE_ALL) ? all : remaining(toFirst, event);
            toSecond = event.equals(SLOT_LOST) ? remaining(toSecond, event) : toSecond;

            long copies = ((Reply.Int) transcript.play(PUBLISHER, origin + "PUBLISH a x")).value()
                    + ((Reply.Int) transcript.play(PUBLISHER, origin + "SPUBLISH a x")).value();
            transcript.assertReceived(1, toFirst);
            transcript.assertReceived(2, toSecond);
            transcript.assertReceived(PUBLISHER, List.of());
            assertThat(copies).as("the copies that PUBLISH and SPUBLISH count in %s", transcript)
                    .isEqualTo(toFirst.size() + toSecond.size());
        }
    }

    private static List<String> remaining(List<String> messages, String event) {
        return messages.stream().filter(message -> switch (event) {
            case Step.LEAVE, "RESET" -> false;
            case "UNSUBSCRIBE", "UNSUBSCRIBE c b a" -> !message.startsWith("message");
            case "PUNSUBSCRIBE", "PUNSUBSCRIBE c b* a*" -> !message.startsWith("pmessage");
            case "SUNSUBSCRIBE", "SUNSUBSCRIBE c b a", SLOT_LOST -> !message.startsWith("smessage");
            default -> true;
        }).toList();
    }

    @Provide
    Arbitrary<String> events() {
        return Arbitraries.of(ROUND, SUBSCRIBE_ALL, Step.LEAVE, "RESET", "UNSUBSCRIBE", "UNSUBSCRIBE c b a", "PUNSUBSCRIBE",
                "PUNSUBSCRIBE c b* a*", "SUNSUBSCRIBE", "SUNSUBSCRIBE c b a", "UNSUBSCRIBE A a*; PUNSUBSCRIBE a *",
                SLOT_LOST, CLUSTER, "SELECT 1", "HELLO 2", "CLIENT TRACKING ON NOLOOP", "CLIENT TRACKING OFF");
    }

    @Provide
    Arbitrary<String> origins() {
        return Arbitraries.of("", IN_SCRIPT, FROM_MASTER);
    }

    /// Each kind of glob element. Only PSUBSCRIBE treats it as special.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-1")
    void aPatternMatchesWhatItDescribesAndAChannelOnlyItself(@ForAll("patterns") String name,
            @ForAll("channels") String channel) {
        Transcript transcript = new Transcript(new Studio());
        transcript.play(1, "PSUBSCRIBE " + name);
        transcript.play(2, "SUBSCRIBE " + name + "; SSUBSCRIBE " + name);
        String words = channel + " x";
        transcript.play(PUBLISHER, "PUBLISH " + words + "; SPUBLISH " + words);
        boolean matches = MATCHES.get(name).contains(channel);
        transcript.assertReceived(1, matches ? List.of("pmessage " + name + " " + words) : List.of());
        transcript.assertReceived(2, name.equals(channel) ? List.of("message " + words, "smessage " + words) : List.of());
    }

    @Provide
    Arbitrary<String> patterns() {
        return Arbitraries.of(new TreeSet<>(MATCHES.keySet()));
    }

    @Provide
    Arbitrary<String> channels() {
        return Arbitraries.of(CHANNELS);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-1")
    void everySubscriberGetsEveryByte(@ForAll("audiences") int subscribers, @ForAll("lengths") int length) {
        Studio server = new Studio();
        Transcript transcript = new Transcript(server);
        IntStream.rangeClosed(1, subscribers).forEach(client -> transcript.play(client, SUBSCRIBE_ALL));
        Bytes message = Bytes.ofLatin1("ÿ".repeat(length));
        long copies = server.messages().publish(Bytes.of("a"), message)
                + server.messages().publishToShard(Bytes.of("a"), message);
        assertThat(copies).as("the copies that PUBLISH and SPUBLISH count, after each client's %s", SUBSCRIBE_ALL)
                .isEqualTo(3L * subscribers);
        for (int client = 1; client <= subscribers; client++) {
            assertThat(payloads(server, client).filter(Reply.bulk(message)::equals).count())
                    .as("intact copies for client %s, after %s", client, SUBSCRIBE_ALL).isEqualTo(3);
        }
    }

    /// Every pair of ways to publish, in one round. The first message is long or short, and has many or few subscribers.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-2")
    void noMessageOvertakesAnother(@ForAll("publications") Step first, @ForAll("publications") Step second,
            @ForAll boolean isLargeFanOut, @ForAll("contexts") String context) {
        boolean isInTransaction = context.equals(EXEC_BEGINS);
        Assume.that(!isInTransaction || first.client() == second.client());
        Studio server = new KeyStudio();
        Transcript transcript = new Transcript(server);
        server.messages().notifications().classes().set("E$");
        transcript.play(1, "HELLO 3; PSUBSCRIBE *; " + SUBSCRIBE_ALL);
        IntStream.rangeClosed(2, isLargeFanOut ? 130 : 2).forEach(client -> server.ask(client, "SUBSCRIBE a"));
        server.ask(2, "PSUBSCRIBE *");
        transcript.play(first.client(), context);

        int firstLength = isLargeFanOut ? 70_000 : 1;
        transcript.play(first.client(), first.line() + " " + "1".repeat(firstLength));
        transcript.play(second.client(), second.line() + " 2");
        transcript.play(first.client(), first.line() + " 3; " + (isInTransaction ? EXEC_ENDS + "; " : "") + ROUND);

        for (int client : List.of(1, 2)) {
            List<Character> numbers = payloads(server, client)
                    .map(text -> (char) ((Reply.Bulk) text).value().at(0)).toList();
            assertThat(numbers)
                    .as("the messages 1 (first, of length %s), 2 (second) and 3 (first again) at client %s, "
                            + "one copy per subscription", firstLength, client)
                    .isEqualTo(numbers.stream().sorted().toList());
        }
    }

    @Provide
    Arbitrary<String> contexts() {
        return Arbitraries.of(ROUND, CLUSTER, EXEC_BEGINS);
    }

    /// The client replaces a subscription between two messages, so the number of subscriptions stays the same.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PUB-1")
    void aTransactionPublishesToTheSubscribersOfThatMoment(@ForAll boolean isPattern) {
        Transcript transcript = new Transcript(new Studio());
        String subscribe = isPattern ? "PSUBSCRIBE" : "SUBSCRIBE";
        String unsubscribe = isPattern ? "PUNSUBSCRIBE" : "UNSUBSCRIBE";

        transcript.play(1, String.join("; ", "HELLO 3", subscribe + " a", EXEC_BEGINS, "PUBLISH a 1; PUBLISH b 2",
                unsubscribe + " a", subscribe + " b", "PUBLISH b 3; PUBLISH a 4", EXEC_ENDS));

        transcript.assertReceived(1,
                isPattern ? List.of("pmessage a a 1", "pmessage b b 3") : List.of("message a 1", "message b 3"));
    }

    private static Stream<Reply> payloads(Studio server, int client) {
        return server.heard(client).stream().map(push -> ((Reply.Push) push).items().getLast());
    }

    /// Client 1 is also a subscriber. INCR publishes a keyspace notification, whose message is the key.
    @Provide
    Arbitrary<Step> publications() {
        return Arbitraries.of(new Step(PUBLISHER, "PUBLISH a"), new Step(PUBLISHER, "PUBLISH c"), new Step(1, "PUBLISH b"),
                new Step(PUBLISHER, "SPUBLISH a"), new Step(PUBLISHER, IN_SCRIPT + "PUBLISH a"),
                new Step(PUBLISHER, FROM_MASTER + "PUBLISH a"), new Step(PUBLISHER, "INCR"));
    }

    @Provide
    Arbitrary<Integer> audiences() {
        return Arbitraries.of(1, 1100);
    }

    @Provide
    Arbitrary<Integer> lengths() {
        return Arbitraries.of(0, 1, 70_000);
    }
}
