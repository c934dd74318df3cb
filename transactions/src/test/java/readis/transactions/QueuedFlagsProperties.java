package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.protocol.command.CommandFlag.NO_MULTI;
import static readis.protocol.command.CommandFlag.STALE;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// What the server's gates learn about a transaction. EXEC must not pass a gate that a queued command would not pass.
class QueuedFlagsProperties {

    private static final Request EXEC = Request.of("EXEC");
    private static final Request OTHER = Request.of("OTHER");

    private final Parlour server = new Parlour();
    private final Transactions transactions = server.transactions();
    private final Session session = server.session(1);

    /// Each queued command either writes, or is allowed on a stale replica. One session serves all tries, so flags that
    /// outlive their transaction fail the property too.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void onlyExecHasTheFlagsOfTheQueuedCommands(@ForAll @Size(max = 4) List<Boolean> writes, @ForAll boolean nextWrites) {
        Command exec = new CommandTable(transactions.commands()).find(EXEC).orElseThrow();
        Command next = commandWith(nextWrites ? WRITE : STALE);
        server.ask(1, "DISCARD");
        server.ask(1, "MULTI");

        writes.forEach(write -> transactions.queue(session, commandWith(write ? WRITE : STALE), OTHER));

        assertThat(transactions.has(session, exec, EXEC, WRITE)).isEqualTo(writes.contains(true));
        assertThat(transactions.lacks(session, exec, EXEC, STALE)).isEqualTo(writes.contains(true));
        assertThat(transactions.has(session, next, OTHER, WRITE)).isEqualTo(nextWrites);
        assertThat(transactions.lacks(session, next, OTHER, STALE)).isEqualTo(nextWrites);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void aNoMultiCommandIsRefusedOnlyInATransaction(@ForAll boolean open, @ForAll boolean noMulti) {
        server.ask(1, open ? "MULTI" : "DISCARD");

        Gate.Verdict verdict = transactions.checkAllowed(session, commandWith(noMulti ? NO_MULTI : WRITE), OTHER);

        assertThat(verdict instanceof Gate.Verdict.Answer).isEqualTo(open && noMulti);
    }

    @Example
    void aRedirectedCommandAbortsTheTransaction() {
        server.ask(1, "MULTI");
        transactions.redirected(session, Bytes.of("GET"));
        assertThat(server.ask(1, "EXEC").toString()).contains("EXECABORT");
    }

    @Example
    void aRedirectedExecEndsTheTransaction() {
        server.ask(1, "MULTI");
        transactions.redirected(session, EXEC.name());
        assertThat(transactions.queued(session)).isEqualTo(-1);
    }

    private static Command commandWith(CommandFlag flag) {
        return Command.named("other").flags(flag).runs((_, _) -> Reply.OK);
    }
}
