package readis.server.client;

import readis.protocol.Bytes;
import readis.protocol.command.Session;
import readis.security.Security;

/// The part of the `security` module that HELLO and RESET need.
///
/// @param security holds the users
public record Authentication(Security security) {

    private static final Bytes HELLO = Bytes.of("HELLO");

    /// Whether clients must authenticate.
    public boolean isRequired() {
        return security.isRequired();
    }

    /// Authenticates the client as that user, or throws `WRONGPASS`.
    public void authenticate(Session session, Bytes user, Bytes secret) {
        security.authenticate(session, user, secret, HELLO);
    }
}
