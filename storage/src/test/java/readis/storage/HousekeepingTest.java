package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.seed.Seed;

/// Periodic maintenance of idle databases and values.
class HousekeepingTest {

    private static final int MANY = 20_000;

    private Storage storage;
    private final Conversation client = new Conversation((keyspace, clock) -> {
        storage = new Storage(keyspace, clock, Seed.random(), () -> Rooms.LONGEST_STRING, () -> { });
        storage.directives().stream().filter(directive -> directive.name().equals("databases")).findFirst().orElseThrow()
                .set("100000");
        return storage.commands();
    });

    @Test
    void onlyDatabasesThatAreUsedAreLookedAfter() {
        ContentsInUse inUse = client.keyspace().contentsInUse();
        long weight = client.keyspace().weight();
        assertThat(inUse.size()).isZero();
        client.ask("SET a x");
        client.ask("SELECT 99999");
        client.ask("SET a x");
        assertThat(inUse.size()).isEqualTo(2);
        assertThat(client.keyspace().weight()).isGreaterThan(weight);
        storage.tick();
        assertThat(inUse.size()).isZero();
        client.ask("FLUSHALL");
        assertThat(client.keyspace().weight()).isEqualTo(weight);
    }

    @Test
    void aDatabaseThatLostItsKeysBecomesSmall() {
        for (int i = 0; i < MANY; i++) {
            client.ask("SET " + i + " x");
        }
        for (int i = 1; i < MANY; i++) {
            client.ask("DEL " + i);
        }
        tickUntilAllIsAtRest();
        assertThat(client.keyspace().databases().getFirst().keyFigures())
                .extracting(TableFigures::buckets).containsExactly(4);
        assertThat(client.ask("SCAN 0")).hasToString(client.ask("SCAN 0 COUNT 1000000").toString());
    }

    @Test
    void aValueThatLostItsElementsBecomesSmall() {
        for (int i = 0; i < MANY; i++) {
            client.ask("SADD set m" + i);
            client.ask("HSET hash f" + i + " x");
            client.ask("ZADD zset 1 m" + i);
        }
        for (int i = 1; i < MANY; i++) {
            client.ask("SREM set m" + i);
            client.ask("HDEL hash f" + i);
            client.ask("ZREM zset m" + i);
        }
        tickUntilAllIsAtRest();
        client.keyspace().databases().getFirst().forEach((key, value) ->
                assertThat(value.table().orElseThrow().buckets()).as("%s", key).isEqualTo(4));
    }

    @Test
    void aValueThatIsGoneIsForgotten() {
        for (int i = 0; i < MANY; i++) {
            client.ask(Request.of("SADD", "set", "m" + i));
        }
        Value set = client.keyspace().databases().getFirst().peek(Bytes.of("set")).orElseThrow();
        for (int i = 0; !set.table().orElseThrow().isRehashing(); i++) {
            client.ask("SADD set n" + i);
        }
        client.ask("DEL set");
        storage.tick();
        assertThat(client.keyspace().contentsInUse().size()).isZero();
    }

    private void tickUntilAllIsAtRest() {
        for (int ticks = 0; client.keyspace().contentsInUse().size() > 0; ticks++) {
            assertThat(ticks).isLessThan(100);
            storage.tick();
        }
    }
}
