package readis.sentinel;

/// The operator's settings that apply to all monitored masters.
final class SentinelSettings {

    /// The address announced in hellos. Empty and 0 mean the socket's local address and the listening port.
    String announcedIp = "";
    int announcedPort;
    /// The credentials for connections to peers; empty if unset.
    String user = "";
    String password = "";
    /// Whether host names are accepted, and whether they are announced instead of IP addresses.
    boolean resolvesNames;
    boolean announcesNames;
    /// Whether SENTINEL SET refuses to change script paths.
    boolean deniesScripts = true;
}
