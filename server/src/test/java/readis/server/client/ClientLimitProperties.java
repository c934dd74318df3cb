package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.seed.Seed;
import readis.server.SteppedServer;

/// When the server disconnects a client: `timeout`, `maxmemory-clients` and the output buffer limits.
class ClientLimitProperties {

    private static final long UNIT = 64 * 1024;

    enum State { NORMAL, IN_MULTI, MONITORING, SUBSCRIBED, BLOCKED, PAUSED, REPLICA, MASTER }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-35")
    void onlyAnIdleNormalClientTimesOut(@ForAll State state, @ForAll @IntRange(min = 999, max = 1001) int idle,
            @ForAll boolean hasTimeout) {
        SteppedServer server = new SteppedServer();
        TestClient client = server.connect();
        server.advance(5000);
        client.send("CLIENT PAUSE " + (state == State.PAUSED ? 5000 : 0));
        switch (state) {
            case NORMAL, PAUSED -> client.send("GET k");
            case IN_MULTI -> client.send("MULTI");
            case MONITORING -> client.send("MONITOR");
            case SUBSCRIBED -> client.send("SUBSCRIBE news");
            case BLOCKED -> client.send("BLPOP jobs 0");
            case REPLICA, MASTER -> client.client().state().servesAs(ClientType.valueOf(state.name()));
        }
        server.advance(idle);

        server.set("timeout", hasTimeout ? "1" : "0");
        server.tick();

        boolean canTimeOut = state == State.NORMAL || state == State.IN_MULTI || state == State.MONITORING;
        assertThat(client.isClosed()).as("whether the client is closed after %s idle ms", idle)
                .isEqualTo(hasTimeout && idle > 1000 && canTimeOut);
    }

    enum Protection { NONE, NO_EVICT, REPLICA }

    record Buffer(int units, Protection protection) {
    }

    @Property(tries = 200)
    @Law("SRV-36")
    void theLargestClientsAreEvictedUntilTheRestFit(@ForAll("buffers") List<Buffer> buffers,
            @ForAll @IntRange(min = 2, max = 12) int limit) {
        SteppedServer server = new SteppedServer();
        server.set("maxmemory-clients", "" + limit * UNIT);
        List<TestClient> clients = buffers.stream().map(buffer -> connect(server, buffer)).toList();

        server.services.eviction().evictIfNeeded();

        List<Buffer> kept = new ArrayList<>(buffers);
        buffers.stream().filter(buffer -> buffer.protection() == Protection.NONE)
                .sorted(Comparator.comparing(Buffer::units).reversed()).forEach(largest -> {
                    if (units(kept, false) >= limit) {
                        kept.remove(largest);
                    }
                });
        assertThat(clients.stream().filter(client -> !client.isClosed()).map(client -> buffers.get(clients.indexOf(client))))
                .containsExactlyInAnyOrderElementsOf(kept);
        assertThat(server.clients.bufferBytes()).isEqualTo(units(kept, false) * UNIT);
        assertThat(server.clients.replicaBufferBytes()).isEqualTo(units(kept, true) * UNIT);
        assertThat(server.clients.countServed())
                .isEqualTo(kept.stream().filter(buffer -> buffer.protection() != Protection.REPLICA).count());
        assertThat(server.info("evicted_clients")).isEqualTo("" + (buffers.size() - kept.size()));

        clients.forEach(TestClient::close);
        server.services.eviction().resetFigures();
        assertThat(List.of(server.clients.bufferBytes(), server.clients.replicaBufferBytes())).containsOnly(0L);
        assertThat(server.info("evicted_clients")).isEqualTo("0");
    }

    /// Redis exempts this link.
    @Example
    void aReplicasLinkToItsMasterCanBeEvicted() {
        SteppedServer server = new SteppedServer();
        server.set("maxmemory-clients", "" + 2 * UNIT);
        TestClient link = server.connect();
        link.client().state().servesAs(ClientType.MASTER);
        connect(server, new Buffer(3, Protection.NO_EVICT));

        server.services.eviction().evictIfNeeded();

        assertThat(link.isClosed()).isTrue();
    }

