package readis.server.client;

import readis.protocol.Bytes;
import readis.protocol.command.Session;
import readis.security.Security;

/// What HELLO and RESET need of the users: the rest of the module `security` is no business of theirs.
///
/// @param security has the users
public record Authentication(Security security) {

    private static final Bytes HELLO = Bytes.of("HELLO");

    /// Whether a client needs to show a password at all.
    public boolean isRequired() {
        return security.isRequired();
    }

    /// Makes the client that user, or throws `WRONGPASS`.
    public void authenticate(Session session, Bytes user, Bytes secret) {
        security.authenticate(session, user, secret, HELLO);
    }
}
