package readis.sentinel;

import java.nio.ByteBuffer;
import java.util.OptionalLong;

/// An input of a [SentinelNode].
public sealed interface SentinelEvent {

    /// The configuration file has been loaded.
    record Started() implements SentinelEvent {
    }

    /// The timer fired; it does so at least ten times per second.
    record Ticked() implements SentinelEvent {
    }

    /// A [requested][SentinelAction.Connect] connection is established.
    ///
    /// @param localAddress the socket's local IP address
    record Connected(long connection, String localAddress) implements SentinelEvent {
    }

    /// Bytes arrived on a connection.
    record Received(long connection, ByteBuffer bytes) implements SentinelEvent {
    }

    /// A connection was closed or could not be established.
    record Closed(long connection) implements SentinelEvent {
    }

    /// A script was launched.
    ///
    /// @param process its process ID; empty if the launch failed
    record ScriptStarted(long job, OptionalLong process) implements SentinelEvent {
    }

    /// A script exited.
    ///
    /// @param status its exit status
    /// @param signal the signal that terminated it, or 0
    record ScriptEnded(long job, int status, int signal) implements SentinelEvent {
    }
}
