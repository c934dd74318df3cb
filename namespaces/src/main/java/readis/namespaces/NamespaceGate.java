package readis.namespaces;

import java.util.Optional;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// Checks each command before it runs, to confine users to their namespace (law NSP-1) and enforce its limits (law NSP-2).
class NamespaceGate implements Gate {

    private final NamespaceTable table;
    private final Quotas quotas;
    private final SavedDefinitions definitions;
    private final NamespaceObserver observer;

    NamespaceGate(NamespaceTable table, Quotas quotas, SavedDefinitions definitions, NamespaceObserver observer) {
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
                return command.has(CommandFlag.NO_AUTH) ? Verdict.PASS
                        : new Verdict.Answer(NamespaceErrors.missingHome(home.get()));
            }
            session.confineTo(namespace.get().database());
        } else if (session.isConfined()) {
            session.release();
        }
        observer.beforeCommand(session, command, request);
        return table.in(session.database()).flatMap(namespace -> quotas.refusal(namespace, command, request))
                .<Verdict>map(Verdict.Answer::new).orElse(Verdict.PASS);
    }
}
