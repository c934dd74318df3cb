package readis.protocol.command;

import readis.protocol.Request;

/// A rule that a module adds to ACL SETUSER, such as `namespace=shop`. It can only restrict: what the user's other rules
/// deny stays denied.
public interface UserRule {

    /// The part before the `=`, in lower case.
    String name();

    /// Whether a user with this `value` may run `request`, a call of `command`.
    boolean allows(String value, Command command, Request request);
}
