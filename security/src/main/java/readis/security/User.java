package readis.security;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.Permissions;
import readis.protocol.command.UserRule;

/// A user: a name, and rules that can change while clients are connected as this user.
///
/// Owned by the command thread.
public final class User implements Permissions {

    private final Bytes name;
    private final Supplier<RuleContext> context;
    /// The current rules. Clients share this user, so their next command sees a change.
    private UserRules rules;

    User(Bytes name, UserRules rules, Supplier<RuleContext> context) {
        this.name = name;
        this.rules = rules;
        this.context = context;
    }

    @Override
    public Bytes name() {
        return name;
    }

    UserRules rules() {
        return rules;
    }

    void change(UserRules changed) {
        rules = changed;
    }

    /// Returns empty if one selector and all module rules allow the request. Otherwise returns the denial of the selector
    /// that matched furthest.
    Optional<Denial> check(Command command, Request request) {
        Denial furthest = new Denial(Denial.Reason.COMMAND, 0);
        for (Selector selector : rules.selectors()) {
            Optional<Denial> denial = selector.check(command, request);
            if (denial.isEmpty()) {
                return rules.ofModules().isEmpty() ? denial : checkModules(command, request);
            }
            furthest = denial.get().outranks(furthest) ? denial.get() : furthest;
        }
        return Optional.of(furthest);
    }

    private Optional<Denial> checkModules(Command command, Request request) {
        Map<String, UserRule> known = context.get().moduleRules();
        return rules.ofModules().entrySet().stream()
                .filter(rule -> !known.get(rule.getKey()).allows(rule.getValue(), command, request)).findFirst()
                .map(rule -> new Denial(Denial.Reason.COMMAND, 0, rule.getKey() + "=" + rule.getValue()));
    }

    @Override
    public Optional<String> rule(String rule) {
        return Optional.ofNullable(rules.ofModules().get(rule));
    }

    @Override
    public boolean mayRun(Command command, Request request) {
        return check(command, request).isEmpty();
    }

    @Override
    public boolean mayReadEveryKey(Request request) {
        return readableKeys(request).isEveryKey();
    }

    @Override
    public AllowedKeys readableKeys(Request request) {
        return allowedKeys(request, KeyAccess.READ);
    }

    @Override
    public AllowedKeys writableKeys(Request request) {
        return allowedKeys(request, KeyAccess.WRITE);
    }

    private AllowedKeys allowedKeys(Request request, KeyAccess wanted) {
        Optional<Command> command = context.get().table().findReplayed(request).filter(found -> mayRun(found, request));
        if (command.isEmpty()) {
            return AllowedKeys.NONE;
        }
        List<KeyRules> granted = rules.selectors().stream()
                .filter(selector -> selector.check(command.get(), request).isEmpty()).map(Selector::keys).toList();
        return granted.stream().anyMatch(keys -> keys.allowEveryKey(wanted)) ? AllowedKeys.ALL
                : key -> granted.stream().anyMatch(keys -> keys.allow(key, wanted));
    }

    /// The user's line in an ACL file or a configuration file.
    String saved() {
        return "user " + name.toLatin1() + " " + rules.saved(context.get());
    }

    /// The user's line in ACL LIST.
    @Override
    public String toString() {
        return "user " + name.toLatin1() + " " + rules;
    }
}
