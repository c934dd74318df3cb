package readis.server.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.protocol.Reply;

/// Differential testing: sends the same random commands to the program and to Readis, and shrinks the first sequence on
/// which they disagree. Every attempt uses new keys and connections, so the program needs no FLUSHALL.
final class RandomSequences {

    static final String COMPARE = "-- compare (\\d+) random sequences from (\\d) clients? with Readis --";

    private static final int LENGTH = 30;

    private record Request(int client, String command) {
    }

    /// @param sent the requests up to the one that failed
    private record Difference(List<Request> sent, Transcript transcript, String message) {
    }

    private final StageRun run;
    private boolean needsRestart;

    RandomSequences(StageRun run) {
        this.run = run;
    }

    List<Step.Rule> rules() {
        return List.of(new Step.Rule(COMPARE, this::search));
    }

    private void search(Step.Arguments step) throws IOException {
        run.target().client(1);
        try (Reference reference = Reference.start(run.checker(), Snapshot.of(List.of()))) {
            reference.awaitLoading();
            for (int i = 0; i < step.number(1); i++) {
                List<Request> sequence = Stream.generate(() -> generate(step.number(2), step.body())).limit(LENGTH).toList();
                Optional<Difference> difference = attempt(sequence, reference);
                if (difference.isPresent()) {
                    throw shrink(difference.get(), reference);
                }
            }
        }
    }

    private Request generate(int clients, List<String> templates) {
        return new Request(1 + run.random().nextInt(clients), chooseWords(pick(templates, run.random()), run.random()));
    }

    /// Picks one of the `a|b` alternatives for each word. A name such as `<read all>` is part of one word.
    static String chooseWords(String template, RandomGenerator random) {
        return Stream.of(template.split(" (?![a-z ]+>)")).map(word -> pick(List.of(word.split("\\|")), random))
                .collect(Collectors.joining(" "));
    }

    static String pick(List<String> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private StageFailure shrink(Difference first, Reference reference) {
        Deadline budget = Deadline.after(run.checker().timeout().multipliedBy(2));
        Difference shortest = Shrinker.shrink(first, Difference::sent,
                shorter -> budget.isOver() ? Optional.empty() : attempt(shorter, reference));
        run.transcript().add("-- shrunk from %s commands to %s --".formatted(first.sent().size(), shortest.sent().size()));
        shortest.transcript().text().lines().forEach(run.transcript()::add);
        return new StageFailure(shortest.message());
    }

    private Optional<Difference> attempt(List<Request> sequence, Reference reference) {
        try {
            if (needsRestart) {
                run.restart();
                needsRestart = false;
            }
            run.target().disconnectAll();
            reference.server().disconnectAll();
            return compare(sequence, reference);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Optional<Difference> compare(List<Request> sequence, Reference reference) throws IOException {
        Values values = new Values(run.random());
        Transcript transcript = new Transcript();
        for (int i = 0; i < sequence.size(); i++) {
            Request request = sequence.get(i);
            String bytes = Resp.encode(values.words(request.command()));
            Reply model = reference.ask(request.client(), bytes);
            Received received = run.target().client(request.client()).ask(bytes, run.deadline());
            transcript.add((request.client() == 1 ? "> " : request.client() + "> ") + values.show(request.command()));
            transcript.add(received.reply());
            if (!received.satisfies(actual -> nearest(model, actual))) {
                needsRestart = !received.isComplete();
                StageFailure failure = received.mismatch("The last reply", nearest(model, received.reply()));
                return Optional.of(new Difference(sequence.subList(0, i + 1), transcript, failure.getMessage()));
            }
        }
        return Optional.empty();
    }

    /// Errors need to agree only in their first word.
    private static Reply nearest(Reply model, Reply actual) {
        return switch (model) {
            case Reply.Error _ when actual instanceof Reply.Error && code(actual).equals(code(model)) -> actual;
            case Reply.Array(List<Reply> items) -> new Reply.Array(IntStream.range(0, items.size())
                    .mapToObj(i -> nearest(items.get(i), Expectation.item(actual, i))).toList());
            default -> model;
        };
    }

    private static String code(Reply error) {
        return Resp.text(error).split(" ", 2)[0];
    }
}
