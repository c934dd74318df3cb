package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.Law;

/// Each keyword and operator, on five suites. The selections are those of `openssl ciphers`.
class CipherListTest {

    /// The rows name them `a` to `e`.
    private static final List<CipherSuite> SUITES = Stream.of("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256", "TLS_DHE_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA", "TLS_RSA_WITH_AES_256_CBC_SHA")
            .map(name -> CipherSuite.of(name).orElseThrow()).toList();

    /// Each row has several lists that select the same suites.
    @ParameterizedTest
    @Law("SRV-20")
    @CsvSource(delimiter = '|', textBlock = """
            abcde | ALL HIGH DEFAULT DEFAULT:!aNULL:!MD5 ALL:ALL ALL:@SECLEVEL=1
            abd   | ECDHE EECDH kECDHE kEECDH ECDH ALL:!DHE:!kRSA
            c     | DHE EDH kDHE kEDH DH SHA256 DHE-RSA-AES128-SHA256 AES128+TLSv1.2
            e     | RSA kRSA SSLv3 AES256-SHA
            a     | ECDSA aECDSA AESGCM ECDHE-ECDSA-AES256-GCM-SHA384
            b     | CHACHA20 ECDHE-RSA-CHACHA20-POLY1305 ALL:-AES ALL,!AES ALL:!AES:AES128
            bcde  | aRSA ALL:!ECDHE-ECDSA-AES256-GCM-SHA384
            acde  | AES
            cde   | CBC
            de    | SHA SHA1
            d     | TLSv1 TLSv1.0 ECDHE+SHA
            abc   | TLSv1.2
            bcd   | ALL:-AES:AES128
            """)
    void aListSelectsTheseSuites(String letters, String lists) {
        for (String list : lists.split(" ", -1)) {
            assertThat(select(list)).as(list).isEqualTo(letters.chars().sorted().mapToObj(Character::toString).toList());
        }
    }

    @Test
    void rulesAppendInTheirOrder() {
        assertThat(CipherList.select("kRSA:DHE:ECDSA:+DHE", SUITES))
                .containsExactly(SUITES.get(4), SUITES.get(0), SUITES.get(2));
    }

    private static List<String> select(String list) {
        return CipherList.select(list, SUITES).stream().map(suite -> Character.toString('a' + SUITES.indexOf(suite)))
                .sorted().toList();
    }
}
