package readis.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// Has the JDK verify a peer's certificate chain against the CAs that are valid now. Unlike OpenSSL, the JDK alone ignores
/// the dates of a trusted certificate, so it would accept an expired CA or an expired self-signed certificate.
///
/// @param isEnabled false accepts every chain
record ChainVerifier(List<X509Certificate> authorities, boolean isEnabled) implements X509TrustManager {

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (isEnabled) {
            verifierFor(chain[0]).checkClientTrusted(chain, authType);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        if (isEnabled) {
            verifierFor(chain[0]).checkServerTrusted(chain, authType);
        }
    }

    /// Like Redis, a server does not reveal its CAs when it asks for a certificate.
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    private X509TrustManager verifierFor(X509Certificate peer) throws CertificateException {
        if (!isValidNow(peer)) {
            throw new CertificateException("the certificate has expired or is not valid yet");
        }
        Set<TrustAnchor> anchors = authorities.stream().filter(ChainVerifier::isValidNow)
                .map(authority -> new TrustAnchor(authority, null)).collect(Collectors.toSet());
        if (anchors.isEmpty()) {
            throw new CertificateException("no CA certificate is configured, or all have expired");
        }
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
            parameters.setRevocationEnabled(false);
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(new CertPathTrustManagerParameters(parameters));
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException unsupported) {
            throw new CertificateException(unsupported);
        }
    }

    private static boolean isValidNow(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return true;
        } catch (CertificateException outsideItsDates) {
            return false;
        }
    }
}
