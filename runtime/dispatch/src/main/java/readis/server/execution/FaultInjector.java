package readis.server.execution;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// Injects a test's faults into the real gates, so that transactions, scripts and statistics behave as in a real failure.
///
/// Owned by the command thread.
public final class FaultInjector implements Gate {

    /// The faults in effect.
    ///
    /// @param gates further checks for the commands of clients and scripts; they must not postpone
    public record Plan(boolean isOutOfMemory, boolean isLoading, List<Gate> gates) {

        static final Plan NONE = new Plan(false, false, List.of());
    }

    private final Consumer<Boolean> simulateFullMemory;
    private final Consumer<Boolean> simulateLoading;
    private Plan plan = Plan.NONE;
    private boolean hasGate;

    public FaultInjector(Consumer<Boolean> simulateFullMemory, Consumer<Boolean> simulateLoading) {
        this.simulateFullMemory = simulateFullMemory;
        this.simulateLoading = simulateLoading;
    }

    /// Replaces the current faults.
    public void inject(Plan next) {
        hasGate = !next.gates().isEmpty();
        apply(next);
    }

    private void apply(Plan next) {
        plan = next;
        simulateFullMemory.accept(next.isOutOfMemory());
        simulateLoading.accept(next.isLoading());
    }

    /// Runs a command of the test itself, which no fault affects.
    public Reply bypass(Supplier<Reply> command) {
        Plan suspended = plan;
        apply(Plan.NONE);
        try {
            return command.get();
        } finally {
            apply(suspended);
        }
    }

    public boolean hasGate() {
        return hasGate;
    }

    @Override
    public Verdict check(Session session, Command command, Request request) {
        return plan.gates().stream().map(gate -> gate.check(session, command, request))
                .filter(verdict -> !(verdict instanceof Verdict.Pass)).findFirst().orElse(Verdict.PASS);
    }
}
