package readis.server.check;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import readis.protocol.Reply;

/// The steps that send a command, and perform their nested steps only for some replies. A stage can thus cover the commands
/// of other tracks and later chapters without requiring them.
///
/// @param nestedRules the rules for the nested steps
record ConditionalSteps(StageRun run, List<Step.Rule> nestedRules) {

    List<Step.Rule> rules() {
        return List.of(
                rule("-- unless (.*) is an error --", reply -> !(reply instanceof Reply.Error)),
                rule("-- unless (.*) is an error or empty --", ConditionalSteps::hasSetting),
                rule("-- if (.*) is an error --", reply -> reply instanceof Reply.Error));
    }

    /// No stage specifies CONFIG GET for an unknown setting, so the reply may also be its name with nil or an empty value.
    private static boolean hasSetting(Reply reply) {
        return !Resp.text(Expectation.item(reply, 1)).isEmpty();
    }

    private Step.Rule rule(String syntax, Predicate<Reply> applies) {
        return new Step.Rule(syntax, step -> performIf(step, applies));
    }

    private void performIf(Step.Arguments step, Predicate<Reply> applies) throws IOException {
        if (applies.test(run.ask(step.text(1)).reply())) {
            run.perform(step.nestedSteps(), nestedRules);
        } else {
            run.transcript().skip();
        }
    }
}
