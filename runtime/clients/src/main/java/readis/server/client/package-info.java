/// Connected clients and their life cycle: authentication, blocking, pausing, listing and disconnection. A client consists
/// of a [readis.protocol.command.Session], a [readis.server.client.ClientState] and a
/// [readis.server.client.ClientConnection], which may be backed by a socket.
package readis.server.client;
