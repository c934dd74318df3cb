package readis.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// The role in which a peer presents a certificate, and the extensions that can forbid it (OpenSSL: `X509_check_purpose`).
enum Purpose {

    CLIENT, SERVER;

    static final String KEY_USAGE = "551d0f";
    static final String NETSCAPE_TYPE = "6086480186f8420101";
    private static final String EXTENDED_KEY_USAGE = "551d25";
    /// Marks a proxy certificate (RFC 3820), which OpenSSL refuses in any role unless it is told otherwise.
    private static final String PROXY = "2b0601050507010e";

    /// Extended key usages, as they are encoded. The last two of a server are the obsolete "server-gated cryptography".
    private static final Set<String> CLIENT_USAGES = Set.of("2b06010505070302");
    private static final Set<String> SERVER_USAGES =
            Set.of("2b06010505070301", "6086480186f8420401", "2b0601040182370a0303");
    private static final String ANY_USAGE = "551d2500";

    private static final int DIGITAL_SIGNATURE = 0;
    private static final int KEY_ENCIPHERMENT = 2;
    private static final int KEY_AGREEMENT = 4;
    private static final int KEY_CERT_SIGN = 5;
    private static final int NETSCAPE_CLIENT = 0;
    private static final int NETSCAPE_SERVER = 1;

    /// An issuer's key usage is checked again, because the JDK ignores a malformed one.
    void check(List<X509Certificate> chain) throws CertificateException {
        for (int depth = 0; depth < chain.size(); depth++) {
            Fields fields = Fields.of(chain.get(depth));
            boolean suitsKey = depth == 0 ? suitsKeyOf(fields)
                    : fields.extension(KEY_USAGE).map(usage -> usage.hasBit(KEY_CERT_SIGN)).orElse(true);
            if (!suitsKey || fields.extension(PROXY).isPresent() || !isAllowedBy(chain.get(depth))) {
                throw Chain.refusal(chain.get(depth),
                        "has the wrong purpose: it is not valid for a TLS " + name().toLowerCase(Locale.ROOT));
            }
        }
    }

    private boolean suitsKeyOf(Fields peer) {
        return peer.extension(KEY_USAGE).map(usage -> usage.hasBit(DIGITAL_SIGNATURE) || usage.hasBit(KEY_AGREEMENT)
                        || (this == SERVER && usage.hasBit(KEY_ENCIPHERMENT))).orElse(true)
                && peer.extension(NETSCAPE_TYPE)
                        .map(type -> type.hasBit(this == SERVER ? NETSCAPE_SERVER : NETSCAPE_CLIENT)).orElse(true);
    }

    /// Whether a certificate of the chain allows this role. The operator's trust settings override the issuer's extension.
    private boolean isAllowedBy(X509Certificate certificate) {
        Optional<Der> settings =
                certificate instanceof OpenSslCertificate special ? special.trustSettings() : Optional.empty();
        if (settings.flatMap(lists -> lists.field(Der.CONSTRUCTED_FIELD)).filter(this::isCoveredBy).isPresent()) {
            return false;
        }
        return settings.flatMap(lists -> lists.field(Der.SEQUENCE)).map(this::isCoveredBy)
                .or(() -> Fields.of(certificate).extension(EXTENDED_KEY_USAGE).map(this::isNamedIn)).orElse(true);
    }

    private boolean isCoveredBy(Der usages) {
        return isNamedIn(usages) || identifiers(usages).contains(ANY_USAGE);
    }

    private boolean isNamedIn(Der usages) {
        return identifiers(usages).stream().anyMatch((this == SERVER ? SERVER_USAGES : CLIENT_USAGES)::contains);
    }

    private static List<String> identifiers(Der usages) {
        return usages.children().stream().filter(usage -> usage.tag() == Der.OBJECT_IDENTIFIER).map(Der::hex).toList();
    }
}
