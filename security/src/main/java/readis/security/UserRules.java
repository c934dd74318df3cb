package readis.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.command.CommandTable;

/// Everything about a user except its name: how a client authenticates as it, and what that client may do.
///
/// The record is immutable, which makes applying a list of rules atomic (law SEC-5).
///
/// @param enabled whether clients can authenticate as this user
/// @param sanitized whether RESTORE validates payloads; only stored and shown, since Readis always validates
/// @param selectors the root selector, then those written in parentheses
/// @param ofModules the values of [module rules][readis.protocol.command.UserRule], by name
record UserRules(boolean enabled, Passwords passwords, boolean sanitized, List<Selector> selectors,
        Map<String, String> ofModules) {

    /// The default user's initial rules: everything is allowed, without a password.
    static final UserRules DEFAULT = new UserRules(true, Passwords.ANY, true, List.of(Selector.ALL), Map.of());
    private static final Pattern OF_MODULE = Pattern.compile("(?s)[A-Za-z-]+=.*");

    /// A new user's rules: disabled, with no permissions.
    static UserRules initial(RuleContext context) {
        return new UserRules(false, Passwords.NONE, true, List.of(Selector.initial(context)), Map.of());
    }

    /// Returns a copy with `rule` applied.
    ///
    /// @throws InvalidRuleException when there is no such rule
    UserRules with(String rule, RuleContext context) {
        return switch (rule.toLowerCase(Locale.ROOT)) {
            case "" -> this;
            case "on", "off" -> new UserRules(rule.equalsIgnoreCase("on"), passwords, sanitized, selectors, ofModules);
            case "sanitize-payload", "skip-sanitize-payload" ->
                new UserRules(enabled, passwords, rule.equalsIgnoreCase("sanitize-payload"), selectors, ofModules);
            case "nopass" -> with(Passwords.ANY);
            case "resetpass" -> with(Passwords.NONE);
            case "clearselectors" -> with(selectors.subList(0, 1));
            case "reset" -> initial(context);
            default -> withText(rule, context);
        };
    }

    private UserRules withText(String rule, RuleContext context) {
        if (rule.startsWith("(") && rule.endsWith(")")) {
            return with(Stream.concat(selectors.stream(), Stream.of(Selector.parse(rule, context))).toList());
        }
        String text = rule.substring(1);
        return switch (rule.charAt(0)) {
            case '>' -> with(passwords.with(Passwords.hash(Bytes.ofLatin1(text))));
            case '#' -> with(passwords.with(text));
            case '<' -> with(passwords.without(Passwords.hash(Bytes.ofLatin1(text))));
            case '!' -> with(passwords.without(text));
            default -> OF_MODULE.matcher(rule).matches() ? withModuleRule(rule, context) : withSelectorRule(rule, context);
        };
    }

    private UserRules withSelectorRule(String rule, RuleContext context) {
        List<Selector> changed = new ArrayList<>(selectors);
        changed.set(0, changed.getFirst().with(rule, context));
        return with(List.copyOf(changed));
    }

    /// Applies `name=value`. An empty value removes the rule.
    private UserRules withModuleRule(String rule, RuleContext context) {
        int end = rule.indexOf('=');
        String name = rule.substring(0, end).toLowerCase(Locale.ROOT);
        if (!context.moduleRules().containsKey(name) || RuleText.hasSpaces(rule)) {
            throw name.equals("db") ? InvalidRuleException.databaseRestriction() : InvalidRuleException.unknownModuleRule();
        }
        Map<String, String> changed = new TreeMap<>(ofModules);
        String text = rule.substring(end + 1);
        changed.put(name, text.isEmpty() ? text : context.moduleRules().get(name).parse(text)
                .orElseThrow(() -> new InvalidRuleException(InvalidRuleException.SYNTAX)));
        changed.values().removeIf(String::isEmpty);
        return new UserRules(enabled, passwords, sanitized, selectors, changed);
    }

    /// A copy whose module rules are in the form in which they are saved.
    UserRules saved(RuleContext context) {
        Map<String, String> texts = new TreeMap<>(ofModules);
        texts.replaceAll((name, value) -> context.moduleRules().get(name).saved(value));
        return new UserRules(enabled, passwords, sanitized, selectors, texts);
    }

    /// Recomputes the rules for a changed command table.
    UserRules appliedTo(CommandTable table) {
        return with(selectors.stream().map(selector -> selector.appliedTo(table)).toList());
    }

    UserRules with(Passwords changed) {
        return new UserRules(enabled, changed, sanitized, selectors, ofModules);
    }

    private UserRules with(List<Selector> changed) {
        return new UserRules(enabled, passwords, sanitized, List.copyOf(changed), ofModules);
    }

    /// The flags, as ACL GETUSER shows them.
    List<String> flags() {
        return Stream.of(enabled ? "on" : "off", passwords.any() ? "nopass" : "",
                sanitized ? "sanitize-payload" : "skip-sanitize-payload").filter(flag -> !flag.isEmpty()).toList();
    }

    /// The rule text, as in ACL LIST and ACL files.
    @Override
    public String toString() {
        Stream<String> hashes = passwords.hashes().stream().map(hash -> "#" + hash);
        Stream<String> more = selectors.stream().skip(1).map(selector -> "(" + selector + ")");
        Stream<String> rules = ofModules.entrySet().stream().map(Object::toString);
        return String.join(" ", Stream.of(flags().stream(), hashes, Stream.of(selectors.getFirst().toString()), more, rules)
                .flatMap(part -> part).toList());
    }
}
