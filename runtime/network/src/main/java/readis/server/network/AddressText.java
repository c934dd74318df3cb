package readis.server.network;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Formats addresses as Redis does: `127.0.0.1:6379`, `[::1]:6379` (RFC 5952).
public final class AddressText {

    private static final int GROUPS = 8;
    private static final Pattern IPV4 =
            Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?=\\d)|$)){4}");
    private static final Pattern IPV6_CANDIDATE = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]*(?:%.+)?");

    private AddressText() {
    }

    /// Parses an IP literal. Never looks up a name (Redis: `inet_pton`).
    public static Optional<InetAddress> literal(String text) {
        if (!IPV4.matcher(text).matches() && !IPV6_CANDIDATE.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(text));
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }

    public static String of(InetSocketAddress address) {
        String host = host(address.getAddress());
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /// Formats an IP address without port or brackets.
    public static String host(InetAddress address) {
        return address instanceof Inet6Address ? of(address.getAddress()) : address.getHostAddress();
    }

    /// Formats IPv6: hexadecimal groups, with the longest run of two or more zero groups replaced by `::`.
    private static String of(byte[] bytes) {
        int[] groups = new int[GROUPS];
        for (int i = 0; i < GROUPS; i++) {
            groups[i] = (bytes[2 * i] & 0xff) << Byte.SIZE | bytes[2 * i + 1] & 0xff;
        }
        int start = 0;
        int length = 0;
        for (int i = 0; i < GROUPS; i++) {
            int zeros = zerosFrom(groups, i);
            start = zeros > length ? i : start;
            length = Math.max(length, zeros);
        }
        return length < 2 ? joined(groups, 0, GROUPS)
                : joined(groups, 0, start) + "::" + joined(groups, start + length, GROUPS);
    }

    private static int zerosFrom(int[] groups, int start) {
        int end = start;
        while (end < GROUPS && groups[end] == 0) {
            end++;
        }
        return end - start;
    }

    private static String joined(int[] groups, int start, int end) {
        StringJoiner text = new StringJoiner(":");
        for (int i = start; i < end; i++) {
            text.add(Integer.toHexString(groups[i]));
        }
        return text.toString();
    }
}
