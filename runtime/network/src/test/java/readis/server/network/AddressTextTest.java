package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTextTest {

    @ParameterizedTest
    @CsvSource({"127.0.0.1,127.0.0.1:7", "::1,[::1]:7", "::,[::]:7", "fe80::1,[fe80::1]:7", "2001:db8::,[2001:db8::]:7",
        "2001:db8:0:1:1:1:1:1,[2001:db8:0:1:1:1:1:1]:7", "2001:0:0:1:0:0:0:1,[2001:0:0:1::1]:7"})
    void anAddressIsWrittenAsShortAsPossible(String host, String text) throws UnknownHostException {
        assertThat(AddressText.of(new InetSocketAddress(InetAddress.getByName(host), 7))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "255.249.199.0", "::1", "2001:db8::1", "fe80::1"})
    void anAddressIsKnownForWhatItIs(String text) {
        assertThat(AddressText.literal(text).map(AddressText::host)).contains(text);
    }

    /// Each of them could be the name of a host, for which the system would ask other machines.
    @ParameterizedTest
    @ValueSource(strings = {"", "localhost", "1.2.3", "1.2.3.4.", "256.1.1.1", "01.2.3.4", "1.2.3.4.5", "a:b:c",
        "host:80", ":"})
    void whatIsNoAddressIsNotLookedUp(String text) {
        assertThat(AddressText.literal(text)).isEmpty();
    }

    /// In quadratic time, this would block the server for minutes.
    @Test
    void manyColonsBeforeALetterAreRefusedQuickly() {
        assertThat(assertTimeout(Duration.ofSeconds(30), () -> AddressText.literal(":".repeat(200_000) + "x"))).isEmpty();
    }

    @Test
    void theFirstOfTwoEqualRunsOfZerosIsShortened() {
        assertThat(AddressText.host(InetAddress.ofLiteral("1:0:0:2:3:0:0:4"))).isEqualTo("1::2:3:0:0:4");
    }
}
