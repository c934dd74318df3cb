package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// The steps in which several clients send requests at the same time, each from its own thread.
///
/// A client waits for each reply before it sends the next request, because pipelining is taught only by a later track.
/// In a command and its reply, `{client}` is the number of the client, and `{i}` counts its requests from 1.
final class ParallelSteps implements Closeable {

    /// A slow server gets fewer requests instead of a stage that takes minutes.
    private static final Duration MAX_DURATION = Duration.ofSeconds(2);

    /// @param sent completes with the number of requests, or with the first wrong reply
    private record Sender(int client, CompletableFuture<Integer> sent) {
    }

    private final StageRun run;
    /// How often the current senders have received each reply, in its printed form.
    private final Map<String, Integer> replyCounts = new ConcurrentHashMap<>();
    private List<Sender> senders = List.of();
    private volatile boolean isStopped;

    ParallelSteps(StageRun run) {
        this.run = run;
        run.values().bind("client", "{client}");
    }

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("-- clients? (\\d)(?: to (\\d) each)? sends? (.*) up to (\\d+) times --", this::sendMany),
                new Step.Rule("-- each sends (.*) as often --", this::sendAsOften),
                new Step.Rule("-- clients (\\d) to (\\d) keep sending (.*) --", this::keepSending),
                new Step.Rule("-- they stop --", _ -> stop()),
                new Step.Rule("-- no reply to the repeated request came twice --", _ -> expectDistinctReplies()));
    }

    private void sendMany(Step.Arguments step) throws IOException {
        List<Integer> clients = connect(step);
        Deadline end = Deadline.after(MAX_DURATION);
        int limit = step.number(4);
        resetSenders();
        for (int client : clients) {
            senders.add(start(client, step.text(3), step.body(), this::countReply, sent -> sent < limit && !end.isOver()));
        }
        finish();
    }

    private void sendAsOften(Step.Arguments step) throws IOException {
        List<Sender> earlier = senders;
        Deadline end = Deadline.after(run.checker().timeout().plus(MAX_DURATION));
        resetSenders();
        for (Sender sender : earlier) {
            int count = sender.sent().join();
            IntPredicate continues = sent -> sent < count && !end.isOver();
            senders.add(start(sender.client(), step.text(1), step.body(), this::countReply, continues));
        }
        finish();
    }

    /// Returns once every client has had a reply, so that they are all busy during the next step.
    /// Their replies are not kept, because nothing limits their number.
    private void keepSending(Step.Arguments step) throws IOException {
        isStopped = false;
        resetSenders();
        for (int client : connect(step)) {
            CompletableFuture<Integer> firstReply = new CompletableFuture<>();
            Sender sender = start(client, step.text(3), step.body(), _ -> { }, sent -> {
                firstReply.complete(sent);
                return !isStopped;
            });
            senders.add(sender);
            CompletableFuture.anyOf(firstReply, sender.sent().exceptionally(_ -> 0)).join();
        }
    }

    private void resetSenders() {
        senders = new ArrayList<>();
        replyCounts.clear();
    }

    private void stop() {
        isStopped = true;
        finish();
    }

    private List<Integer> connect(Step.Arguments step) throws IOException {
        List<Integer> clients = IntStream.rangeClosed(step.number(1), step.number(step.text(2) == null ? 1 : 2)).boxed()
                .toList();
        for (int client : clients) {
            run.target().client(client);
        }
        return clients;
    }

    /// @param continues whether to send another request, given how many were answered
    private Sender start(int client, String command, List<String> reply, Consumer<Reply> onReply, IntPredicate continues)
            throws IOException {
        Link link = run.target().client(client);
        Values values = run.values().copyFor(command + " " + String.join(" ", reply));
        values.bind("client", client);
        return new Sender(client, CompletableFuture.supplyAsync(() -> {
            int sent = 0;
            do {
                values.bind("i", ++sent);
                onReply.accept(ask(link, values, command, reply));
            } while (continues.test(sent));
            return sent;
        }, task -> Thread.ofPlatform().daemon().start(task)));
    }

    private Reply ask(Link link, Values values, String command, List<String> reply) {
        Received received = link.ask(Resp.encode(values.words(command)), run.deadline());
        Expectation expectation = new ReplyNotation(values).parse(reply);
        if (!received.satisfies(expectation)) {
            String pattern = values.show(String.join(" ", reply));
            received.require("The reply to request %s of client %s, `%s`, which should match `%s`,".formatted(
                    values.of("i"), values.of("client"), values.show(command), pattern), expectation);
        }
        return received.reply();
    }

    private void countReply(Reply reply) {
        replyCounts.merge(String.join(" ", Resp.show(reply)), 1, Integer::sum);
    }

    private void expectDistinctReplies() {
        replyCounts.forEach((reply, count) -> {
            if (count > 1) {
                throw new StageFailure("Each request must get a different reply, but %s got %s.".formatted(count, reply));
            }
        });
    }

    /// Waits for the clients, and binds `{total}` to the number of their requests.
    private void finish() {
        try {
            int total = senders.stream().mapToInt(sender -> sender.sent().join()).sum();
            run.values().bind("total", total);
            run.transcript().add("(" + total + " requests in total)");
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof StageFailure failure ? failure : failed;
        }
    }

    @Override
    public void close() {
        isStopped = true;
    }
}
