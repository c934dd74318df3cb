package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.server.config.ConfigurationLine;
import readis.storage.Database;
import readis.storage.HandClock;
import readis.storage.strings.StringValue;

/// Whom a house removes without being asked to: the dead that nobody touches, and keys for which there is no room.
class HousekeepingTest {

    private final HandClock clock = new HandClock();
    private final Server house = new Server(clock, Seed.random());
    private final Session session = house.newSession();

    @Test
    void usage() {
        ask("SET dead x PX 1");
        clock.advance(Duration.ofMillis(2));
        assertThat(ask("DBSIZE")).isEqualTo(Reply.integer(1));
        house.tick();
        assertThat(ask("DBSIZE")).isEqualTo(Reply.integer(0));
    }

    @Test
    void aTickDuringAJumpOfTheClockDoesNotReorderExpiry() {
        List<String> keys = IntStream.range(0, 10).mapToObj(number -> "k" + number).toList();
        keys.forEach(key -> ask("SET " + key + " x PX " + (keys.indexOf(key) + 1)));
        List<String> expired = new ArrayList<>();
        house.keyspace().listen(event -> expired.add(event.key().toString()));
        house.clockJump().expect();
        clock.advance(Duration.ofMinutes(1));
        house.tick();
        house.clockJump().catchUp();
        assertThat(expired).isEqualTo(keys);
        usage();
    }

    @Test
    void whileWritersArePausedNobodyIsRemoved() {
        ask("SET lives x");
        ask("SET dead x PX 1");
        ask("CLIENT PAUSE 1000 WRITE");
        ask("CONFIG SET maxmemory 1 maxmemory-policy allkeys-random");
        clock.advance(Duration.ofMillis(2));
        house.tick();
        assertThat(ask("DBSIZE")).isEqualTo(Reply.integer(2));
        clock.advance(Duration.ofMillis(1000));
        assertThat(ask("DBSIZE")).isEqualTo(Reply.integer(0));
    }

    @Test
    void everyDatabaseHasItsTurn() {
        house.configuration().load(ConfigurationLine.ofArguments(List.of("--databases", "32")));
        putDead(1, house.keyspace().databases());
        house.tick();
        house.tick();
        assertThat(house.keyspace().databases()).hasSize(32).extracting(Database::size).containsOnly(0);
    }

    /// At 500 ticks a second there is half a millisecond for each to look for the dead; at ten there would be 25.
    /// The machine may be busy with something else meanwhile, but not at every tick.
    @Test
    void theMoreTicksTheLessTimeForEach() {
        ask("CONFIG SET hz 500");
        putDead(50_000, house.keyspace().databases().subList(0, 1));
        assertThat(LongStream.generate(this::millisOfATick).limit(5)).anyMatch(millis -> millis < 10);
        assertThat(ask("DBSIZE")).as("there would have been more to do").isNotEqualTo(Reply.integer(0));
    }

    private void putDead(int keys, List<Database> databases) {
        for (Database database : databases) {
            IntStream.range(0, keys).forEach(i -> database.setMortal(Bytes.of(i), StringValue.of(1), clock.millis() - 1));
        }
    }

    private long millisOfATick() {
        ask("CONFIG RESETSTAT");
        house.tick();
        return ask("INFO stats").toString().lines().filter(line -> line.startsWith("expire_cycle_cpu_milliseconds:"))
                .mapToLong(line -> Long.parseLong(line.split(":")[1])).findFirst().orElseThrow();
    }

    private Reply ask(String line) {
        return house.dispatch(session, Request.of(line.split(" ")));
    }
}
