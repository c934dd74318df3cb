package readis.tls;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;

/// The protocol versions and cipher suites that a connection may use: those that both the operator and the JDK allow. If
/// that leaves none, the restriction is refused; there is no fallback to a default.
public record TlsPolicy(List<String> protocols, List<String> suites) {

    private static final List<String> VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");
    private static final int MAX_LIST_LENGTH = 16 * 1024;
    private static final SSLParameters ENABLED =
            new Trust.Authorities(List.of()).context(Optional.empty()).getDefaultSSLParameters();

    /// Parses the values of Redis's settings. An empty one is no restriction.
    ///
    /// @param protocols versions, separated by spaces
    /// @param ciphers for TLS 1.2, a [CipherList]
    /// @param ciphersuites for TLS 1.3, names separated by colons
    /// @throws IllegalArgumentException if a restriction cannot be honoured
    public static TlsPolicy parse(String protocols, String ciphers, String ciphersuites) {
        if (protocols.length() + ciphers.length() + ciphersuites.length() > MAX_LIST_LENGTH) {
            throw new IllegalArgumentException("the lists of protocols and ciphers are too long");
        }
        return new TlsPolicy(versions(protocols.isEmpty() ? "TLSv1.2 TLSv1.3" : protocols), Stream.concat(
                tls13Suites(ciphersuites).stream(), tls12Suites(ciphers.isEmpty() ? "ALL" : ciphers).stream()).toList());
    }

    private static List<String> versions(String text) {
        List<String> wanted = Stream.of(text.split(" ", -1)).map(word -> VERSIONS.stream().filter(word::equalsIgnoreCase)
                .findFirst().orElseThrow(() -> new IllegalArgumentException("Invalid tls-protocols specified. Use a "
                        + "combination of 'TLSv1', 'TLSv1.1', 'TLSv1.2' and 'TLSv1.3'."))).toList();
        List<String> enabled = List.of(ENABLED.getProtocols());
        return notEmpty(enabled.stream().filter(wanted::contains).toList(), "tls-protocols", enabled);
    }

    private static List<String> tls13Suites(String text) {
        List<String> enabled = Stream.of(ENABLED.getCipherSuites()).filter(name -> name.matches("TLS_(AES|CHACHA20)_.*"))
                .toList();
        List<String> wanted = Stream.of(text.split(":", -1)).map(String::strip).distinct().toList();
        return text.isEmpty() ? enabled
                : notEmpty(wanted.stream().filter(enabled::contains).toList(), "tls-ciphersuites", enabled);
    }

    private static List<String> tls12Suites(String text) {
        List<CipherSuite> enabled = Stream.of(ENABLED.getCipherSuites()).flatMap(name -> CipherSuite.of(name).stream())
                .toList();
        return notEmpty(CipherList.select(text, enabled).stream().map(CipherSuite::name).toList(), "tls-ciphers",
                enabled.stream().map(CipherSuite::openSslName).toList());
    }

    private static List<String> notEmpty(List<String> selected, String setting, List<String> enabled) {
        if (selected.isEmpty()) {
            throw new IllegalArgumentException(
                    setting + " matches nothing that is enabled in the JDK. Choose from: " + String.join(" ", enabled));
        }
        return selected;
    }

    /// New parameters with these restrictions.
    public SSLParameters parameters() {
        return new SSLParameters(suites.toArray(String[]::new), protocols.toArray(String[]::new));
    }
}
