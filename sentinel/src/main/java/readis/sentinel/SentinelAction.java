package readis.sentinel;

import java.util.List;
import readis.protocol.Request;

/// An output of a [SentinelNode]. The caller performs actions in order.
public sealed interface SentinelAction {

    /// The server's log levels.
    enum Level { DEBUG, VERBOSE, NOTICE, WARNING }

    /// Open a connection; [SentinelEvent.Connected] or [SentinelEvent.Closed] reports the outcome.
    ///
    /// @param connection identifies it in later events and actions
    record Connect(long connection, String ip, int port) implements SentinelAction {
    }

    /// Send a request, buffering it until the connection is established.
    record Send(long connection, Request request) implements SentinelAction {
    }

    /// Close a connection. No event follows.
    record Close(long connection) implements SentinelAction {
    }

    /// Write a line into the log.
    record Log(Level level, String text) implements SentinelAction {
    }

    /// Publish a message to this sentinel's own subscribers.
    record Publish(String channel, String message) implements SentinelAction {
    }

    /// Start a script; [SentinelEvent.ScriptStarted] and later [SentinelEvent.ScriptEnded] follow.
    ///
    /// @param job identifies it in those events
    /// @param command the executable and its arguments
    record RunScript(long job, List<String> command) implements SentinelAction {
    }

    record KillScript(long job) implements SentinelAction {
    }

    /// End this process at once, as if it had crashed.
    record Crash() implements SentinelAction {
    }
}