    private static long units(List<Buffer> buffers, boolean ofReplicas) {
        return buffers.stream().filter(buffer -> (buffer.protection() == Protection.REPLICA) == ofReplicas)
                .mapToLong(Buffer::units).sum();
    }

    private static TestClient connect(SteppedServer server, Buffer buffer) {
        TestClient client = server.connect();
        server.clients.weigh(client.client(), output(UNIT));
        client.send("CLIENT NO-EVICT " + (buffer.protection() == Protection.NO_EVICT ? "on" : "off"));
        client.client().state().servesAs(buffer.protection() == Protection.REPLICA ? ClientType.REPLICA : ClientType.NORMAL);
        server.clients.weigh(client.client(), output(buffer.units() * UNIT));
        return client;
    }

    private static ClientBuffers output(long bytes) {
        return new ClientBuffers(0, 0, 0, 0, 0, bytes, bytes, bytes);
    }

    @Provide
    Arbitrary<List<Buffer>> buffers() {
        return Combinators.combine(Arbitraries.integers().between(0, 5),
                Arbitraries.oneOf(Arbitraries.just(Protection.NONE), Arbitraries.of(Protection.class)))
                .as(Buffer::new).list().ofMaxSize(6);
    }

    @Example
    void maxmemoryClientsIsASizeOrAPercentageOfMaxmemory() {
        SteppedServer server = new SteppedServer();
        long quarterOfTheHeap = (1L << 30) / 4;
        Map.of("0 0", quarterOfTheHeap, "10% 0", quarterOfTheHeap, "0% 10000000", quarterOfTheHeap,
                "10% 10000000", 1_000_000L, "100% 10000000", 10_000_000L, "1% 10000000", 2 * UNIT, "1 0", 2 * UNIT,
                "1mb 10000000", 1L << 20).forEach((limitAndMaxmemory, allowed) -> {
                    server.set("maxmemory-clients", limitAndMaxmemory.split(" ", -1)[0]);
                    server.set("maxmemory", limitAndMaxmemory.split(" ", -1)[1]);
                    assertThat(server.services.eviction().allowed()).as(limitAndMaxmemory).isEqualTo(allowed);
                });
        for (String value : List.of("0", "7%", "1024")) {
            server.set("maxmemory-clients", value);
            assertThat(server.services.eviction().directives().getFirst().text()).isEqualTo(value);
        }
        assertThatThrownBy(() -> server.set("maxmemory-clients", "101%"))
                .hasMessage("percentage argument must be less or equal to 100");
        List.of("-1%", "x%", "x").forEach(value -> assertThatThrownBy(() -> server.set("maxmemory-clients", value))
                .hasMessage("argument must be a memory or percent value"));
    }

    @Example
    @Law("SRV-9")
    void onlyAClientOverItsOutputLimitIsClosed() {
        SteppedServer server = new SteppedServer();
        List<TestClient> clients = List.of(server.connect(), server.connect(), server.connect());
        clients.get(1).isOverLimit = true;
        server.tick();
        assertThat(clients).map(TestClient::isClosed).containsExactly(false, true, false);
    }

    /// The recent peaks of INFO, against a list of all samples.
    @Property(tries = 100)
    void aPeakIsTheMaximumOfTheLastEightSeconds(@ForAll @Size(max = 20) List<@IntRange(max = 3) Integer> pauses) {
        SteppedServer server = new SteppedServer();
        Client client = server.connect().client();
        Map<Long, Long> largestBySecond = new HashMap<>();
        RandomGenerator random = Seed.random();
        long second = TestClock.START / 1000;
        for (int pause : pauses) {
            second += (long) pause * pause;
            long size = random.nextLong(100);
            server.clients.turn(second * 1000 + 999);
            server.clients.weigh(client, new ClientBuffers(size, size, size, 1, 1, 1, size, 1));
            largestBySecond.merge(second, size, Math::max);

            long peak = LongStream.rangeClosed(second - 7, second).map(one -> largestBySecond.getOrDefault(one, 0L)).max()
                    .orElseThrow();
            assertThat(List.of(server.clients.inputPeak(), server.clients.outputPeak())).containsExactly(3 * peak, peak);
        }
    }
}
