package readis.server.modules;

import java.util.Optional;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.UserRule;

/// Wraps a module's ACL rule so that it denies access if the module fails.
///
/// @param onUse is called before a user gets the rule
record GuardedRule(String name, UserRule rule, ModuleFailures failures, Runnable onUse) implements UserRule {

    @Override
    public boolean allows(String value, Command command, Request request) {
        return failures.ask(() -> rule.allows(value, command, request), false);
    }

    @Override
    public Optional<String> parse(String text) {
        onUse.run();
        return failures.ask(() -> rule.parse(text), Optional.empty());
    }

    @Override
    public String saved(String value) {
        return failures.ask(() -> rule.saved(value), value);
    }
}
