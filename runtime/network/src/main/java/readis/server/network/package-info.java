/// Sockets. [readis.server.network.EventLoop] waits for them and knows nothing of clients;
/// [readis.server.network.ClientConnections] serves those of clients, each with a
/// [readis.server.network.RequestPipeline] that turns bytes into requests and replies into bytes.
///
/// Other servers, such as a master or a replica, are sockets on the same loop: what serves them is an
/// [readis.server.network.EventLoop.Handler] of its own.
package readis.server.network;
