package readis.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A throwaway CA for tests and benchmarks. Its certificates are for `localhost`, `127.0.0.1` and `::1`, and suit both
/// servers and clients. It needs Bouncy Castle, because the JDK has no API that creates certificates.
public record CertificateAuthority(Identity identity) {

    private static final Duration LIFETIME = Duration.ofDays(30);

    /// A new root CA.
    public static CertificateAuthority create(String name) {
        return create(name, Instant.now().plus(LIFETIME));
    }

    /// A new root CA that expires at the given time.
    public static CertificateAuthority create(String name, Instant expiry) {
        return new CertificateAuthority(certify(Optional.empty(), name, newKeys(), expiry, true));
    }

    /// A new CA whose certificate this one signs.
    public CertificateAuthority intermediate(String name) {
        return new CertificateAuthority(certify(Optional.of(identity), name, newKeys(), Instant.now().plus(LIFETIME), true));
    }

    /// A new key, and a certificate for it.
    public Identity issue(String name) {
        return issue(name, newKeys(), Instant.now().plus(LIFETIME));
    }

    /// A certificate for `keys` that expires at the given time.
    public Identity issue(String name, KeyPair keys, Instant expiry) {
        return certify(Optional.of(identity), name, keys, expiry, false);
    }

    /// Accepts the certificates of this CA.
    public Trust trust() {
        return new Trust.Authorities(List.of(identity.chain().getFirst()));
    }

    /// A P-256 key pair, which is much faster to generate than an RSA one.
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    private static Identity certify(Optional<Identity> issuer, String name, KeyPair keys, Instant expiry, boolean isCa) {
        X500Principal subject = new X500Principal("CN=" + name);
        Optional<X509Certificate> parent = issuer.map(known -> known.chain().getFirst());
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                parent.map(X509Certificate::getSubjectX500Principal).orElse(subject),
                new BigInteger(Long.SIZE, new SecureRandom()), Date.from(expiry.minus(LIFETIME.plusDays(1))),
                Date.from(expiry), subject, keys.getPublic());
        PrivateKey signer = issuer.map(Identity::key).orElse(keys.getPrivate());
        try {
            extend(builder, keys.getPublic(), parent.map(X509Certificate::getPublicKey).orElse(keys.getPublic()), isCa);
            List<X509Certificate> chain = new ArrayList<>(issuer.map(Identity::chain).orElse(List.of()));
            chain.addFirst(new JcaX509CertificateConverter().getCertificate(
                    builder.build(new JcaContentSignerBuilder(Identity.signatureAlgorithm(signer)).build(signer))));
            return new Identity(List.copyOf(chain), keys.getPrivate());
        } catch (IOException | GeneralSecurityException | OperatorCreationException unsupported) {
            throw new IllegalStateException(unsupported);
        }
    }

    /// Strict verifiers require the key identifiers and the key usage.
    private static void extend(X509v3CertificateBuilder builder, PublicKey subject, PublicKey issuer, boolean isCa)
            throws IOException, GeneralSecurityException {
        JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(isCa))
                .addExtension(Extension.keyUsage, true,
                        new KeyUsage(KeyUsage.digitalSignature | (isCa ? KeyUsage.keyCertSign : 0)))
                .addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(subject))
                .addExtension(Extension.authorityKeyIdentifier, false, identifiers.createAuthorityKeyIdentifier(issuer))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                    new GeneralName(GeneralName.dNSName, "localhost"),
                    new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                    new GeneralName(GeneralName.iPAddress, "::1")}));
    }
}
