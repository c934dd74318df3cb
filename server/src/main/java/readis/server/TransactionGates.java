package readis.server;

import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.MAY_REPLICATE;
import static readis.protocol.command.CommandFlag.NO_ASYNC_LOADING;
import static readis.protocol.command.CommandFlag.STALE;
import static readis.protocol.command.CommandFlag.WRITE;

import readis.persistence.Loading;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate.Verdict;
import readis.protocol.command.Session;
import readis.replication.ReplicationGates;
import readis.server.client.ClientPause;
import readis.server.client.ClientState;
import readis.server.client.ClientType;
import readis.transactions.Transactions;

/// The gates that look into a transaction: to them an EXEC is what it holds. They are open nearly always, and then look at
/// nothing.
record TransactionGates(Transactions transactions, ClientPause pause, ReplicationGates replication,
        Loading loading) {

    /// See [ClientPause#check]. Replicas are never paused: WAIT and failovers depend on their ACKs.
    Verdict checkPause(Session session, Command command, Request request) {
        if (!pause.isOn() || ClientState.of(session).role() == ClientType.REPLICA) {
            return Verdict.PASS;
        }
        return pause.check(session, transactions.has(session, command, request, WRITE)
                || transactions.has(session, command, request, MAY_REPLICATE));
    }

    /// See [ReplicationGates#checkWrite].
    Verdict checkWrite(Session session, Command command, Request request) {
        return replication.takesWrites() ? Verdict.PASS
                : replication.checkWrite(session, transactions.has(session, command, request, WRITE));
    }

    /// See [ReplicationGates#checkStale].
    Verdict checkStale(Session session, Command command, Request request) {
        return !replication.isStale() ? Verdict.PASS
                : replication.checkStale(session, transactions.lacks(session, command, request, STALE));
    }

    /// See [Loading#check]. A transaction may have been queued before the loading began.
    Verdict checkLoading(Session session, Command command, Request request) {
        return !loading.refusesCommands() ? Verdict.PASS
                : loading.check(transactions.lacks(session, command, request, LOADING),
                        transactions.has(session, command, request, NO_ASYNC_LOADING));
    }
}
