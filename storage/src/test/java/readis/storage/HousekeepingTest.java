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
    private final Conversation talk = new Conversation((keyspace, clock) -> {
        storage = new Storage(keyspace, clock, Seed.random(), () -> Rooms.LONGEST_STRING, () -> { });
        storage.directives().stream().filter(directive -> directive.name().equals("databases")).findFirst().orElseThrow()
                .set("100000");
        return storage.commands();
    });

    @Test
    void onlyDatabasesThatAreUsedAreLookedAfter() {
        ContentsInUse inUse = talk.keyspace().contentsInUse();
        long weight = talk.keyspace().weight();
        assertThat(inUse.size()).isZero();
        talk.ask("SET a x");
        talk.ask("SELECT 99999");
        talk.ask("SET a x");
        assertThat(inUse.size()).isEqualTo(2);
        assertThat(talk.keyspace().weight()).isGreaterThan(weight);
        storage.tick();
        assertThat(inUse.size()).isZero();
        talk.ask("FLUSHALL");
        assertThat(talk.keyspace().weight()).isEqualTo(weight);
    }

    @Test
    void aDatabaseThatLostItsKeysBecomesSmall() {
        for (int i = 0; i < MANY; i++) {
            talk.ask("SET " + i + " x");
        }
        for (int i = 1; i < MANY; i++) {
            talk.ask("DEL " + i);
        }
        tickUntilAllIsAtRest();
        assertThat(talk.keyspace().databases().getFirst().keyFigures()).extracting(TableFigures::buckets).containsExactly(4);
        assertThat(talk.ask("SCAN 0")).hasToString(talk.ask("SCAN 0 COUNT 1000000").toString());
    }

    @Test
    void aValueThatLostItsElementsBecomesSmall() {
        for (int i = 0; i < MANY; i++) {
            talk.ask("SADD set m" + i);
            talk.ask("HSET hash f" + i + " x");
            talk.ask("ZADD zset 1 m" + i);
        }
        for (int i = 1; i < MANY; i++) {
            talk.ask("SREM set m" + i);
            talk.ask("HDEL hash f" + i);
            talk.ask("ZREM zset m" + i);
        }
        tickUntilAllIsAtRest();
        talk.keyspace().databases().getFirst().forEach((key, value) ->
                assertThat(value.table().orElseThrow().buckets()).as("%s", key).isEqualTo(4));
    }

    @Test
    void aValueThatIsGoneIsForgotten() {
        for (int i = 0; i < MANY; i++) {
            talk.ask(Request.of("SADD", "set", "m" + i));
        }
        Value set = talk.keyspace().databases().getFirst().peek(Bytes.of("set")).orElseThrow();
        for (int i = 0; !set.table().orElseThrow().isRehashing(); i++) {
            talk.ask("SADD set n" + i);
        }
        talk.ask("DEL set");
        storage.tick();
        assertThat(talk.keyspace().contentsInUse().size()).isZero();
    }

    private void tickUntilAllIsAtRest() {
        for (int ticks = 0; talk.keyspace().contentsInUse().size() > 0; ticks++) {
            assertThat(ticks).isLessThan(100);
            storage.tick();
        }
    }
}
