package readis.protocol.command;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// A client's permissions. The server's gate checks whole requests against them. A command checks keys that it discovers
/// while running, and a script can check commands before calling them.
public interface Permissions {

    /// Unrestricted permissions, for the server itself and for AOF replay.
    Permissions ALL = new Permissions() {
        @Override
        public boolean mayRun(Command command, Request request) {
            return true;
        }

        @Override
        public boolean mayReadEveryKey(Request request) {
            return true;
        }
    };

    /// The user's name; empty if there is no user.
    default Bytes name() {
        return Bytes.EMPTY;
    }

    /// The user's value for the [module rule][UserRule] with this name, if set.
    default Optional<String> rule(String rule) {
        return Optional.empty();
    }

    /// Whether the client may run `request`, which asks for `command`.
    boolean mayRun(Command command, Request request);

    /// Whether the rules that allow `request` also let it read every key there is (Redis:
    /// `ACLUserCheckCmdWithUnrestrictedKeyAccess`).
    boolean mayReadEveryKey(Request request);

    /// The keys that the rules which allow `request` let it read or list; none if no rule allows it.
    default AllowedKeys readableKeys(Request request) {
        return mayReadEveryKey(request) ? AllowedKeys.ALL : AllowedKeys.NONE;
    }

    /// The keys that those rules let it change or delete. By default, reading and writing are not distinguished.
    default AllowedKeys writableKeys(Request request) {
        return readableKeys(request);
    }
}
