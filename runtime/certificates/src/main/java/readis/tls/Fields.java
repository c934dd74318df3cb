package readis.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The parts of a certificate as they are encoded (RFC 5280, section 4.1). The JDK's accessors do not suffice: they treat a
/// malformed extension as absent unless it is critical.
record Fields(Der version, Der serial, Der algorithm, Der issuer, Der validity, Der subject, Der key, List<Der> extensions,
        Der signature) {

    static final Der VERSION_3 = Der.ofHex("a003020102");
    private static final Der VERSION_1 = Der.ofHex("a003020100");
    private static final int EXTENSIONS = Der.CONSTRUCTED_FIELD + 3;

    static Fields of(X509Certificate certificate) {
        try {
            return of(Der.parse(certificate.getEncoded()));
        } catch (CertificateException corrupt) {
            throw new IllegalArgumentException(corrupt);
        }
    }

    static Fields of(Der certificate) {
        Der signed = certificate.child(0);
        int first = signed.child(0).tag() == VERSION_3.tag() ? 1 : 0;
        if (!signed.child(first + 1).equals(certificate.child(1))) {
            throw new IllegalArgumentException("its two signature algorithm fields differ");
        }
        return new Fields(first == 0 ? VERSION_1 : signed.child(0), signed.child(first), certificate.child(1),
                signed.child(first + 2), signed.child(first + 3), signed.child(first + 4), signed.child(first + 5),
                signed.field(EXTENSIONS).map(list -> list.child(0).children()).orElse(List.of()), certificate.child(2));
    }

    /// @param id an object identifier, as the hexadecimal form of its encoding
    Optional<Der> extension(String id) {
        return extensions.stream().filter(extension -> extension.child(0).hex().equals(id)).reduce((_, _) -> {
            throw new IllegalArgumentException("it has a duplicate extension");
        }).map(extension -> Der.parse(extension.children().getLast().content()));
    }

    Der encode() {
        List<Der> signed = new ArrayList<>(List.of(version, serial, algorithm, issuer, validity, subject, key));
        if (!extensions.isEmpty()) {
            signed.add(Der.of(EXTENSIONS, List.of(Der.of(Der.SEQUENCE, extensions))));
        }
        return Der.of(Der.SEQUENCE, List.of(Der.of(Der.SEQUENCE, signed), algorithm, signature));
    }
}
