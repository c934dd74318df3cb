package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncedAddressTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # bind              | configured | local       | warns
            127.0.0.1 -::1      | ''         | 192.0.2.1   | true
            127.0.0.1 -::1      | ''         | ::1         | false
            127.0.0.1 192.0.2.1 | ''         | 192.0.2.1   | false
            192.0.2.2           | ''         | 192.0.2.1   | true
            localhost           | ''         | 192.0.2.1   | true
            db.test             | ''         | 192.0.2.1   | false
            ''                  | ''         | 127.0.0.1   | true
            *                   | ''         | 192.0.2.1   | false
            *                   | ''         | 2001:db8::1 | true
            * -::*              | ''         | 2001:db8::1 | false
            192.0.2.2           | 192.0.2.9  | 192.0.2.1   | false
            127.0.0.1           | 192.0.2.9  | 127.0.0.1   | true
            127.0.0.1           | db.test    | 192.0.2.1   | true
            127.0.0.1           | localhost  | 127.0.0.1   | false
            """)
    void warnsOnlyIfPeersCannotConnect(String bind, String configured, String local, boolean warns) {
        assertThat(new AnnouncedAddress(configured, local).problem(bind).isPresent()).isEqualTo(warns);
    }
}
