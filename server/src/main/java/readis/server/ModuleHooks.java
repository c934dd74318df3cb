package readis.server;

import readis.cluster.SlotGates;
import readis.observability.Observability;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.pubsub.PubSub;
import readis.scripting.Scripting;
import readis.server.execution.CommandHooks;
import readis.server.execution.CommandOrigin;
import readis.transactions.Transactions;

/// The modules that act around every command: a refused command dooms the transaction that it was meant for, the keys that
/// a client reads are tracked for it, and observers see what runs and how long it takes.
record ModuleHooks(Transactions transactions, PubSub pubSub, Observability observability, Scripting scripting)
        implements CommandHooks {

    @Override
    public Reply refused(Session session, Bytes name, Reply.Error error) {
        SlotGates.refused(session);
        if (SlotGates.isRedirection(error)) {
            transactions.redirected(session, name);
            return error;
        }
        return transactions.refused(session, name, error);
    }

    @Override
    public void rejected(Session session, Command command, Request request) {
        observability.rejected(session, command, request);
    }

    @Override
    public boolean isCounted(Reply.Error error) {
        return scripting.isCounted(error);
    }

    @Override
    public boolean watchesCommands() {
        return pubSub.tracking().isInUse() || observability.isInUse();
    }

    @Override
    public void before(CommandOrigin origin, Session session, Command command, Request request) {
        pubSub.tracking().runs(session);
        if (origin != CommandOrigin.AOF) {
            observability.starts(session, command, request);
        }
    }

    @Override
    public void measured(Session session, int database, Command command, Request request, long nanos, boolean isRetry) {
        observability.ended(session, database, command, request, nanos, isRetry);
    }

    @Override
    public void unblocked(Session session, Command command, Request request, long nanos) {
        observability.addToSlowLog(session, command, request, nanos);
    }

    @Override
    public void after(Session session, Command command, Request request) {
        pubSub.tracking().ran(session, command, request);
    }
}
