package readis.server.modules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.protocol.command.UserRule;
import readis.server.process.Log;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Place;

/// However a module fails, and in whichever callback, the failure does not reach the server.
class ModuleFailureProperties {

    private static final Session SESSION = new Session(1, true);
    private static final Request REQUEST = Request.of("PROBE");
    private static final Place PLACE = new Place(0, Bytes.of("k"));

    enum Failure {
        EXCEPTION, MISSING_CLASS, RECURSION, ASSERTION;

        Object happen() {
            switch (this) {
                case EXCEPTION -> throw new IllegalStateException("two\nlines");
                case MISSING_CLASS -> throw new NoClassDefFoundError();
                case RECURSION -> throw new StackOverflowError();
                default -> throw new AssertionError();
            }
        }
    }

    private final ModuleFailures failures = new ModuleFailures("broken", InstantSource.fixed(Instant.EPOCH));

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aCommandRepliesWithAnErrorAndAGateFailsClosed(@ForAll Failure failure) {
        CommandHandler command = failures.guarded((CommandHandler) (_, _) -> (Reply) failure.happen());
        Gate gate = failures.guarded((Gate) (_, _, _) -> (Gate.Verdict) failure.happen());

        assertThatThrownBy(() -> command.handle(SESSION, REQUEST)).isInstanceOfSatisfying(CommandException.class,
                refused -> assertThat(ReplyText.of(refused.error())).startsWith("ERR the module 'broken' has failed (see"));
        assertThat(gate.check(SESSION, Command.named("probe").runs(command), REQUEST))
                .isEqualTo(new Gate.Verdict.Answer(Reply.error("ERR the module 'broken' has failed")));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void everyCallbackOfAListenerIsCalledAndNoneThrows(@ForAll Failure failure) {
        List<String> called = new ArrayList<>();
        KeyspaceListener listener = new GuardedListener(mock(KeyspaceListener.class, call -> {
            called.add(call.getMethod().getName());
            return failure.happen();
        }), failures);

        listener.on(new KeyspaceEvent(KeyspaceEvent.Kind.STRING, "set", 0, PLACE.key()));
        listener.onMiss(0, PLACE.key());
        listener.onCopy(PLACE, PLACE);
        listener.onFlush(0);
        listener.onFlushAll();
        listener.onSwap(0, 1);
        assertThat(listener.listens()).isFalse();
        assertThat(listener.listens(KeyspaceEvent.Kind.STRING)).isFalse();
        assertThat(listener.refusal(PLACE)).isEmpty();

        assertThat(called).containsExactly("on", "onMiss", "onCopy", "onFlush", "onFlushAll", "onSwap", "listens", "listens",
                "refusal");
    }

    @Example
    void aClientsMistakeKeepsItsOwnError() {
        CommandException mistake = new CommandException(Errors.SYNTAX);
        CommandHandler command = failures.guarded((CommandHandler) (_, _) -> {
            throw mistake;
        });
        assertThatThrownBy(() -> command.handle(SESSION, REQUEST)).isSameAs(mistake);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void anAclRuleDeniesAndKeepsItsSavedValue(@ForAll Failure failure) {
        UserRule rule = new GuardedRule("probe", mock(UserRule.class, _ -> failure.happen()), failures, () -> { });

        assertThat(rule.allows("value", Command.named("probe").runs((_, _) -> Reply.OK), REQUEST)).isFalse();
        assertThat(rule.parse("value")).isEmpty();
        assertThat(rule.saved("value")).isEqualTo("value");
    }

    @Example
    void aWorkingListenerAndRuleGetTheirArgumentsAndGiveTheirAnswers() {
        Place target = new Place(1, PLACE.key());
        KeyspaceListener listener = mock(KeyspaceListener.class);
        when(listener.listens()).thenReturn(true);
        when(listener.listens(KeyspaceEvent.Kind.STRING)).thenReturn(true);
        when(listener.refusal(PLACE)).thenReturn(Optional.of(Errors.SYNTAX));
        UserRule rule = mock(UserRule.class);
        when(rule.parse("text")).thenReturn(Optional.of("value"));
        when(rule.saved("value")).thenReturn("text");
        KeyspaceListener guardedListener = new GuardedListener(listener, failures);
        UserRule guardedRule = new GuardedRule("probe", rule, failures, () -> { });

        guardedListener.onCopy(PLACE, target);

        verify(listener).onCopy(PLACE, target);
        assertThat(List.of(guardedListener.listens(), guardedListener.listens(KeyspaceEvent.Kind.STRING)))
                .containsOnly(true);
        assertThat(guardedListener.refusal(PLACE)).contains(Errors.SYNTAX);
        assertThat(guardedRule.parse("text")).contains("value");
        assertThat(guardedRule.saved("value")).isEqualTo("text");
    }

    @Example
    void failuresAreLoggedOncePerMinute() {
        AtomicLong now = new AtomicLong();
        ModuleFailures timed = new ModuleFailures("broken", () -> Instant.ofEpochMilli(now.get()));
        List<Long> loggedAt = new ArrayList<>();

        for (long millis : List.of(0L, 59_999L, 60_000L, 60_001L)) {
            now.set(millis);
            Log.capture((_, _) -> loggedAt.add(millis), () -> timed.run(Failure.EXCEPTION::happen));
        }

        assertThat(loggedAt).containsExactly(0L, 60_000L);
    }
}
