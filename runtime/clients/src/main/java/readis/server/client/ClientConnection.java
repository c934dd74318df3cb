package readis.server.client;

import java.util.function.LongSupplier;
import readis.protocol.Reply;

/// A client's connection: the details that CLIENT LIST shows, and the operations that the server needs.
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

    default boolean isTls() {
        return false;
    }

    /// How much memory it takes.
    default ClientBuffers buffers() {
        return ClientBuffers.NONE;
    }

    /// Whether pending replies exceed the client's output buffer limit.
    default boolean isOverLimit() {
        return false;
    }

    /// What the server waits for on this connection: `r` to read, `w` to write, or both.
    default String awaited() {
        return "";
    }

    /// Closes the connection immediately, discarding pending replies.
    default void close() {
    }

    /// Closes a connection that [is over its limit][#isOverLimit], at the latest when this round's replies are sent.
    default void closeOverLimit() {
        close();
    }

    /// Sends the reply to a blocked request. The client resumes when the running command finishes.
    default void reply(Reply reply) {
    }

    /// Marks the client as a replica, which receives the replication stream in addition to replies.
    ///
    /// @param onInput is called whenever it has sent something
    /// @param whenDrained is called whenever the output buffer has drained
    /// @param waiting the bytes of the stream not yet passed to this connection
    default void streams(Runnable onInput, Runnable whenDrained, LongSupplier waiting) {
    }

    /// Lets the operating system coalesce small writes into fewer packets (Nagle's algorithm).
    default void savePackets() {
    }

    /// Sends a message that answers no request, in the client's version of the protocol. The array must not change
    /// afterwards: the output buffers of several clients may share it.
    default void push(byte[] message) {
    }

    /// Resumes the postponed request and those pipelined after it.
    default void resume() {
    }
}
