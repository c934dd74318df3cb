package readis.server.execution;

import java.util.List;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// Asks several gates in order. The first verdict other than "pass" decides.
record GateChain(List<Gate> gates) implements Gate {

    @Override
    public Verdict check(Session session, Command command, Request request) {
        for (Gate gate : gates) {
            Verdict verdict = gate.check(session, command, request);
            if (!(verdict instanceof Verdict.Pass)) {
                return verdict;
            }
        }
        return Verdict.PASS;
    }
}
