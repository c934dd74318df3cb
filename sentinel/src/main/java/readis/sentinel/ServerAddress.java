package readis.sentinel;

/// The address of an instance (Redis: `sentinelAddr`).
///
/// @param host the IP address or host name as it was given
/// @param ip the resolved IP address; empty until the name resolves
record ServerAddress(String host, String ip, int port) {

    private static final int MAX_PORT = 65_535;

    static boolean isPort(int number) {
        return number >= 0 && number <= MAX_PORT;
    }

    boolean isResolved() {
        return !ip.isEmpty();
    }

    /// Whether both are the same server, by address or by name.
    boolean isSame(ServerAddress other) {
        return port == other.port && (isResolved() && ip.equals(other.ip) || host.equalsIgnoreCase(other.host));
    }
}
