package readis.server.execution;

import static java.lang.invoke.MethodHandles.constant;
import static java.lang.invoke.MethodHandles.dropArguments;
import static java.lang.invoke.MethodHandles.foldArguments;
import static java.lang.invoke.MethodHandles.guardWithTest;
import static java.lang.invoke.MethodHandles.identity;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// Several gates as one, which asks them in their order; the first that does not let the request pass has the last word.
///
/// A loop does the same, but calls all gates from one place, where the compiler cannot know which one comes: those calls
/// would take half the time of a small command. Here method handles put the gates one behind the other, as if the calls
/// had been written down, and the compiler can replace each by what the gate does.
final class GateChain implements Gate {

    private static final MethodType QUESTION =
            MethodType.methodType(Verdict.class, Session.class, Command.class, Request.class);
    private static final MethodHandle CHECK = method(Gate.class, "check", QUESTION);
    private static final MethodHandle PASSES =
            method(GateChain.class, "passes", MethodType.methodType(boolean.class, Verdict.class));
    private static final MethodHandle ANSWER = dropArguments(identity(Verdict.class), 1, QUESTION.parameterList());

    private final MethodHandle chain;

    GateChain(List<Gate> gates) {
        MethodHandle rest = dropArguments(constant(Verdict.class, Verdict.PASS), 0, QUESTION.parameterList());
        for (Gate gate : gates.reversed()) {
            MethodHandle next = dropArguments(rest, 0, Verdict.class);
            rest = foldArguments(guardWithTest(PASSES, next, ANSWER), CHECK.bindTo(gate));
        }
        chain = rest;
    }

    private static MethodHandle method(Class<?> owner, String name, MethodType type) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            return owner == Gate.class ? lookup.findVirtual(owner, name, type) : lookup.findStatic(owner, name, type);
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(missing);
        }
    }

    /// Called by a method handle.
    static boolean passes(Verdict verdict) {
        return verdict instanceof Verdict.Pass;
    }

    @Override
    public Verdict check(Session session, Command command, Request request) {
        try {
            return (Verdict) chain.invokeExact(session, command, request);
        } catch (RuntimeException | Error thrown) {
            throw thrown;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
