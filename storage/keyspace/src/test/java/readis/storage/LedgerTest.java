package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A value that has left its database must not stay reachable because its table was rehashing.
class LedgerTest {

    private final Ledger ledger = new Ledger();
    /// The fifth member makes a table of four buckets grow.
    private final StubSet rehashing = new StubSet(5);

    @BeforeEach
    void addARehashingValue() {
        ledger.add(rehashing);
        assertThat(holdsARehashingValue()).isTrue();
    }

    @Test
    void aReplacedValueIsForgottenAtOnce() {
        ledger.replace(rehashing, new StubSet(1));

        assertThat(holdsARehashingValue()).isFalse();
    }

    @Test
    void aRemovedValueIsForgottenAtOnce() {
        ledger.remove(Optional.of(rehashing));

        assertThat(holdsARehashingValue()).isFalse();
    }

    private boolean holdsARehashingValue() {
        return ledger.rehash(0);
    }
}
