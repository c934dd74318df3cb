package readis.server.admin;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Integers;

/// The query parameters of a URL. Values are bytes: `%80` is one byte, regardless of encoding.
///
/// @param values by name
record Query(Map<String, Bytes> values) {

    /// @param raw the undecoded query string of a valid URI, or null
    static Query parse(String raw) {
        Map<String, Bytes> values = new HashMap<>();
        for (String pair : Optional.ofNullable(raw).orElse("").split("&", -1)) {
            int sign = pair.indexOf('=');
            if (sign > 0) {
                values.put(unescaped(pair.substring(0, sign)).toString(), unescaped(pair.substring(sign + 1)));
            }
        }
        return new Query(values);
    }

    private static Bytes unescaped(String text) {
        return Bytes.ofLatin1(URLDecoder.decode(text, StandardCharsets.ISO_8859_1));
    }

    /// The value of a parameter that may be missing or empty.
    Optional<Bytes> text(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isEmpty());
    }

    /// The value of a parameter that must be there; it may be empty.
    Bytes required(String name) {
        return Optional.ofNullable(values.get(name)).orElseThrow(() -> new AdminException(AdminException.BAD_REQUEST,
                "The parameter '%s' is missing.".formatted(name)));
    }

    /// An integer from `min` to `max`, with the default `fallback`.
    long number(String name, long fallback, long min, long max) {
        Optional<Bytes> given = text(name);
        if (given.isEmpty()) {
            return fallback;
        }
        return Integers.parse(given.get()).stream().filter(number -> number >= min && number <= max).findFirst()
                .orElseThrow(() -> new AdminException(AdminException.BAD_REQUEST,
                        "The parameter '%s' must be a whole number from %s to %s.".formatted(name, min, max)));
    }
}
