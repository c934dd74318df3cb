package readis.server.check;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.server.nodes.TemporaryFolder;

/// Differential testing: sends the same random commands to the program and to Readis, and shrinks the first sequence on
/// which they disagree. Every attempt uses new keys and connections, so the program needs no FLUSHALL.
final class RandomSequences {

    private static final int LENGTH = 30;
    /// Independent of `--timeout`: a slow start of Readis is not the program's fault.
    private static final Duration REFERENCE_TIMEOUT = Duration.ofMinutes(1);

    private record Request(int client, String command) {
    }

    /// @param length how many requests were sent
    private record Difference(int length, Transcript transcript, String message) {
    }

    private final StageRun run;
    private boolean needsRestart;

    RandomSequences(StageRun run) {
        this.run = run;
    }

    List<Step.Rule> rules() {
        return List.of(new Step.Rule("-- compare (\\d+) random sequences from (\\d) clients? with Readis --", this::search));
    }

    private void search(Step.Arguments step) throws IOException {
        run.target().client(1);
        try (TemporaryFolder folder = TemporaryFolder.create(); Target reference = startReference(folder.path())) {
            for (int i = 0; i < step.number(1); i++) {
                List<Request> sequence = Stream.generate(() -> generate(step.number(2), step.body())).limit(LENGTH).toList();
                Optional<Difference> difference = attempt(sequence, reference);
                if (difference.isPresent()) {
                    throw shrink(sequence.subList(0, difference.get().length()), difference.get(), reference);
                }
            }
        }
    }

    private Target startReference(Path folder) throws IOException {
        List<String> flags = List.of("--bind", Target.HOST, "--dir", folder.toString());
        return new Target(run.checker().reference().start(flags, OutputStream.nullOutputStream()), REFERENCE_TIMEOUT);
    }

    /// Picks a template, and one of the `a|b` alternatives for each of its words.
    private Request generate(int clients, List<String> templates) {
        return new Request(1 + run.random().nextInt(clients), Stream.of(pick(templates).split(" "))
                .map(word -> pick(List.of(word.split("\\|")))).collect(Collectors.joining(" ")));
    }

    private String pick(List<String> choices) {
        return choices.get(run.random().nextInt(choices.size()));
    }

    private StageFailure shrink(List<Request> sequence, Difference first, Target reference) {
        Deadline budget = Deadline.after(run.checker().timeout().multipliedBy(2));
        List<Difference> found = new ArrayList<>(List.of(first));
        Shrinker.shrink(sequence, shorter -> !budget.isOver() && attempt(shorter, reference).map(found::add).orElse(false));
        run.transcript().add("-- shrunk from %d commands to %d --".formatted(first.length(), found.getLast().length()));
        found.getLast().transcript().text().lines().forEach(run.transcript()::add);
        return new StageFailure(found.getLast().message());
    }

    private Optional<Difference> attempt(List<Request> sequence, Target reference) {
        try {
            if (needsRestart) {
                run.restart();
                needsRestart = false;
            }
            run.target().disconnectAll();
            reference.disconnectAll();
            return compare(sequence, reference);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private Optional<Difference> compare(List<Request> sequence, Target reference) throws IOException {
        Values values = new Values(run.random());
        Transcript transcript = new Transcript();
        for (int i = 0; i < sequence.size(); i++) {
            Request request = sequence.get(i);
            String bytes = Resp.encode(values.words(request.command()));
            Reply model = askReference(reference, request.client(), bytes);
            Received received = ask(run.target().client(request.client()), bytes, run.deadline());
            transcript.add((request.client() == 1 ? "> " : request.client() + "> ") + values.show(request.command()));
            transcript.add(received.reply());
            if (!received.satisfies(actual -> nearest(model, actual))) {
                needsRestart = !received.isComplete();
                StageFailure failure = received.mismatch("The last reply", Resp.encode(nearest(model, received.reply())));
                return Optional.of(new Difference(i + 1, transcript, failure.getMessage()));
            }
        }
        return Optional.empty();
    }

    private static Reply askReference(Target reference, int client, String request) throws IOException {
        try {
            Received received = ask(reference.client(client), request, Deadline.after(REFERENCE_TIMEOUT));
            received.require("Its reply", actual -> actual);
            return received.reply();
        } catch (StageFailure failed) {
            throw new IOException("the Readis server for the comparison failed. " + failed.getMessage(), failed);
        }
    }

    private static Received ask(Link link, String request, Deadline deadline) {
        link.send(request, deadline);
        return link.receive(deadline);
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
