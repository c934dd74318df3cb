package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;

/// The queue of a transaction, as the rest of the server sees it.
class QueueTest {

    private final Parlour server = new Parlour();
    private final Transactions transactions = server.transactions();
    private final Session session = server.session(1);

    @Test
    void usage() {
        Stream.of("MULTI", "SET a 1", "GET a").forEach(line -> server.ask(1, line));
        List<String> queued = new ArrayList<>();
        transactions.forEachQueued(session, (command, request) -> queued.add(command.name() + ": " + request));
        assertThat(queued).containsExactly("set: SET a 1", "get: GET a");
        assertThat(transactions.queued(session)).isEqualTo(2);
        assertThat(transactions.queuedBytes(session)).isEqualTo("SETa1GETa".length());
    }

    @Test
    void aTransactionWhoseWatchedKeyHasChangedKeepsNoCommands() {
        Stream.of("WATCH a", "SET a 1", "MULTI", "GET a").forEach(line -> server.ask(1, line));
        assertThat(transactions.queued(session)).isZero();
    }

    @Test
    void execDropsItsWatchesBeforeItWrites() {
        Stream.of("WATCH a", "MULTI", "SET a 1", "SET b 1").forEach(line -> server.ask(1, line));
        List<Boolean> dirty = new ArrayList<>();
        server.keyspace().listen(_ -> dirty.add(transactions.isOutdated(session)));
        server.ask(1, "EXEC");
        assertThat(dirty).containsOnly(false);
    }

    @Test
    void aRejectedExecKeepsTheCodeOfAnyErrorButErr() {
        server.ask(1, "MULTI");
        assertThat(transactions.refused(session, Bytes.of("Exec"), Reply.error("MISCONF the ERR of the disk")))
                .isEqualTo(Reply.error("EXECABORT Transaction discarded because of: MISCONF the ERR of the disk"));
        assertThat(transactions.queued(session)).isEqualTo(-1);
    }

    @Test
    void aBugInAQueuedCommandStillEndsTheTransaction() {
        server.ask(1, "MULTI");
        transactions.queue(session, Command.named("bug").runs((_, _) -> {
            throw new IllegalStateException("a bug in a command");
        }), Request.of("BUG"));
        assertThatThrownBy(() -> server.ask(1, "EXEC")).isInstanceOf(IllegalStateException.class);
        assertThat(transactions.queued(session)).isEqualTo(-1);
        assertThat(session.mayBlock()).isTrue();
    }

    /// The gates decide by these flags. EXEC lacks ALLOW_BUSY, or it could run in the middle of a slow script.
    @Test
    void theRowsHaveTheirFlagsAndKeys() {
        assertThat(transactions.commands()).allSatisfy(row -> assertThat(row.flags().stream().map(CommandFlag::wireName))
                .containsExactlyInAnyOrder(("noscript loading stale own_database "
                        + (row.name().equals("exec") ? "skip_slowlog" : "fast allow_busy")).split(" ")));
        assertThat(new CommandTable(transactions.commands()).named(Bytes.of("watch")).orElseThrow()
                .keyPositions(Request.of("WATCH", "a", "b"))).contains(List.of(1, 2));
    }
}
