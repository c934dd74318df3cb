package readis.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/// Puts a peer's certificate and its issuers in order. This only proposes a path, which [Pkix] then validates. The JDK's
/// path builder would stop at the first trusted certificate, and does not say why it has refused a path.
final class Chain {

    private static final String SUBJECT_KEY_ID = "551d0e";
    private static final String AUTHORITY_KEY_ID = "551d23";

    private Chain() {
    }

    /// The chain continues as far as trusted certificates go, so that a root also restricts an intermediate that is listed
    /// beside it, even if the JDK cannot check the root's signature.
    ///
    /// @param presented the peer's certificate, then any others in any order
    static List<X509Certificate> build(List<X509Certificate> presented, List<X509Certificate> trusted)
            throws CertificateException {
        Map<X500Principal, List<X509Certificate>> bySubject = Stream.concat(trusted.stream(), presented.stream())
                .collect(Collectors.groupingBy(certificate -> Names.comparable(certificate.getSubjectX500Principal())));
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(presented.getFirst());
        while (next.isPresent()) {
            // Of two equal certificates, only the operator's has trust settings.
            chain.add(trusted.stream().filter(next.get()::equals).findFirst().orElse(next.get()));
            X500Principal issuer = Names.comparable(chain.getLast().getIssuerX500Principal());
            next = issuerOfLast(chain, bySubject.getOrDefault(issuer, List.of()), trusted);
        }
        if (!trusted.contains(chain.getLast())) {
            throw new CertificateException("unable to find valid certification path: "
                    + "no trusted CA has signed '%s', whose issuer is '%s'"
                            .formatted(chain.getLast().getSubjectX500Principal(), chain.getLast().getIssuerX500Principal()),
                    new CertPathBuilderException());
        }
        return chain;
    }

    /// Prefers a certificate that fits and is valid now, then a trusted one, then a root: a CA may have been renewed or
    /// cross-signed.
    private static Optional<X509Certificate> issuerOfLast(List<X509Certificate> chain, List<X509Certificate> namesakes,
            List<X509Certificate> trusted) {
        X509Certificate last = chain.getLast();
        boolean isTrusted = trusted.contains(last);
        if (isTrusted && isRoot(last)) {
            return Optional.empty();
        }
        return namesakes.stream().filter(issuer -> !isTrusted || trusted.contains(issuer))
                .filter(issuer -> !chain.contains(issuer) && hasWantedKey(issuer, last))
                // A key that the peer has made up is not tried, because it may be chosen to be slow.
                .min(Comparator.<X509Certificate, Boolean>comparing(
                                issuer -> trusted.contains(issuer) && fails(() -> last.verify(issuer.getPublicKey())))
                        .thenComparing(issuer -> fails(issuer::checkValidity))
                        .thenComparing(issuer -> !trusted.contains(issuer) || !isRoot(issuer)));
    }

    static boolean isRoot(X509Certificate certificate) {
        return isNamedBy(certificate, certificate);
    }

    static boolean isNamedBy(X509Certificate issuer, X509Certificate issued) {
        return Names.comparable(issuer.getSubjectX500Principal()).equals(Names.comparable(issued.getIssuerX500Principal()))
                && hasWantedKey(issuer, issued);
    }

    /// A certificate may also give its issuer's key identifier and serial number.
    private static boolean hasWantedKey(X509Certificate issuer, X509Certificate issued) {
        Optional<Der> reference = Fields.of(issued).extension(AUTHORITY_KEY_ID);
        Fields fields = Fields.of(issuer);
        return reference.flatMap(parts -> parts.field(Der.PRIMITIVE_FIELD))
                        .flatMap(key -> fields.extension(SUBJECT_KEY_ID).map(Der::hex).map(key.hex()::equals)).orElse(true)
                && reference.flatMap(parts -> parts.field(Der.PRIMITIVE_FIELD + 2)).map(Der::hex)
                        .map(fields.serial().hex()::equals).orElse(true);
    }

    private interface Check {
        void run() throws GeneralSecurityException;
    }

    private static boolean fails(Check check) {
        try {
            check.run();
            return false;
        } catch (GeneralSecurityException failed) {
            return true;
        }
    }

    static CertificateException refusal(X509Certificate certificate, String reason) {
        return new CertificateException("the certificate '%s' %s".formatted(certificate.getSubjectX500Principal(), reason));
    }
}
