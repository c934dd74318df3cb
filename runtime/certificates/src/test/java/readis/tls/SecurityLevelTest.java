package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityLevelTest {

    @ParameterizedTest
    @CsvSource({"'', TWO", "DEFAULT@SECLEVEL=1, ONE", "@SECLEVEL=2:ALL:@SECLEVEL=0, ZERO"})
    void theLastLevelOfAListCounts(String list, SecurityLevel level) {
        assertThat(SecurityLevel.of(list)).isEqualTo(level);
    }

    @ParameterizedTest
    @CsvSource({"ONE, 1022, false", "ONE, 1023, true", "TWO, 2046, false", "TWO, 2047, true"})
    void aModulusMayBeOneBitShort(SecurityLevel level, int bits, boolean isAccepted) throws GeneralSecurityException {
        PublicKey key = KeyFactory.getInstance("RSA")
                .generatePublic(new RSAPublicKeySpec(BigInteger.ONE.setBit(bits - 1), BigInteger.valueOf(65_537)));
        Identity peer = CertificateAuthority.create("root").issue("peer", new KeyPair(key, null), Instant.now());

        assertThat(catchThrowable(() -> level.checkKeys(peer.chain())) == null).isEqualTo(isAccepted);
    }
}
