package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.server.SteppedServer;

/// Three consumers block on one list. The model is a queue of the waiting ones with their deadlines.
class BlockingMachineProperties {

    private static final String TIMED_OUT = ReplyText.of(Reply.NULL_ARRAY);
    private static final String UNBLOCKED = "UNBLOCKED client unblocked via CLIENT UNBLOCK";
    private static final String DEMOTED =
            "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)";

    enum Action { BLOCK_FOR_2_MS, BLOCK_FOREVER, PUSH, TICK, UNBLOCK, UNBLOCK_WITH_ERROR, DISCONNECT, BECOME_A_REPLICA }

    record Step(Action action, int consumer) {
    }

    @Property(tries = 200)
    @Law("SRV-34")
    void aBlockedClientGetsExactlyOneReply(@ForAll("steps") List<Step> steps) {
        Run run = new Run();
        for (Step step : steps) {
            run.apply(step.action(), run.consumers.get(step.consumer()));
            run.compare();
        }
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.oneOf(Arbitraries.of(Action.class),
                Arbitraries.of(Action.BLOCK_FOR_2_MS, Action.BLOCK_FOREVER, Action.TICK, Action.PUSH)),
                Arbitraries.integers().between(0, 2)).as(Step::new).list().ofMinSize(5).ofMaxSize(25);
    }

    private static final class Run {
        private final SteppedServer server = SteppedServer.started();
        private final TestClient producer = server.connect();
        private final List<TestClient> consumers = new ArrayList<>(Stream.generate(server::connect).limit(3).toList());
        private final Map<TestClient, Long> deadlines = new LinkedHashMap<>();
        private final Map<TestClient, String> expected = new HashMap<>();
        private int elements;
        private long now;

        void apply(Action action, TestClient consumer) {
            switch (action) {
                case BLOCK_FOR_2_MS -> block(consumer, "0.002", now + 2);
                case BLOCK_FOREVER -> block(consumer, "0", Long.MAX_VALUE);
                case PUSH -> {
                    producer.send("RPUSH jobs x");
                    deadlines.keySet().stream().findFirst()
                            .ifPresentOrElse(first -> end(first, "[jobs x]"), () -> elements++);
                }
                case TICK -> {
                    server.advance(1);
                    now++;
                    consumers.stream().filter(one -> deadlines.getOrDefault(one, Long.MAX_VALUE) <= now)
                            .forEach(one -> end(one, TIMED_OUT));
                }
                case UNBLOCK -> unblock(consumer, "", TIMED_OUT);
                case UNBLOCK_WITH_ERROR -> unblock(consumer, " error", UNBLOCKED);
                case DISCONNECT -> {
                    consumer.close();
                    deadlines.remove(consumer);
                    consumers.set(consumers.indexOf(consumer), server.connect());
                }
                case BECOME_A_REPLICA -> {
                    Stream.of("REPLICAOF 192.0.2.1 6379", "REPLICAOF NO ONE").forEach(producer::send);
                    List.copyOf(deadlines.keySet()).forEach(one -> end(one, DEMOTED));
                }
            }
        }

        private void block(TestClient consumer, String timeout, long deadline) {
            if (!deadlines.containsKey(consumer)) {
                assertThat(consumer.ask("BLPOP jobs " + timeout)).isEqualTo(elements > 0 ? "[jobs x]" : "None[]");
                if (elements > 0) {
                    elements--;
                } else {
                    deadlines.put(consumer, deadline);
                }
            }
        }

        private void unblock(TestClient consumer, String option, String reply) {
            boolean waits = deadlines.containsKey(consumer);
            assertThat(producer.send("CLIENT UNBLOCK " + consumer.id() + option)).as("the reply to CLIENT UNBLOCK")
                    .isEqualTo(Reply.flag(waits));
            if (waits) {
                end(consumer, reply);
            }
        }

        private void end(TestClient consumer, String reply) {
            deadlines.remove(consumer);
            expected.put(consumer, reply);
        }

        void compare() {
            for (TestClient consumer : consumers) {
                assertThat(consumer.takeReceived().stream().map(ReplyText::of).toList())
                        .isEqualTo(Stream.ofNullable(expected.get(consumer)).toList());
                assertThat(consumer.session().isClosing()).as("whether the connection closes")
                        .isEqualTo(DEMOTED.equals(expected.get(consumer)));
            }
            consumers.replaceAll(consumer -> consumer.session().isClosing() ? server.connect() : consumer);
            expected.clear();
            assertThat(producer.ask("LLEN jobs")).as("the reply to LLEN jobs").isEqualTo("" + elements);
            assertThat(server.keyspace.blockedClients().count()).as("the number of blocked clients")
                    .isEqualTo(deadlines.size());
            assertThat(server.untilNextTimeout(100)).as("the milliseconds until the next timeout, at most 100")
                    .isEqualTo(deadlines.values().stream().map(deadline -> deadline - now).reduce(100L, Math::min));
        }
    }

    @Example
    void aWaitForSomethingElseIsAnsweredOnlyWhileItLasts() {
        SteppedServer server = new SteppedServer();
        TestClient client = server.connect();
        client.send("BLPOP jobs 0");
        server.unblock(client.session(), Reply.integer(1));
        server.unblock(client.session(), Reply.integer(2));
        assertThat(client.takeReceived()).containsExactly(Reply.integer(1));
    }

    @Example
    void aSkippedReplyIsSkippedWhenTheWaitEnds() {
        SteppedServer server = new SteppedServer();
        TestClient client = server.connect();
        client.send("CLIENT REPLY SKIP");
        client.send("BLPOP jobs 0");
        server.connect().send("RPUSH jobs x");
        assertThat(client.takeReceived()).isEmpty();
        assertThat(client.ask("LLEN jobs")).as("the reply to LLEN jobs").isEqualTo("0");
    }
}
