package readis.server.execution;

import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// Answers client requests in order. This is a `RequestHandler`, which an embedded test server wraps in a gate.
///
/// Owned by the command thread.
@FunctionalInterface
public interface ClientRequests {

    /// Runs `request` and returns the reply to send; see `RequestHandler.handle`.
    Reply handle(Session session, Request request);
}
