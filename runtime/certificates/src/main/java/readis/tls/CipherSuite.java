package readis.tls;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A TLS 1.2 cipher suite. The JDK calls it `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256`; OpenSSL calls the same suite
/// `ECDHE-RSA-AES128-GCM-SHA256`, and also selects it by keywords such as `ECDHE` and `AESGCM`.
///
/// @param exchange the key exchange; empty for RSA key transport
record CipherSuite(String name, String exchange, String authentication, String cipher, String mode, String hash) {

    private static final Pattern NAME = Pattern.compile(
            "TLS_(ECDHE|DHE|)_?(RSA|ECDSA)_WITH_(AES_128|AES_256|CHACHA20)_(GCM|CBC|POLY1305)_(SHA[0-9]*)");

    /// Empty for the suites of TLS 1.3, and for obsolete ones such as those with DSA.
    static Optional<CipherSuite> of(String name) {
        Matcher parts = NAME.matcher(name);
        return !parts.matches() ? Optional.empty() : Optional.of(new CipherSuite(name, parts.group(1), parts.group(2),
                parts.group(3).replace("_", ""), parts.group(4), parts.group(5)));
    }

    String openSslName() {
        String prefix = exchange.isEmpty() ? "" : exchange + "-" + authentication + "-";
        return prefix + cipher + switch (mode) {
            case "GCM" -> "-GCM-" + hash;
            case "CBC" -> "-" + hash;
            default -> "-" + mode;
        };
    }

    int keyBits() {
        return cipher.equals("AES128") ? 128 : 256;
    }

    /// The names and keywords that select this suite.
    List<String> words() {
        return Stream.of(List.of(name, openSslName(), "ALL", "HIGH", cipher), exchangeWords(), modeWords(), versionWords(),
                authentication.equals("RSA") ? List.of("aRSA") : List.of("aECDSA", "ECDSA")).flatMap(List::stream).toList();
    }

    private List<String> exchangeWords() {
        return switch (exchange) {
            case "ECDHE" -> List.of("kECDHE", "kEECDH", "ECDHE", "EECDH", "ECDH");
            case "DHE" -> List.of("kDHE", "kEDH", "DHE", "EDH", "DH");
            default -> List.of("kRSA", "RSA");
        };
    }

    /// A hash keyword refers to the MAC, which only CBC suites have.
    private List<String> modeWords() {
        return switch (mode) {
            case "GCM" -> List.of("AES", "AESGCM");
            case "CBC" -> List.of("AES", "CBC", hash, hash.equals("SHA") ? "SHA1" : hash);
            default -> List.of();
        };
    }

    /// The oldest protocol version that can use the suite.
    private List<String> versionWords() {
        if (!hash.equals("SHA")) {
            return List.of("TLSv1.2");
        }
        return exchange.equals("ECDHE") ? List.of("TLSv1", "TLSv1.0") : List.of("SSLv3");
    }
}
