package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import readis.server.network.TransportSocket;

/// Without the alert `close_notify`, an OpenSSL client reports an unexpected end of file.
class CloseNotifyTest {

    private static final byte ALERT = 21;

    /// TLS 1.2 does not encrypt a record's type.
    @Test
    void closingSendsAnAlertBeforeTheEndOfTheStream() throws IOException {
        TlsHost host = new TlsHost("--tls-protocols", "TLSv1.2");
        TransportSocket plain = host.connectPlain();
        host.encrypt(plain);

        host.accepted.getLast().close();

        ByteBuffer received = ByteBuffer.allocate(100);
        assertThat(plain.read(received)).isPositive();
        assertThat(received.get(0)).isEqualTo(ALERT);
        assertThat(plain.read(received)).isNegative();
    }
}
