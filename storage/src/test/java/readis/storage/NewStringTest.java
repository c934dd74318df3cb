package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;
import readis.storage.strings.StringValue;

/// As in Redis, a string gets spare room when it grows, but not when a command creates it.
class NewStringTest {

    private final Conversation client = new Conversation(Rooms.STORAGE);

    @ParameterizedTest
    @ValueSource(strings = {"SETBIT day 999999 1", "SETRANGE day 124999 x", "BITFIELD day SET u8 999992 1"})
    void onlyAStringThatGrowsGetsSpareRoom(String command) {
        client.ask(command);
        assertThat(day().length()).isEqualTo(125_000);
        assertThat(day().spare()).isZero();

        client.ask("SETBIT day 1000000 1");
        assertThat(day().spare()).isEqualTo(125_001);
    }

    private StringValue day() {
        return client.keyspace().databases().getFirst().find(Bytes.of("day"), StringValue.class).orElseThrow();
    }
}
