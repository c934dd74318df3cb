package readis.server.admin;

import com.sun.net.httpserver.Headers;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import readis.server.config.AdminSettings;

/// Decides who may ask the admin pages for data, or run commands.
///
/// If a token is set, requests must carry it. Otherwise the pages listen only on loopback and any local user has access.
/// But a local browser also runs untrusted pages, which must be kept out:
///
/// - Cross-site request forgery (CSRF): a page of another origin can send requests, though not read the responses. These are
///   refused by their `Sec-Fetch-Site` and `Origin` headers. Commands also require a content type that needs a CORS
///   preflight, which this server never approves.
/// - DNS rebinding: a page can point its own host name at this machine, and so become same-origin. It cannot change `Host`,
///   so without a token only this machine's names are accepted.
final class AccessGuard {

    private static final Set<String> OWN_NAMES = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
    private static final String BEARER = "Bearer ";

    private final String token;
    private final String address;

    AccessGuard(AdminSettings settings) {
        token = settings.token().value();
        address = settings.bind().value().toLowerCase(Locale.ROOT);
    }

    /// Throws an [AdminException] when a request with these headers must not be answered.
    void check(Headers headers) {
        if (!isOfOwnOrigin(headers)) {
            throw new AdminException(AdminException.FORBIDDEN, "Cross-origin requests to the admin pages are not allowed.");
        }
        if (token.isEmpty()) {
            checkHost(headers);
        } else if (!hasToken(headers)) {
            throw new AdminException(AdminException.UNAUTHORIZED,
                    "Send the value of admin-token in the header Authorization: Bearer SECRET");
        }
    }

    /// The same for a request that changes something.
    void checkPost(Headers headers) {
        check(headers);
        String type = Optional.ofNullable(headers.getFirst("Content-Type")).orElse("").toLowerCase(Locale.ROOT);
        if (!type.split(";", 2)[0].strip().equals("application/json")) {
            throw new AdminException(AdminException.WRONG_TYPE, "Send JSON, with the header Content-Type: application/json");
        }
    }

    private static boolean isOfOwnOrigin(Headers headers) {
        String site = headers.getFirst("Sec-Fetch-Site");
        if (site != null) {
            return OWN_SITES.contains(site);
        }
        String origin = headers.getFirst("Origin");
        return origin == null || origin.replaceFirst("^https?://", "").equals(headers.getFirst("Host"));
    }

    private void checkHost(Headers headers) {
        String host = Optional.ofNullable(headers.getFirst("Host")).orElse("").toLowerCase(Locale.ROOT);
        String name = host.replaceFirst(":[0-9]*$", "");
        if (!OWN_NAMES.contains(name) && !name.equals(address) && !name.equals("[" + address + "]")) {
            throw new AdminException(AdminException.FORBIDDEN, 
                    "This host name is not allowed. Use localhost, or set admin-token to allow other names.");
        }
    }

    /// Compares in constant time, to prevent timing attacks.
    private boolean hasToken(Headers headers) {
        String authorization = Optional.ofNullable(headers.getFirst("Authorization")).orElse("");
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length()) && MessageDigest.isEqual(
                authorization.substring(BEARER.length()).strip().getBytes(StandardCharsets.UTF_8),
                token.getBytes(StandardCharsets.UTF_8));
    }
}
