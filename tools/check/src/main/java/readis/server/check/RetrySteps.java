package readis.server.check;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// The steps that repeat requests whose replies depend on chance or on a timer.
///
/// @param nestedRules the rules for the steps that are repeated
record RetrySteps(StageRun run, List<Step.Rule> nestedRules) {

    /// A key that is picked only once in 1,000 tries is then missed once in 500 million runs.
    private static final int MAX_DRAWS = 20_000;

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("-- repeat these steps until they pass --",
                        step -> retry(step.nestedSteps(), run.deadline())),
                new Step.Rule("-- repeat these steps until they pass, for at most (\\d+) ms --",
                        step -> retry(step.nestedSteps(), Deadline.after(Duration.ofMillis(step.number(1))))),
                new Step.Rule("-- repeat these steps (\\d+) times --", this::repeat),
                new Step.Rule("-- repeat (.*) until it has returned all (\\d+) of (\\S+) --", this::drawAll),
                new Step.Rule("-- remove with DEL what (.*) returns, until that is nil --", step -> drain(step.text(1))));
    }

    /// `{round}` counts from 1. A report shows only the last round, so that it has room for what came before.
    private void repeat(Step.Arguments step) throws IOException {
        int firstLine = run.transcript().position();
        for (int round = 1; round <= step.number(1); round++) {
            run.transcript().endRoundFrom(firstLine);
            run.transcript().add("(round " + round + ")");
            run.values().bind("round", round);
            run.perform(step.nestedSteps(), nestedRules);
        }
        run.transcript().add("(all rounds passed)");
    }

    /// The last attempt begins after the deadline, so a pause of the checker cannot cost the program its time.
    private void retry(List<Step> steps, Deadline deadline) throws IOException {
        int firstLine = run.transcript().position();
        while (true) {
            run.transcript().removeFrom(firstLine);
            boolean isLast = deadline.isOver();
            try {
                run.perform(steps, nestedRules);
                return;
            } catch (StageFailure failure) {
                if (isLast) {
                    throw new StageFailure("The steps did not pass " + deadline.within() + ". In the last attempt:\n"
                            + failure.getMessage());
                }
                Deadline.pause(Deadline.POLL_MILLIS);
            }
        }
    }

    /// Empties a program that has loaded a snapshot from its owner's folder, without a command that it may lack.
    private void drain(String command) throws IOException {
        Link link = run.target().client(1);
        Deadline deadline = Deadline.after(run.checker().timeout().multipliedBy(4));
        while (!deadline.isOver()) {
            Received key = link.ask(run.encode(command), run.deadline());
            key.require("The reply to " + command, actual -> actual instanceof Reply.Bulk ? actual : Reply.NULL);
            if (!(key.reply() instanceof Reply.Bulk)) {
                return;
            }
            link.ask(Resp.encode(List.of("DEL", Resp.text(key.reply()))), run.deadline()).require(
                    "The reply to DEL `" + Resp.escape(Resp.text(key.reply())) + "`, which " + command + " has returned,",
                    _ -> Reply.integer(1));
        }
        throw new StageFailure("Not all keys could be deleted " + deadline.within() + ". Was a large snapshot loaded?");
    }

    private void drawAll(Step.Arguments step) throws IOException {
        List<Reply> allowed = IntStream.rangeClosed(1, step.number(2))
                .mapToObj(i -> Resp.bulk(run.values().expand(step.text(3).replace("{i}", String.valueOf(i))))).toList();
        Set<Reply> missing = new HashSet<>(allowed);
        Deadline deadline = Deadline.after(run.checker().timeout().multipliedBy(4));
        for (int draws = 0; !missing.isEmpty(); draws++) {
            if (draws == MAX_DRAWS || deadline.isOver()) {
                throw new StageFailure("After %s requests, %s of the %s values had never been returned.".formatted(
                        draws, missing.size(), allowed.size()));
            }
            Received received = run.target().client(1).ask(run.encode(step.text(1)), run.deadline());
            received.require("The reply, which may be any of the " + allowed.size() + " values,",
                    actual -> allowed.contains(actual) ? actual : allowed.getFirst());
            missing.remove(received.reply());
        }
    }
}
