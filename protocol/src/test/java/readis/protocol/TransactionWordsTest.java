package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransactionWordsTest {

    private final TransactionWords words = new TransactionWords();

    /// More distinct words than the cache has slots, so some collide.
    private void readManyCommands() {
        for (int i = 0; i < 5000; i++) {
            Request request = Request.of("SET", "key", "value" + i);
            assertThat(words.share(request)).isEqualTo(request);
        }
    }

    private Bytes readKey() {
        return words.share(Request.of("INCR", "key")).word(1);
    }

    @Test
    void aLongTransactionSharesItsRepeatedWords() {
        words.share(Request.of("multi"));
        readManyCommands();
        Bytes first = readKey();
        words.share(Request.of("DEL", "other"));
        assertThat(readKey()).isSameAs(first);
    }

    @Test
    void noWordIsKeptAfterExec() {
        words.share(Request.of("MULTI"));
        readManyCommands();
        words.share(Request.of("EXEC"));
        readManyCommands();
        Bytes first = readKey();
        assertThat(readKey()).isNotSameAs(first);
    }
}
