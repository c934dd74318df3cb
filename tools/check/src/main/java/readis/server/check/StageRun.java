package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;

/// The state that the steps of one stage share, and the steps that start and kill the program.
final class StageRun implements Closeable {

    private final Checker checker;
    private final RandomGenerator random;
    private final RecentOutput output;
    private final Values values;
    private final Transcript transcript;
    private final Recording recording = new Recording();
    private final List<Target> targets = new ArrayList<>();

    StageRun(Checker checker, RandomGenerator random, RecentOutput output, Transcript transcript) {
        this.checker = checker;
        this.random = random;
        this.output = output;
        this.transcript = transcript;
        values = new Values(random);
    }

    List<Step.Rule> rules() {
        return List.of(
                new Step.Rule(Step.HEADING, step -> step.body().forEach(transcript::add)),
                new Step.Rule("-- start with --port \\{port}(.*) --", step -> start(step.text(1))),
                new Step.Rule(Step.KILL, _ -> target().close()),
                new Step.Rule("-- (\\d+) ms pass --", step -> Deadline.pause(step.number(1))));
    }

    void perform(List<Step> steps, List<Step.Rule> rules) throws IOException {
        for (Step step : steps) {
            // A start is recorded once its port is known.
            if (!step.startsProgram()) {
                transcript.add(values.show(step.line()));
            }
            step.run(rules);
        }
    }

    /// Sends a command from client 1, and accepts any valid reply.
    Received ask(String command) throws IOException {
        transcript.add("> " + values.show(command));
        Received received = target().client(1).ask(encode(command), deadline());
        transcript.add(received.reply());
        received.requireAny("The reply to client 1");
        return received;
    }

    /// Starts another instance of the program, to which the following steps apply.
    void start(String flags) throws IOException {
        launch(flags);
        transcript.add(values.show("-- start with --port {port}" + flags + " --"));
    }

    /// Replaces a program that has crashed or hangs.
    void restart() throws IOException {
        target().close();
        launch("");
    }

    private void launch(String flags) throws IOException {
        List<String> arguments = values.words(flags).stream().map(word -> Bytes.ofLatin1(word).toString()).toList();
        targets.add(new Target(checker.program().start(arguments, output), checker.starts().nextTimeout(),
                checker.startTimeout()));
        values.bind("port", target().port());
    }

    Target target() {
        return targets.getLast();
    }

    /// Why the program did not start, unless it has accepted a connection at some time, even before a restart.
    Optional<NoStart> noStart() {
        return targets.stream().anyMatch(Target::hasListened) ? Optional.empty() : target().noStart();
    }

    /// The deadline of a reply that is requested now.
    Deadline deadline() {
        return Deadline.after(checker.timeout());
    }

    Expectation expectation(List<String> lines) {
        return new ReplyNotation(values).parse(lines);
    }

    /// The bytes of a command that is written with placeholders.
    String encode(String command) {
        return Resp.encode(values.words(command));
    }

    Checker checker() {
        return checker;
    }

    RandomGenerator random() {
        return random;
    }

    Values values() {
        return values;
    }

    Recording recording() {
        return recording;
    }

    Transcript transcript() {
        return transcript;
    }

    @Override
    public void close() throws IOException {
        for (Target target : targets) {
            checker.starts().record(target);
            target.close();
        }
    }
}
