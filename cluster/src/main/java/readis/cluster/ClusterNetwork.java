package readis.cluster;

import java.util.Optional;

/// The transport of a [ClusterBus]. It reports connections, received bytes and disconnections back to the bus.
public interface ClusterNetwork {

    /// Starts to connect to another node.
    ///
    /// @param link the number that identifies the connection in later calls
    void connect(long link, String ip, int port);

    /// Queues a message. It must not leave before [#flush].
    void send(long link, byte[] message);

    /// Releases the queued messages. The node has saved the state that they depend on.
    void flush();

    /// The number of unsent bytes.
    long waiting(long link);

    /// Closes a connection without reporting it to the bus.
    void close(long link);

    /// The canonical form of an IP address; empty if `text` is not one.
    Optional<String> normalized(String text);
}
