package readis.namespaces;

import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Session;
import readis.storage.modules.ModuleContext;

/// Reaches into a namespace with a client's permissions, so that a name opens no database that `-select` closes.
record NamespaceAccess(ModuleContext server, Session session, Namespace namespace) {

    /// Throws the refusal unless the client is in the namespace already or may SELECT its database.
    void check() {
        if (session.database() != namespace.database()) {
            orThrow(server.run(session.forScript(), Request.of("SELECT", String.valueOf(namespace.database()))));
        }
    }

    /// Runs `request` in the namespace, and throws an error reply. The client stays in its database.
    Reply run(Request request) {
        check();
        Session inside = session.forScript();
        inside.select(namespace.database());
        return orThrow(server.run(inside, request));
    }

    private static Reply orThrow(Reply reply) {
        if (reply instanceof Reply.Error refusal) {
            throw new CommandException(refusal);
        }
        return reply;
    }
}
