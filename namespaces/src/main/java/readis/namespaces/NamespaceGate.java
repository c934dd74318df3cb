package readis.namespaces;

import java.util.Optional;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.modules.ModuleContext;

/// Checks each command before it runs, to confine users to their namespace (law NSP-1) and enforce its limits (law NSP-2).
class NamespaceGate implements Gate {

    private static final Request ANY_READ = Request.of("DBSIZE");

    private final ModuleContext server;
    /// Finds a namespace by its name, or by the number of its database.
    private final NamespaceTable table;
    private final Quotas quotas;
    /// Recreates missing namespaces from their users' saved rules.
    private final SavedDefinitions definitions;
    /// Applies the default TTL, early if the next command of a transaction or script depends on it.
    private final NamespaceObserver observer;

    NamespaceGate(ModuleContext server, NamespaceTable table, Quotas quotas, SavedDefinitions definitions,
            NamespaceObserver observer) {
        this.server = server;
        this.table = table;
        this.quotas = quotas;
        this.definitions = definitions;
        this.observer = observer;
    }

    @Override
    public Verdict check(Session session, Command command, Request request) {
        definitions.restore();
        Optional<String> home = session.permissions().rule(HomeRule.NAME);
        if (home.isPresent()) {
            Optional<Namespace> namespace = table.named(home.get());
            if (namespace.isEmpty()) {
                return command.has(CommandFlag.NO_AUTH) ? Verdict.PASS : refuse(NamespaceErrors.missingHome(home.get()));
            }
            session.confineTo(namespace.get().database());
        } else if (session.isConfined()) {
            session.release();
        }
        observer.beforeCommand(session, command, request);
        return table.in(session.database()).flatMap(namespace -> quotas.refusal(namespace, command, request))
                .map(this::refuse).orElse(Verdict.PASS);
    }

    /// Namespaces are part of the dataset. While that is loading or stale, a missing namespace or an exceeded limit means
    /// nothing, so the client gets LOADING or MASTERDOWN and tries again.
    private Verdict refuse(Reply.Error error) {
        return new Verdict.Answer(server.refusal(ANY_READ).orElse(error));
    }
}
