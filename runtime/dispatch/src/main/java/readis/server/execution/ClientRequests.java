package readis.server.execution;

import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// Answers the requests of clients, in their order: a [RequestHandler], or in the test of another project a gate before it.
///
/// Owned by the command thread.
@FunctionalInterface
public interface ClientRequests {

    /// Runs `request` and gives what the client is sent; see [RequestHandler#handle].
    Reply handle(Session session, Request request);
}
