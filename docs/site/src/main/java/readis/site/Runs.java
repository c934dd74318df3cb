package readis.site;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HtmlBlock;
import readis.simulation.Run;
import readis.simulation.Script;
import readis.simulation.Simulation;
import readis.site.recording.EndlessLoop;

/// The simulated runs in the book. A fence `simulation NAME` holds a script, and the site shows its run below it. Runs are
/// simulated when the site is written, so they always show the current servers.
final class Runs {

    private static final Duration LONGEST_SIMULATION = Duration.ofSeconds(30);
    private static final Pattern INFO = Pattern.compile("simulation ([a-z0-9-]+)");
    private static final String FIGURE = """
            <figure class="run"><iframe src="%1$s" title="The run of %2$s" loading="lazy"></iframe>
            <figcaption>Click a row, then step with the arrow keys. <a href="%1$s">Open at full size</a></figcaption>
            </figure>
            """;

    private static final Set<Run.Kind> PRINTED = EnumSet.of(Run.Kind.STEP, Run.Kind.REPLY, Run.Kind.EXPLANATION,
            Run.Kind.LOST, Run.Kind.STALE, Run.Kind.VIOLATION);

    private final Map<String, Run> runsByScript = new HashMap<>();
    private final Map<Path, String> viewers = new TreeMap<>();

    /// Inserts a frame with the viewer after each script of `page`.
    void embed(BookPage page) throws IOException {
        for (FencedCodeBlock script : scripts(page)) {
            String name = name(script).orElseThrow();
            Path address = Path.of("runs", name + ".html");
            viewers.put(address, run(script).html());
            insertAfter(script, FIGURE.formatted(Address.link(page.address(), address), name));
        }
    }

    /// Inserts a table of the run's main events after each script of `page`, for paper. Time counts from the first step.
    void embedResults(BookPage page) {
        for (FencedCodeBlock script : scripts(page)) {
            List<Run.Event> events = run(script).events().stream().dropWhile(event -> event.kind() != Run.Kind.STEP)
                    .filter(event -> PRINTED.contains(event.kind())).toList();
            StringBuilder table = new StringBuilder(
                    "<table class=\"results\"><thead><tr><th>ms<th>node"
                            + "<th>the run, which ends by healing all faults</thead>\n");
            for (Run.Event event : events) {
                table.append("<tr class=\"%s\"><td>%s<td>%s<td>%s\n".formatted(event.kind().name().toLowerCase(Locale.ROOT),
                        event.time() - events.getFirst().time(), Frame.escaped(event.node()), Frame.escaped(event.text())));
            }
            insertAfter(script, table.append("</table>").toString());
        }
    }

    /// The page of each run, by its address in the site.
    Map<Path, String> viewers() {
        return viewers;
    }

    private Run run(FencedCodeBlock script) {
        return runsByScript.computeIfAbsent(script.getLiteral(), text -> simulate(name(script).orElseThrow(), text));
    }

    /// The simulated servers have the reader's edits, so they run in a thread that can be abandoned.
    private static Run simulate(String name, String script) {
        FutureTask<Run> run = new FutureTask<>(() -> Simulation.run(Script.parse(script)));
        try {
            Optional<String> loop = EndlessLoop.await(Thread.ofPlatform().daemon().start(run), LONGEST_SIMULATION);
            if (loop.isPresent()) {
                throw new IllegalArgumentException("the simulation %s %s".formatted(name, loop.get()));
            }
            return run.get();
        } catch (ExecutionException failed) {
            throw new IllegalArgumentException("the simulation %s fails: %s, in %s".formatted(name, failed.getCause(),
                    EndlessLoop.place(List.of(failed.getCause().getStackTrace()))), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while simulating " + name, interrupted);
        }
    }

    private static void insertAfter(FencedCodeBlock script, String html) {
        HtmlBlock block = new HtmlBlock();
        block.setLiteral(html);
        script.insertAfter(block);
    }

    private static List<FencedCodeBlock> scripts(BookPage page) {
        return Tables.all(FencedCodeBlock.class, page.document()).stream().filter(fence -> name(fence).isPresent()).toList();
    }

    private static Optional<String> name(FencedCodeBlock fence) {
        return Optional.of(INFO.matcher(fence.getInfo())).filter(Matcher::matches).map(info -> info.group(1));
    }
}
