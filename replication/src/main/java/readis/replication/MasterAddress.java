package readis.replication;

/// Where a master is.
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
