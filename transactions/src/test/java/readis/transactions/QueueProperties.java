package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Gate;

/// Queueing depends neither on a command's flags nor on the size of the queue.
class QueueProperties {

    private static final List<String> CONTROL_COMMANDS = List.of("exec", "discard", "multi", "watch", "quit", "reset");

    @Property
    @Law("TRX-1")
    void onlyCommandsThatControlOrEndTheTransactionRunAtOnce(@ForAll("names") String commandAfterMulti) {
        Parlour server = Parlour.withStrings();
        server.ask(1, "MULTI");
        Request request = Request.of(commandAfterMulti.split(" ", -1));
        for (CommandFlag flag : CommandFlag.values()) {
            Command command = row(request, flag);
            Gate.Verdict verdict = server.transactions().queue(server.session(1), command, request);
            assertThat(verdict.equals(Gate.Verdict.PASS) ? "runs at once" : "is queued")
                    .as("%s after MULTI, if it has the flag %s", request, flag)
                    .isEqualTo(CONTROL_COMMANDS.contains(commandAfterMulti) ? "runs at once" : "is queued");
        }
    }

    /// The row of a command, or of a subcommand if the request has two words.
    private static Command row(Request request, CommandFlag flag) {
        Command row = Command.named(request.words().getLast().toString()).flags(flag).runs((_, _) -> Reply.OK);
        Command outer = request.size() == 1 ? row : Command.named(request.name().toString()).holds(row);
        return new CommandTable(List.of(outer)).find(request).orElseThrow();
    }

    @Provide
    Arbitrary<String> names() {
        return Arbitraries.oneOf(Arbitraries.of(CONTROL_COMMANDS), Arbitraries.of("unwatch", "ping", "echo", "select",
                "auth", "hello", "info", "publish", "subscribe", "eval", "asking", "slowlog reset", "script kill"));
    }

    @Property
    @Law("TRX-1")
    void aLongQueueRunsCompletelyAndInOrder(@ForAll("lengths") int queuedAppends) {
        Parlour server = Parlour.withStrings();
        server.ask(1, "MULTI");
        List<Reply> lengths = new ArrayList<>();
        for (long count = 1; count <= queuedAppends; count++) {
            server.ask(1, "APPEND a " + "x".repeat(250));
            lengths.add(Reply.integer(250 * count));
        }
        assertThat(server.ask(1, "EXEC")).withFailMessage("EXEC must return the length after each APPEND, in order")
                .isEqualTo(new Reply.Array(lengths));
    }

    @Provide
    Arbitrary<Integer> lengths() {
        return Arbitraries.of(300, 5000);
    }

    /// Most random values are invalid UTF-8.
    @Property(tries = 100)
    @Law("TRX-1")
    void theQueueHoldsEveryByteOfItsCommands(@ForAll @Size(max = 4) List<byte[]> values) {
        Parlour server = Parlour.withStrings();
        Transactions transactions = server.transactions();
        List<Bytes> words = values.stream().map(Bytes::owning).toList();
        Command echo = Command.named("echo").runs((_, request) -> Reply.bulk(request.word(1)));
        server.ask(1, "MULTI");
        words.forEach(word -> transactions.queue(server.session(1), echo, Request.of(List.of(Bytes.of("ECHO"), word))));

        assertThat(transactions.queued(server.session(1))).isEqualTo(values.size());
        assertThat(transactions.queuedBytes(server.session(1)))
                .isEqualTo(values.stream().mapToLong(value -> "ECHO".length() + value.length).sum());
        assertThat(server.ask(1, "EXEC")).isEqualTo(new Reply.Array(words.stream().<Reply>map(Reply::bulk).toList()));
    }

    /// No queued command blocks, and a client that is already blocked gets nothing in between.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("TRX-1")
    void blockingDoesNotReorderTheQueue(@ForAll("openings") String first, @ForAll("blockingCommands") String second) {
        assertRunsInOrder(List.of(first, second, "RPUSH a x", "LLEN a", second));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("TRX-3")
    void repeatedErrorsStopNothing(@ForAll("failingCommands") String failing) {
        assertRunsInOrder(List.of(failing, "INCR n", failing, failing, "BLPOP a 0", "INCR n", failing));
    }

    /// The reference runs the commands one by one, without blocking.
    private static void assertRunsInOrder(List<String> queue) {
        Parlour reference = new Parlour();
        reference.session(1).allowBlocking(false);
        Reply expected = new Reply.Array(queue.stream().map(line -> reference.ask(1, line)).toList());
        Parlour server = new Parlour();
        server.ask(2, "BLPOP a 0");
        server.ask(1, "MULTI");
        queue.forEach(line -> server.ask(1, line));

        assertThat(ReplyText.of(server.ask(1, "EXEC"))).as("EXEC of %s, while another client waits in BLPOP a 0", queue)
                .isEqualTo(ReplyText.of(expected));
    }

    @Provide
    Arbitrary<String> openings() {
        return Arbitraries.of("SET multi exec", "GET discard", "SELECT 1", "UNWATCH");
    }

    @Provide
    Arbitrary<String> blockingCommands() {
        return Arbitraries.of("BLPOP a 0", "BRPOP b a 1", "BLMOVE a b LEFT LEFT 0", "BLMPOP 0 1 a LEFT", "BZPOPMIN z 0",
                "BZMPOP 0 1 z MIN", "XREAD BLOCK 0 STREAMS s $");
    }

    /// They pass the checks at queue time, although some get an arity or syntax error when they run.
    @Provide
    Arbitrary<String> failingCommands() {
        return Arbitraries.of("LPOP n", "MSET a 1 b", "SET a 1 NX XX", "SELECT 99", "RENAME b c", "BLPOP a -1",
                "DEBUG ERROR EXECABORT", "DEBUG ERROR MOVED");
    }
}
