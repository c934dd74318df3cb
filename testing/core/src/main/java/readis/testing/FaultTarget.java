package readis.testing;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// Selects the commands that a fault applies to. Narrow the selection, then choose the fault:
///
/// ```java
/// redis.faults().onCommand("GET").onKey("user:1").times(2).answerError("TRYAGAIN later");
/// ```
///
/// If several errors or several delays match a command, the one that was added last applies.
public final class FaultTarget {

    private final Faults faults;
    private final BiPredicate<Command, Request> filter;
    private final long times;

    FaultTarget(Faults faults) {
        this(faults, (_, _) -> true, Long.MAX_VALUE);
    }

    private FaultTarget(Faults faults, BiPredicate<Command, Request> filter, long times) {
        this.faults = faults;
        this.filter = filter;
        this.times = times;
    }

    /// Only this command (`GET`, `XGROUP`) or subcommand (`XGROUP CREATE`), in any case.
    ///
    /// @throws IllegalArgumentException if the server has no such command
    public FaultTarget onCommand(String name) {
        String fullName = name.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", "|");
        if (!faults.hasCommand(fullName)) {
            throw new IllegalArgumentException("There is no command '%s'. Name it without arguments.".formatted(name));
        }
        return where((command, _) -> command.fullName().equals(fullName) || command.fullName().startsWith(fullName + "|"));
    }

    /// Only commands that have `key` among their keys, in any database.
    public FaultTarget onKey(String key) {
        Bytes wanted = SurrogateEscape.encode(key);
        return where((command, request) -> command.accepts(request.size())
                && command.keyPositions(request).orElse(List.of()).stream().map(request::word).anyMatch(wanted::equals));
    }

    private FaultTarget where(BiPredicate<Command, Request> condition) {
        return new FaultTarget(faults, filter.and(condition), times);
    }

    /// Only the next `count` matching commands.
    public FaultTarget times(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("times must be at least 1, not " + count);
        }
        return new FaultTarget(faults, filter, count);
    }

    /// The commands fail without running, also when a script calls them. Inside MULTI, the transaction is aborted.
    ///
    /// @param error one line that begins with the error code, such as `ERR disk failure`
    public void answerError(String error) {
        if (error.isBlank() || error.contains("\r") || error.contains("\n")) {
            throw new IllegalArgumentException("The error must be one line of text, such as: ERR disk failure");
        }
        Gate.Verdict refusal = new Gate.Verdict.Answer(new Reply.Error(Bytes.of(error)));
        faults.addToGates(gate(_ -> refusal));
    }

    /// The commands run after `delay` in real time, or when the faults end. Calls from scripts are not delayed.
    public void delayReplies(Duration delay) {
        long millis = delay.toMillis();
        faults.interceptor().add(gate(session -> faults.interceptor().delay(session, millis)));
    }

    /// The connection that sends such a command is closed, and the command does not run.
    public void cutConnection() {
        faults.interceptor().add(gate(session -> {
            session.closeAfterReply();
            return new Gate.Verdict.Answer(Reply.NONE);
        }));
    }

    private Gate gate(Function<Session, Gate.Verdict> fault) {
        AtomicLong left = new AtomicLong(times);
        return (session, command, request) -> RequestInterceptor.isApplication(session, command)
                && filter.test(command, request) && left.getAndDecrement() > 0 ? fault.apply(session) : Gate.Verdict.PASS;
    }
}
