package readis.server.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import readis.protocol.Reply;

/// The steps in which client 1 goes through all keys.
record KeySteps(StageRun run) {

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule("-- iterate with (SCAN .*), in at least (\\d+) calls --",
                        step -> iterate(step, step.number(2))),
                new Step.Rule("-- iterate with (SCAN .*) --", step -> iterate(step, 1)),
                new Step.Rule("-- remove with DEL what (KEYS .*) returns --", step -> removeAll(step.text(1))));
    }

    /// Follows the cursor until it is 0. The body is the array of all keys that were returned, without repetitions.
    private void iterate(Step.Arguments step, int minCalls) throws IOException {
        List<String> request = new ArrayList<>(run.values().words(step.text(1)));
        Set<Reply> keys = new LinkedHashSet<>();
        Deadline deadline = Deadline.after(run.checker().timeout().multipliedBy(2));
        int calls = 0;
        do {
            if (deadline.isOver()) {
                throw new StageFailure("The cursor did not return to 0 " + deadline.within() + ".");
            }
            Received received = run.target().client(1).ask(Resp.encode(request), run.deadline());
            received.require("The reply for the cursor " + Resp.escape(request.get(1))
                    + ", which must be a cursor and an array of keys,", KeySteps::nearestPage);
            request.set(1, received.word(0));
            keys.addAll(Resp.items(Expectation.item(received.reply(), 1)));
            calls++;
        } while (!request.get(1).equals("0"));
        Reply all = new Reply.Array(List.copyOf(keys));
        run.transcript().add(all);
        new Received(all, Resp.encode(all), "").require("The array of all keys that SCAN has returned",
                run.expectation(step.body()));
        if (calls < minCalls) {
            throw new StageFailure(("The iteration ended too early, at call %s. COUNT must limit the work of each call, "
                    + "however few keys match.").formatted(calls));
        }
    }

    private static Reply nearestPage(Reply actual) {
        Reply cursor = Expectation.item(actual, 0);
        return Reply.array(cursor instanceof Reply.Bulk ? cursor : Resp.bulk("0"),
                new Reply.Array(Resp.items(Expectation.item(actual, 1))));
    }

    /// Empties a program that has loaded a snapshot from its owner's folder, and may not accept `--dir` yet.
    private void removeAll(String command) throws IOException {
        for (Reply key : Resp.items(run.ask(command).reply())) {
            run.target().client(1).ask(Resp.encode(List.of("DEL", Resp.text(key))), run.deadline())
                    .requireAny("The reply to DEL");
        }
    }
}
