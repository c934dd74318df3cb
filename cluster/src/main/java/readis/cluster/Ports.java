package readis.cluster;

/// The ports on which a node listens.
///
/// @param port for plain-text clients; 0 if there is none
/// @param tlsPort for TLS clients; 0 if there is none
/// @param busPort for other nodes
record Ports(int port, int tlsPort, int busPort) {

    static final Ports NONE = new Ports(0, 0, 0);
    static final int HIGHEST = 65_535;
    /// By default, the bus port is this far above the client port.
    static final int BUS_OFFSET = 10_000;

    /// The ports of a node of which only one client port is known.
    static Ports of(int clientPort, boolean isTls, int busPort) {
        return new Ports(isTls ? 0 : clientPort, isTls ? clientPort : 0, busPort);
    }

    int clientPort(boolean isTls) {
        return isTls ? tlsPort : port;
    }

    Ports swapped() {
        return new Ports(/* port= */ tlsPort, /* tlsPort= */ port, busPort);
    }
}
