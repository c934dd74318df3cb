/// Who is connected, and what becomes of each client: it connects, authenticates, waits at a key, is paused, listed and
/// disconnected. A client is a [readis.protocol.command.Session], what the server keeps beside it
/// ([readis.server.client.ClientState]), and a [readis.server.client.ClientConnection], behind which there may be a socket.
package readis.server.client;
