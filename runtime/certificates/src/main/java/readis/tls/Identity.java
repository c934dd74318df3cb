package readis.tls;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/// What one end of a connection proves about itself: a certificate and its private key.
///
/// @param chain the certificate, followed by those of its issuers
public record Identity(List<X509Certificate> chain, PrivateKey key) {

    /// Reads two PEM files, which may be the same.
    ///
    /// @param password empty if the key is not encrypted
    /// @throws IOException with the name of the wrong file and the reason
    public static Identity read(Path certificateFile, Path keyFile, String password) throws IOException {
        List<X509Certificate> chain = PemFile.read(certificateFile).certificates();
        PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(PemFile.read(keyFile).privateKey(password));
        PublicKey certified = chain.getFirst().getPublicKey();
        String mismatch = keyFile + ": the private key does not match the first certificate in " + certificateFile;
        try {
            PrivateKey key = KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(encoded);
            if (!isPair(key, certified)) {
                throw new IOException(mismatch);
            }
            return new Identity(chain, key);
        } catch (InvalidKeySpecException otherAlgorithm) {
            throw new IOException(mismatch, otherAlgorithm);
        } catch (GeneralSecurityException unsupported) {
            throw new IOException(keyFile + ": unusable with " + certificateFile + ": " + unsupported.getMessage(),
                    unsupported);
        }
    }

    /// The JDK does not check this; every handshake would fail instead.
    private static boolean isPair(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (key instanceof RSAKey one && certified instanceof RSAKey other) {
            return one.getModulus().equals(other.getModulus());
        }
        Signature signature = Signature.getInstance(signatureAlgorithm(key));
        signature.initSign(key);
        signature.update(certified.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update(certified.getEncoded());
        return signature.verify(signed);
    }

    static String signatureAlgorithm(PrivateKey key) {
        return key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm();
    }

    /// Adds the intermediate certificates that are among `authorities` and not in the chain, as OpenSSL does.
    Identity completedFrom(List<X509Certificate> authorities) {
        List<X509Certificate> longer = new ArrayList<>(chain);
        for (int i = chain.size() - 1; i < longer.size(); i++) {
            X509Certificate last = longer.get(i);
            authorities.stream().filter(next -> isIssuer(next, last) && !isIssuer(next, next) && !longer.contains(next))
                    .findFirst().ifPresent(longer::add);
        }
        return new Identity(longer, key);
    }

    private static boolean isIssuer(X509Certificate issuer, X509Certificate issued) {
        return issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal());
    }

    KeyManager[] keyManagers() throws GeneralSecurityException, IOException {
        // The store never leaves memory. PKCS12, the default type, would spend time on encrypting the key.
        KeyStore store = KeyStore.getInstance("JKS");
        char[] noPassword = {};
        store.load(null, noPassword);
        store.setKeyEntry("identity", key, noPassword, chain.toArray(X509Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, noPassword);
        return factory.getKeyManagers();
    }

    /// Writes two PEM files. Only the owner can read a new key file.
    public void write(Path certificateFile, Path keyFile) throws IOException {
        writeChain(certificateFile);
        if (Files.notExists(keyFile) && FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(keyFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Files.writeString(keyFile, PemFile.Block.of("PRIVATE KEY", key.getEncoded()).text());
    }

    /// Writes the certificates as a PEM file.
    public void writeChain(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        try {
            for (X509Certificate certificate : chain) {
                text.append(PemFile.Block.of("CERTIFICATE", certificate.getEncoded()).text());
            }
        } catch (CertificateEncodingException corrupt) {
            throw new IOException(corrupt);
        }
        Files.writeString(file, text);
    }

    /// Omits the key.
    @Override
    public String toString() {
        return chain.getFirst().getSubjectX500Principal().getName();
    }
}
