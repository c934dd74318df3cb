package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.storage.Conversation;

/// A master with one database caches four keys. `code` and `token` have a TTL of 1 second, `cart` has 60 seconds, and
/// `logo` has none. Only the test moves the clock, and the stopwatch for time budgets stays at 0. Three keys are deleted,
/// each in a different way.
class ExpirationExampleTest {

    private final Pressure server = new Pressure(EvictionPolicy.ALLKEYS_LRU, 1 << 20, () -> 0);
    private final Conversation client = server.talk();
    private final Expiration expiration = new Expiration(client.keyspace(), client.clock(), () -> 0, () -> 10);
    private final long start = client.clock().millis();

    @Test
    void keysExpireOrAreEvicted() {
        client.keyspace().keepOnlyFirst();
        advanceTo(0);
        client.ask("SET code 4711 EX 1");
        client.ask("SET token abc EX 1");
        client.ask("SET cart tea EX 60");
        client.ask("SET logo cup");
        client.heardReplay();
        advanceTo(1000);
        theDeadlineArrives();
        advanceTo(1001);
        aLookupDeletesTheKey();
        activeExpiryFindsAnother();
        advanceTo(7000);
        client.ask("GET cart");
        advanceTo(10_000);
        exceedTheLimitByOneByte();
        theIdlestKeyIsEvicted();
        server.set("maxmemory-policy", "noeviction");
        exceedTheLimitByOneByte();
        aWriteIsRefused();
    }

    /// **The deadline arrives.** Exactly 1,000 ms have passed. A key still exists in the millisecond of its deadline.
    private void theDeadlineArrives() {
        assertThat(client.ask("GET code")).isEqualTo(Reply.bulk("4711"));
    }

    /// **A lookup deletes the key.** One millisecond later, GET deletes `code` and propagates a DEL. `token` has expired
    /// too, but stays in memory, and DBSIZE counts it.
    private void aLookupDeletesTheKey() {
        assertThat(client.ask("GET code")).isEqualTo(Reply.NULL);
        assertThat(client.heardReplay()).containsExactly("DEL code");
        assertThat(client.ask("DBSIZE")).isEqualTo(Reply.integer(3));
    }

    /// **Active expiry finds another.** The timer first looks for expired hash fields, and finds none. Then it samples the
    /// two keys with a TTL, and deletes `token`. With half the sample expired, it would take another, but the cursor is
    /// back at 0: the scan is complete.
    private void activeExpiryFindsAnother() {
        expiration.tick();
        assertThat(client.heardReplay()).containsExactly("DEL token");
    }

    /// **The idlest key is evicted.** Later, memory is one byte above `maxmemory`, under `allkeys-lru`. `cart` was read
    /// 3 seconds ago, and `logo` has been idle for 10. So `logo` is evicted before the SET runs.
    private void theIdlestKeyIsEvicted() {
        assertThat(server.ask("SET menu soup")).isEqualTo(Gate.Verdict.PASS);
        assertThat(client.heardReplay()).containsExactly("DEL logo", "SET menu soup");
    }

    /// **A write is refused.** Memory is one byte above the limit again, now under `noeviction`. SET gets an OOM error.
    /// DEL needs no memory, so it still runs.
    private void aWriteIsRefused() {
        assertThat(server.ask("SET offer cake")).isEqualTo(new Gate.Verdict.Answer(Errors.OUT_OF_MEMORY));
        assertThat(server.ask("DEL menu")).isEqualTo(Gate.Verdict.PASS);
        assertThat(client.heardReplay()).containsExactly("DEL menu");
    }

    private void advanceTo(long millis) {
        client.pass(start + millis - client.clock().millis());
        client.keyspace().accessClock().set(client.clock().millis());
    }

    private void exceedTheLimitByOneByte() {
        server.set("maxmemory", String.valueOf(server.eviction().usedMemory() - 1));
    }
}
