/// Connections. [readis.server.network.Transport] is the port to the network, and [readis.server.network.EventLoop] calls
/// the handlers of its sockets. [readis.server.network.ClientConnections] serves clients, and
/// [readis.server.network.PeerNetwork] opens links to other servers.
package readis.server.network;
