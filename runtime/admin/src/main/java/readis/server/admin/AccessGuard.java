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
/// With a token, whoever knows it. Without one the pages are only on loopback, and everybody on this machine may; but a
/// browser on this machine also shows pages of strangers, and those must not come through:
///
/// - A page of another origin can send requests, though not read the answers. Browsers say where a request comes from
///   (`Sec-Fetch-Site`, `Origin`), and such requests are refused. Commands also need a content type that no page can send
///   to another origin unless that allows it, and this one never does.
/// - A page can let the name of its own server point to this machine (DNS rebinding), and then is of the same origin. It
///   cannot change `Host`, which still has that name; so without a token only names of this machine are taken.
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
            throw new AdminException(AdminException.FORBIDDEN, "Pages of other origins cannot use the admin pages.");
        }
        if (token.isEmpty()) {
            checkHost(headers);
        } else if (!hasToken(headers)) {
            throw new AdminException(AdminException.UNAUTHORIZED,
                    "Send the secret of the setting admin-token in a header, Authorization: Bearer SECRET");
        }
    }

    /// The same for a request that changes something.
    void checkPost(Headers headers) {
        check(headers);
        String type = Optional.ofNullable(headers.getFirst("Content-Type")).orElse("").toLowerCase(Locale.ROOT);
        if (!type.split(";", 2)[0].strip().equals("application/json")) {
            throw new AdminException(AdminException.WRONG_TYPE, "Send JSON, with a header, Content-Type: application/json");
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
                    "Without admin-token this server is only known as localhost.");
        }
    }

    /// Takes as long for a token that is nearly right as for any other.
    private boolean hasToken(Headers headers) {
        String authorization = Optional.ofNullable(headers.getFirst("Authorization")).orElse("");
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length()) && MessageDigest.isEqual(
                authorization.substring(BEARER.length()).strip().getBytes(StandardCharsets.UTF_8),
                token.getBytes(StandardCharsets.UTF_8));
    }
}
