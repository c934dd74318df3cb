package readis.protocol.command;

import java.util.Optional;
import readis.protocol.Request;

/// A rule that a module adds to ACL SETUSER, such as `namespace=shop`. It can only restrict: what the user's other rules
/// deny stays denied.
public interface UserRule {

    /// The part before the `=`, in lower case.
    String name();

    /// Whether a user with this `value` may run `request`, a call of `command`.
    boolean allows(String value, Command command, Request request);

    /// The user's value for the `text` after the `=`; empty for a syntax error. The rest of the user may still be rejected.
    default Optional<String> parse(String text) {
        return Optional.of(text);
    }

    /// The text that ACL SAVE and CONFIG REWRITE write for `value`, and that [#parse] reads back. It has no spaces.
    default String saved(String value) {
        return value;
    }
}
