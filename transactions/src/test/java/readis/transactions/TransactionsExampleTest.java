package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.storage.Place;

/// A shop has three tickets in the key `stock`, which expires when the sale ends after 60 seconds. Ann (client 1) buys
/// a ticket in a transaction, and Bob (client 2) gets in her way.
class TransactionsExampleTest {

    private static final int ANN = 1;
    private static final int BOB = 2;

    private final Parlour server = new Parlour();

    @Test
    void aConflictAbortsATransactionAndTheRetrySucceeds() {
        server.ask(ANN, "SET stock 3 EX 60");
        server.heardEffects();
        annQueuesAPurchase();
        bobBuysFirst();
        server.heardEffects();
        execRunsNothing();
        queueThePurchaseAgain();
        theRetrySucceeds();
        queueThePurchaseAgain();
        server.pass(60_001);
        theWatchedKeyExpires();
    }

    /// **Ann queues a purchase.** WATCH registers her transaction under the key `stock`. After MULTI, her two writes are
    /// queued, and do not run yet.
    private void annQueuesAPurchase() {
        server.ask(ANN, "WATCH stock");
        server.ask(ANN, "MULTI");
        assertThat(server.ask(ANN, "DECR stock")).isEqualTo(Reply.simple("QUEUED"));
        assertThat(server.ask(ANN, "INCR ann:tickets")).isEqualTo(Reply.simple("QUEUED"));
        assertThat(ann().watched()).containsOnlyKeys(new Place(0, Bytes.of("stock")));
        assertThat(effectGroups()).isEmpty();
    }

    /// **Bob buys first.** WATCH locks nothing, so his DECR runs at once. Its event marks Ann's transaction as outdated.
    private void bobBuysFirst() {
        assertThat(server.ask(BOB, "DECR stock")).isEqualTo(Reply.integer(2));
        assertThat(ann().isOutdated()).isTrue();
    }

    /// **EXEC runs nothing.** It finds the mark, discards the queue and returns nil.
    private void execRunsNothing() {
        assertThat(server.ask(ANN, "EXEC")).isEqualTo(Reply.NULL_ARRAY);
        assertThat(ann().queue()).isEmpty();
        assertThat(effectGroups()).isEmpty();
    }

    /// **The retry succeeds.** Ann has sent the same four commands again, and `stock` has not changed since. EXEC runs both
    /// writes, and their effects are emitted as one group.
    private void theRetrySucceeds() {
        assertThat(server.ask(ANN, "EXEC")).isEqualTo(Reply.array(Reply.integer(1), Reply.integer(1)));
        assertThat(effectGroups()).containsExactly(List.of("DECR stock", "INCR ann:tickets"));
    }

    /// **The watched key expires.** Ann has queued another purchase, and the sale ends before her EXEC. Nothing has deleted
    /// `stock` yet, so there is no event and no mark. EXEC checks the deadline itself, and returns nil.
    private void theWatchedKeyExpires() {
        assertThat(server.keyspace().databases().getFirst().contents().value(Bytes.of("stock"))).isPresent();
        assertThat(ann().isOutdated()).isFalse();
        assertThat(server.ask(ANN, "EXEC")).isEqualTo(Reply.NULL_ARRAY);
    }

    private Transaction ann() {
        return Transaction.of(server.session(ANN));
    }

    private void queueThePurchaseAgain() {
        List.of("WATCH stock", "MULTI", "DECR stock", "INCR ann:tickets").forEach(line -> server.ask(ANN, line));
    }

    private List<List<String>> effectGroups() {
        return server.heardEffects().stream()
                .map(group -> group.stream().map(effect -> effect.request().toString()).toList()).toList();
    }
}
