package readis.testing.spring;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import readis.testing.TestRedis;

/// Decides whether an address leads to a test server, however it is spelled, without connecting.
final class ServerAddresses {

    private ServerAddresses() {
    }

    /// Whether `address` leads to `redis` or to one of its replicas or sentinels. A host name is resolved only if the port
    /// is theirs.
    ///
    /// @param address `host:port`, or the path of a Unix socket
    static boolean leadsTo(String address, TestRedis redis) {
        if (!address.matches(".+:\\d+")) {
            return setting(redis, "unixsocket").equals(Optional.of(address));
        }
        String host = address.substring(0, address.lastIndexOf(':'));
        if (address.endsWith(":" + redis.port())) {
            return host.equals(redis.host()) || host.equalsIgnoreCase("localhost")
                    || isBound(host, List.of(setting(redis, "bind").orElse(redis.host()).split(" +", -1)));
        }
        return redis.replicas().stream().anyMatch(replica -> leadsTo(address, replica)) || redis.sentinels().stream()
                .anyMatch(sentinel -> address.endsWith(":" + sentinel.port()) && isBound(host, List.of(sentinel.host())));
    }

    /// The value of a setting of `redis`. Empty if the test has disabled CONFIG, as hosted services do.
    static Optional<String> setting(TestRedis redis, String name) {
        try {
            return Optional.of(String.valueOf(((Map<?, ?>) redis.call("CONFIG", "GET", name)).get(name)));
        } catch (IllegalStateException disabled) {
            return Optional.empty();
        }
    }

    /// A connection to the wildcard address goes to this machine.
    private static boolean isBound(String host, List<String> bind) {
        try {
            InetAddress named = InetAddress.getByName(host);
            InetAddress target = named.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : named;
            boolean isLocal = target.isLoopbackAddress() || NetworkInterface.getByInetAddress(target) != null;
            for (String word : bind) {
                InetAddress bound = InetAddress.getByName(word.replaceFirst("^-", "").replace("::*", "::")
                        .replace("*", "0.0.0.0"));
                if (bound.equals(target) || (bound.isAnyLocalAddress() && isLocal)) {
                    return true;
                }
            }
            return false;
        } catch (IOException unknown) {
            return false;
        }
    }
}
