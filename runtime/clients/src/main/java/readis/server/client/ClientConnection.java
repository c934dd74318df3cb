package readis.server.client;

import java.util.function.LongSupplier;
import readis.protocol.Reply;

/// The connection of a client: what CLIENT LIST shows of it, and what the server asks of it.
public interface ClientConnection {

    /// For a caller inside this process, which has no connection.
    ClientConnection NONE = new ClientConnection() {
    };

    /// The address of the client: `address:port`, or `path:0` on a unix socket.
    default String address() {
        return "";
    }

    /// The server's own address of this connection, in the same form.
    default String localAddress() {
        return "";
    }

    default boolean isUnixSocket() {
        return false;
    }

    /// How much memory it takes.
    default ClientBuffers buffers() {
        return ClientBuffers.NONE;
    }

    /// Whether more replies wait than the client's limit allows.
    default boolean isOverLimit() {
        return false;
    }

    /// What the server waits for on this connection: `r` to read, `w` to write, or both.
    default String awaited() {
        return "";
    }

    /// Closes the connection at once; replies that wait are lost.
    default void close() {
    }

    /// Sends the reply to a request that was blocked. The client goes on as soon as the running command is over.
    default void reply(Reply reply) {
    }

    /// The client is a replica: it gets the replication stream beside replies.
    ///
    /// @param whenHeard is called whenever it has sent something
    /// @param whenDrained is called whenever all that was sent has left
    /// @param waiting how many bytes of the stream wait for it, beside what was sent
    default void streams(Runnable whenHeard, Runnable whenDrained, LongSupplier waiting) {
    }

    /// From now on the system may hold back small pieces, to send fewer packets.
    default void savePackets() {
    }

    /// Sends a message that answers no request, in the client's version of the protocol. The array must not change
    /// afterwards: the output buffers of several clients may share it.
    default void push(byte[] message) {
    }

    /// Goes on with a request that was postponed, and with those behind it.
    default void resume() {
    }
}
