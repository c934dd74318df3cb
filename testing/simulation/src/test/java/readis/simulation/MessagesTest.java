package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MessagesTest {

    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    private static String label(String bytes) {
        Run.Event event = Messages.describe(0, "a", "b", bytes);
        return event.kind() + " " + event.text();
    }

    private static String busMessage(int type, long epoch) {
        ByteBuffer header = ByteBuffer.allocate(2256).put("RCmb".getBytes(StandardCharsets.ISO_8859_1)).putInt(2256);
        return StandardCharsets.ISO_8859_1.decode(header.putShort(12, (short) type).putLong(16, epoch).clear()).toString();
    }

    @Test
    void aHeartbeatDoesNotHideTheMessageAfterIt() {
        assertThat(label(PING)).isEqualTo("HEARTBEAT PING");
        assertThat(label(PING.repeat(50) + "*2\r\n$3\r\nDEL\r\n$1\r\nk\r\n")).isEqualTo("MESSAGE DEL k");
        assertThat(label(busMessage(1, 7))).isEqualTo("HEARTBEAT PONG");
        assertThat(label(busMessage(1, 7) + busMessage(5, 8))).isEqualTo("MESSAGE FAILOVER_AUTH_REQUEST epoch 8");
    }

    @Test
    void aWriteMayEndAtAnyByte() {
        String message = busMessage(3, 1);
        for (int length = 1; length < message.length(); length++) {
            assertThat(label(message.substring(0, length))).isEqualTo("MESSAGE (fragment, " + length + " bytes)");
        }
        assertThat(label("$90\r\nREDIS0011")).isEqualTo("MESSAGE (RDB snapshot, 14 bytes)");
    }
}
