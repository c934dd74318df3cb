package readis.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/// Converts the key formats that the JDK does not read: PKCS#1, SEC1, and encrypted keys. It is a separate class so that
/// Bouncy Castle, which is large and optional, is loaded only for such a key.
final class OpenSslKeys {

    private OpenSslKeys() {
    }

    static byte[] toPkcs8(String pem, String password) throws IOException {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            return decode(parser.readObject(), password).getEncoded();
        } catch (PKCSException undecryptable) {
            throw new IOException(undecryptable);
        }
    }

    private static PrivateKeyInfo decode(Object key, String password) throws IOException, PKCSException {
        return switch (key) {
            case PEMKeyPair pair -> pair.getPrivateKeyInfo();
            case PEMEncryptedKeyPair pair -> pair.decryptKeyPair(new BcPEMDecryptorProvider(utf8Bytes(password)))
                    .getPrivateKeyInfo();
            case PKCS8EncryptedPrivateKeyInfo info -> info.decryptPrivateKeyInfo(
                    new JcePKCSPBEInputDecryptorProviderBuilder().setProvider(new BouncyCastleProvider())
                            .build(password.toCharArray()));
            default -> throw new IOException("not a private key");
        };
    }

    /// For the traditional formats, Bouncy Castle takes each character as one byte.
    private static char[] utf8Bytes(String password) {
        return new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).toCharArray();
    }
}
