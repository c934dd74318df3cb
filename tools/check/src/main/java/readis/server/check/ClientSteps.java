package readis.server.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// The steps in which the checker is an ordinary client.
final class ClientSteps {

    /// A timer may fire slightly early by the checker's clock.
    private static final long TIMER_SLACK_MILLIS = 20;
    /// A client that no stage with waiting clients uses for anything else.
    private static final int BYSTANDER = 9;

    private final StageRun run;
    private long lastRequestNanos;

    ClientSteps(StageRun run) {
        this.run = run;
        run.values().bind("i", "{i}");
    }

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("> (.*)", step -> request(1, step.text(1), step.body())),
                new Step.Rule("(\\d)> (.*)", step -> request(step.number(1), step.text(2), step.body())),
                new Step.Rule("-- client (\\d) connects --", step -> run.target().client(step.number(1))),
                new Step.Rule("-- client (\\d) disconnects --", step -> run.target().disconnect(step.number(1))),
                new Step.Rule("-- client (\\d) receives --", step -> expect(step.number(1), step.body())),
                new Step.Rule("-- client (\\d) receives in any order --", this::expectInAnyOrder),
                new Step.Rule("-- client (\\d) (?:waits|receives nothing more) --", step -> expectSilence(step.number(1))),
                new Step.Rule("-- client (\\d) waits in (.*) --", step -> startWaiting(step.number(1), step.text(2))),
                new Step.Rule("-- that took at least (\\d+) ms --", step -> expectDelay(step.number(1))),
                new Step.Rule("-- repeat (.*) until the reply is --", step -> poll(step.text(1), step.body())),
                new Step.Rule("-- split (.*) at every byte --", step -> split(run.encode(step.text(1)), step.body())),
                new Step.Rule("-- client (\\d) sends the (first|second) half of (.*) --", this::sendHalf),
                new Step.Rule("-- client (\\d) pipelines (\\d+) times (.*) --", this::pipeline),
                new Step.Rule("-- client (\\d) receives (\\d+) times --", this::expectMany));
    }

    /// Redis replies LOADING while it reads its files, and clients try again.
    private void request(int client, String command, List<String> reply) throws IOException {
        if (reply.isEmpty()) {
            send(client, run.encode(command));
        } else {
            check(client, repeatWhile(client, command, ClientSteps::isLoading), reply);
        }
    }

    private void poll(String command, List<String> reply) throws IOException {
        Predicate<Received> isWrong = received -> received.isComplete() && !received.satisfies(run.expectation(reply));
        Received last = repeatWhile(1, command, isWrong);
        if (isWrong.test(last)) {
            run.transcript().add("(that reply did not come " + run.deadline().within() + "; the last one follows)");
        }
        check(1, last, reply);
    }

    private Received repeatWhile(int client, String command, Predicate<Received> isTooEarly) throws IOException {
        Link link = run.target().client(client);
        Deadline deadline = run.deadline();
        Received received;
        do {
            send(client, run.encode(command));
            if (command.startsWith("PSYNC")) {
                link.skipKeepAlives(deadline);
            }
            received = link.receive(run.deadline());
        } while (isTooEarly.test(received) && deadline.allowsRetry());
        return received;
    }

    private void send(int client, String bytes) throws IOException {
        Link link = run.target().client(client);
        lastRequestNanos = System.nanoTime();
        link.send(bytes, run.deadline());
    }

    private void expect(int client, List<String> reply) throws IOException {
        check(client, run.target().client(client).receive(run.deadline()), reply);
    }

    /// The body is an array of the messages.
    private void expectInAnyOrder(Step.Arguments step) throws IOException {
        List<Reply> missing = new ArrayList<>(Resp.items(run.expectation(step.body()).nearest(Reply.NONE)));
        while (!missing.isEmpty()) {
            Received received = run.target().client(step.number(1)).receive(run.deadline());
            run.transcript().add(received.reply());
            received.require("The message to client " + step.number(1),
                    actual -> missing.contains(actual) ? actual : missing.getFirst());
            missing.remove(received.reply());
        }
    }

    private void check(int client, Received received, List<String> reply) {
        run.transcript().add(received.reply());
        if (ReplyNotation.hasChoice(reply)) {
            received.requireOneOf("The reply to client " + client, run.expectation(reply),
                    reply.stream().map(run.values()::show).map(ReplyNotation::inWords).toList());
            return;
        }
        boolean isPattern = reply.size() == 1 && reply.getFirst().matches("\\((has line|current id).*|.*\\.\\.\\.");
        String pattern = isPattern && !received.isDropped()
                ? ", which should match `" + run.values().show(reply.getFirst()) + "`," : "";
        received.require("The reply to client " + client + pattern, run.expectation(reply));
    }

    private void expectSilence(int client) throws IOException {
        String bytes = run.target().client(client).take(Link.MAX_MESSAGE, Deadline.forSilence());
        if (!bytes.isEmpty()) {
            throw new StageFailure("Client " + client + " should receive nothing here.\n" + ByteDiff.draw("", bytes));
        }
    }

    /// The first PING shows that the program has accepted the client, and the second that it has had a turn to read the
    /// command. So even on a busy machine, clients begin to wait in the order of the steps.
    private void startWaiting(int client, String command) throws IOException {
        ping(client, "The reply to a PING that client " + client + " sends first");
        send(client, run.encode(command));
        ping(BYSTANDER, "The reply to another client's PING");
        expectSilence(client);
    }

    private void ping(int client, String subject) throws IOException {
        repeatWhile(client, "PING", ClientSteps::isLoading).require(subject, run.expectation(List.of("PONG")));
    }

    private static boolean isLoading(Received received) {
        return received.bytes().startsWith("-LOADING");
    }

    private void expectDelay(int millis) {
        long elapsed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastRequestNanos);
        if (elapsed < millis - TIMER_SLACK_MILLIS) {
            throw new StageFailure("The reply came after %s ms, before the timeout of %s ms.".formatted(elapsed, millis));
        }
    }

    private void split(String request, List<String> reply) throws IOException {
        for (int cut = 1; cut < request.length(); cut++) {
            String first = request.substring(0, cut);
            sendPieces(List.of(first, request.substring(cut)))
                    .require("With a pause after \"" + Resp.escape(first) + "\", the reply", run.expectation(reply));
        }
        Received last = sendPieces(request.chars().mapToObj(Character::toString).toList());
        last.require("With a pause after every byte, the reply", run.expectation(reply));
        run.transcript().add(last.reply());
    }

    private Received sendPieces(List<String> pieces) throws IOException {
        for (String piece : pieces) {
            run.target().client(1).sendSeparately(piece, run.deadline());
        }
        return run.target().client(1).receive(run.deadline());
    }

    private void sendHalf(Step.Arguments step) throws IOException {
        String request = run.encode(step.text(3));
        int half = request.length() / 2;
        send(step.number(1), step.text(2).equals("first") ? request.substring(0, half) : request.substring(half));
    }

    private void pipeline(Step.Arguments step) throws IOException {
        send(step.number(1), IntStream.rangeClosed(1, step.number(2))
                .mapToObj(i -> run.encode(numbered(step.text(3), i))).collect(Collectors.joining()));
    }

    /// All replies share one deadline, so a program that trickles them cannot stretch the stage to hours.
    private void expectMany(Step.Arguments step) throws IOException {
        Deadline deadline = Deadline.after(run.checker().timeout().multipliedBy(2));
        for (int i = 1; i <= step.number(2); i++) {
            run.target().client(step.number(1)).receive(deadline).require("Reply " + i + " of " + step.number(2),
                    run.expectation(List.of(numbered(step.body().getFirst(), i))));
        }
        run.transcript().add(run.values().show(step.body().getFirst()));
    }

    private static String numbered(String template, int i) {
        return template.replace("{i}", String.valueOf(i));
    }
}
