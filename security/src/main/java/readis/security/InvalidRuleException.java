package readis.security;

/// A rule that cannot be applied, with Redis's message. The user is unchanged.
final class InvalidRuleException extends RuntimeException {

    static final String SYNTAX = "Syntax error";

    private final boolean unknownName;
    private final boolean mayBeOfModule;

    InvalidRuleException(String reason) {
        this(reason, false, false);
    }

    private InvalidRuleException(String reason, boolean unknownName, boolean mayBeOfModule) {
        super(reason);
        this.unknownName = unknownName;
        this.mayBeOfModule = mayBeOfModule;
    }

    /// The rule names a command or a category that does not exist.
    static InvalidRuleException unknownName() {
        return new InvalidRuleException("Unknown command or category name in ACL", true, true);
    }

    /// The rule looks like `name=value`, and no module has added one of that name.
    static InvalidRuleException unknownModuleRule() {
        return new InvalidRuleException(SYNTAX, false, true);
    }

    /// The rule is Valkey's `db=` or `resetdbs`. Ignoring it would give the user more access.
    static InvalidRuleException databaseRestriction() {
        return new InvalidRuleException("Readis cannot enforce Valkey's database restrictions (db=, resetdbs). "
                + "Confine the user with key patterns or a namespace instead");
    }

    /// Whether a module that is loaded later could make the rule valid.
    boolean mayBeOfModule() {
        return mayBeOfModule;
    }

    /// Whether the rule names a command, and so can be quoted without revealing a password.
    boolean isUnknownName() {
        return unknownName;
    }
}
