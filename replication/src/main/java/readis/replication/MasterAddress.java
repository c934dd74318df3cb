package readis.replication;

/// A master's host and port.
public record MasterAddress(String host, int port) {

    /// Host names are case-insensitive.
    boolean isSame(MasterAddress other) {
        return host.equalsIgnoreCase(other.host) && port == other.port;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
