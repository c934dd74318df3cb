package readis.namespaces;

import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.UserRule;

/// The ACL SETUSER rule `namespace=shop`. It confines a user to that namespace and denies commands that reach beyond the
/// selected database. Those are derived from the command table, so new commands are covered.
class HomeRule implements UserRule {

    static final String NAME = "namespace";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean allows(String namespace, Command command, Request request) {
        return command.has(CommandFlag.OWN_DATABASE);
    }
}
