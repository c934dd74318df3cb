package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsPolicyTest {

    @Test
    void usage() {
        TlsPolicy policy = TlsPolicy.parse("tlsv1.1 TLSv1.2", "ECDHE+AESGCM:!ECDSA:+AES256", "TLS_AES_128_GCM_SHA256");

        assertThat(policy.protocols()).containsExactly("TLSv1.2");
        assertThat(policy.suites()).containsExactly("TLS_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");
    }

    @Test
    void strengthSortsByKeyLength() {
        assertThat(TlsPolicy.parse("", "ECDSA+AESGCM:+AES256:@STRENGTH", "").suites())
                .endsWith("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "TLSv1.1 | ''                 | ''                     | tls-protocols matches nothing",
        "SSLv3   | ''                 | ''                     | Invalid tls-protocols",
        "''      | AES256-SHA256      | ''                     | tls-ciphers matches nothing",
        "''      | DEFAULT:!sha1      | ''                     | unknown cipher keyword 'sha1'",
        "''      | DEFAULT@SECLEVEL=3 | ''                     | cannot apply '@SECLEVEL=3'",
        "''      | ''                 | TLS_AES_128_CCM_SHA256 | tls-ciphersuites matches nothing"})
    void aRestrictionThatCannotBeHonouredIsRefused(String protocols, String ciphers, String suites, String message) {
        assertThatThrownBy(() -> TlsPolicy.parse(protocols, ciphers, suites)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void emptySettingsAllowBothVersionsAndTheirSuites() {
        SSLParameters parameters = TlsPolicy.parse("", "", "").parameters();

        assertThat(parameters.getProtocols()).containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
        assertThat(parameters.getCipherSuites()).contains("TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256",
                "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
    }

    @Test
    void theListsMayHave16Kilobytes() {
        String longest = "ALL:".repeat(4 * 1024);

        assertThat(TlsPolicy.parse("", longest, "")).isEqualTo(TlsPolicy.parse("", "", ""));
        assertThatThrownBy(() -> TlsPolicy.parse("", longest + ":", "")).hasMessageContaining("too long");
    }
}
