package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.command.InfoPage;
import readis.storage.Database;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.strings.StringValue;

/// The field `avg_ttl` of INFO, which active expiry estimates from its samples.
class AverageTtlTest {

    @Test
    void expiredKeysInASampleDoNotLowerTheAverage() {
        HandClock clock = new HandClock();
        Keyspace keyspace = new Keyspace(new SipHash(1, 2), new ClockDeadlines(clock));
        Expiration expiration = new Expiration(keyspace, clock, () -> 0, () -> 10);
        Database database = keyspace.databases().getFirst();
        for (long ttl : new long[] {-1, 4000, 6000}) {
            database.setMortal(Bytes.of(ttl), StringValue.of(1), clock.millis() + ttl);
        }

        expiration.tick();

        InfoPage page = new InfoPage();
        expiration.report(page);
        assertThat(page.sections().get("Keyspace")).containsEntry("db0", "keys=2,expires=2,avg_ttl=5000");
    }
}
