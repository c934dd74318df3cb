package readis.namespaces;

import java.util.Optional;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.UserRule;

/// The ACL SETUSER rule `namespace=shop`. It confines a user to that namespace and denies commands that reach beyond the
/// selected database. Those are derived from the command table, so new commands are covered.
record HomeRule(SavedDefinitions definitions) implements UserRule {

    static final String NAME = "namespace";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean allows(String namespace, Command command, Request request) {
        return command.has(CommandFlag.OWN_DATABASE);
    }

    /// Accepts a name, or a whole [definition][Namespace#definition()].
    @Override
    public Optional<String> parse(String text) {
        if (!text.contains(",db=")) {
            return Optional.of(text);
        }
        Optional<Namespace> defined = Namespace.parse(text);
        defined.ifPresent(definitions::add);
        return defined.map(Namespace::name);
    }

    @Override
    public String saved(String namespace) {
        return definitions.find(namespace).map(Namespace::definition).orElse(namespace);
    }
}
