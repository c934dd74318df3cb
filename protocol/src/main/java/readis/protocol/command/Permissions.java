package readis.protocol.command;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// What a client may do. The server's gate judges whole requests by it; a command asks it about keys that it only finds
/// while it runs, and a script about commands that it has not called yet.
public interface Permissions {

    /// Those of a client without a user: of the server itself, and of an AOF that is replayed.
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

    /// The name of the user whose rights they are; empty for those of no user.
    default Bytes name() {
        return Bytes.EMPTY;
    }

    /// What the [rule of a module][UserRule] with this name says about the user; empty when it says nothing.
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
