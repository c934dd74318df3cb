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

    /// Fails at an error reply, and [ModelSequences] then leaves out the sequence that it sets up.
    static final String PREREQUISITES = "-- skip this part if one of these is an error --";

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule(PREREQUISITES, step -> requireCommands(step.body())),
                rule("-- unless (.*) is an error --", reply -> !(reply instanceof Reply.Error)),
                rule("-- unless (.*) is an error or empty --", ConditionalSteps::hasSetting),
                rule("-- if (.*) is an error --", reply -> reply instanceof Reply.Error));
    }

    private void requireCommands(List<String> commands) throws IOException {
        for (String command : commands) {
            if (run.ask(command).reply() instanceof Reply.Error) {
                throw new StageFailure("The program refuses `" + command + "`.");
            }
        }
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
