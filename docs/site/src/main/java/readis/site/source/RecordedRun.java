package readis.site.source;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static readis.site.Frame.escaped;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.site.Markdown;
import readis.site.recording.Lines;
import readis.site.recording.Recording;
import readis.site.recording.Recording.Step;

/// Shows a [Story]'s recording on its guided path.
///
/// Every step is in the HTML, beside its statement. The first moment is visible, and `path.js` switches to the others.
record RecordedRun(Story story, Recording recording) {

    /// A statement that ran more often in a moment shows only its first executions and its last, until the reader steps.
    private static final int MOST_EXECUTIONS_SHOWN = 4;
    private static final String LEGEND = """
            <p class="legend">Below, the statements that ran in this moment are marked. Beside each are its position in the
            run (#) and its values: a variable as the statement began, <code>→</code> its new value if it changed, and the
            results of calls, except those into the JDK.</p>
            """;

    /// @param number from 1 within its moment
    private record Execution(int number, Step step) {
    }

    private List<Execution> executions(int moment, Member method) {
        List<Step> steps = steps(moment);
        return IntStream.range(0, steps.size()).mapToObj(index -> new Execution(index + 1, steps.get(index)))
                .filter(execution -> isIn(execution.step(), method)).toList();
    }

    private List<Step> steps(int moment) {
        return recording.steps().stream().filter(step -> step.moment() == moment).toList();
    }

    private static boolean isIn(Step step, Member method) {
        return step.lines().file().equals(method.file().path()) && method.lines().contains(step.lines().first());
    }

    /// The moments that began before the test ended.
    private List<Integer> moments() {
        return recording.steps().stream().map(Step::moment).distinct().toList();
    }

    /// The moment that the page shows first: where the run ends, if the example has failed.
    private int opening() {
        return recording.problem().isPresent() ? recording.steps().getLast().moment() : moments().getFirst();
    }

    private String hiddenUnlessOpening(int moment) {
        return moment == opening() ? "" : " hidden";
    }

    /// What went wrong and where, in plain text; empty if the example has passed.
    List<String> problem() {
        return Stream.concat(recording.problem().stream(), recording.failedStatement().map(this::place).stream()).toList();
    }

    private String place(Lines failed) {
        SourceFile test = story.test().file();
        String moment = IntStream.range(0, story.moments().size())
                .filter(index -> story.moments().get(index).method().lines().contains(failed.first()))
                .mapToObj(index -> "In the moment \"%s\"".formatted(name(index))).findFirst().orElse("Outside the moments");
        return "%s, at %s:%s: %s".formatted(moment, test.name(), failed.first(),
                IntStream.rangeClosed(failed.first(), failed.last()).mapToObj(test::line).collect(joining(" ")));
    }

    String section(LinkedCode code, Hrefs hrefs) {
        String problem = problem().isEmpty() ? "" : "<div class=\"broken\" id=\"failure\">%s%s</div>\n".formatted(
                problem().stream().map(text -> "<p>" + escaped(text) + "</p>").collect(joining()),
                moments().isEmpty() ? "" : "<p>The run ends there. A moment's text describes the unedited code.</p>");
        String choices = moments().stream().map(moment -> "<button data-choose=\"%s\">%s</button>"
                .formatted(moment, title(moment))).collect(joining("\n", "<p class=\"controls\" hidden>", "</p>\n"));
        String run = choices + moments().stream().map(moment -> moment(moment, code, hrefs)).collect(joining()) + LEGEND;
        return "<section id=\"example\">\n<h2>The example: %s</h2>\n%s%s%s</section>\n".formatted(
                Hrefs.link(hrefs.to(story.test().file()), story.test().name()), Markdown.html(story.test().comment()),
                problem, moments().isEmpty() ? "" : run);
    }

    private String title(int moment) {
        return escaped(name(moment));
    }

    /// With its position in the run, unless the recording ended before it.
    private String name(int moment) {
        String number = moments().contains(moment) ? (moments().indexOf(moment) + 1) + ". " : "";
        return number + story.moments().get(moment).name();
    }

    private String moment(int moment, LinkedCode code, Hrefs hrefs) {
        Member method = story.moments().get(moment).method();
        CodeListing listing = code.forExcerpt(method.file(), hrefs);
        mark(listing, method);
        recording.failedStatement().ifPresent(failed -> {
            IntStream.rangeClosed(failed.first(), failed.last()).forEach(line -> listing.mark(line, "failed"));
            listing.note(failed.first(), "<b>The example fails here:</b>");
        });
        List<Integer> body = IntStream.range(method.line() + 1, method.lastLine()).boxed().toList();
        String calls = steps(moment).stream().flatMap(step -> story.methods().stream().filter(shown -> isIn(step, shown)))
                .distinct().map(shown -> Hrefs.link(hrefs.to(shown), shortName(shown))).collect(joining(", "));
        return """
                <div class="moment" data-moment="%s"%s>
                <h3>%s</h3>
                %s%s<p class="in-source">On this path, it runs %s.</p>
                </div>
                """.formatted(moment, hiddenUnlessOpening(moment), title(moment),
                Markdown.html(story.moments().get(moment).text()),
                listing.excerpt(body, hrefs.to(method.file()), "after-moment-" + moment),
                calls.isEmpty() ? "nothing" : calls);
    }

    /// With its class and parameters, if the path has another method of that name.
    private String shortName(Member method) {
        long namesakes = story.methods().stream().filter(other -> other.isCalled(method.simpleName())).count();
        return namesakes > 1 ? method.name() + method.parameters() : method.simpleName();
    }

    /// The bar that stays in view below the listings. It needs JavaScript, which reveals it.
    String controls() {
        return moments().isEmpty() ? "" : """
                <div id="player" class="controls" role="group" aria-label="The run" data-run="%s" hidden>
                <select aria-label="Moment">%s</select>
                <button id="whole-moment">Whole moment</button>
                <span><button data-move="-1">← Previous</button> <button data-move="1">Next →</button></span>
                <span role="status"></span>
                </div>
                """.formatted(recording.toString().hashCode(), moments().stream()
                .map(moment -> "<option value=\"%s\">%s".formatted(moment, title(moment))).collect(joining()));
    }

    /// Adds the steps that ran in a method to its listing.
    void mark(CodeListing listing, Member method) {
        for (int moment : moments()) {
            executions(moment, method).stream().collect(groupingBy(execution -> execution.step().lines()))
                    .forEach((lines, executions) -> mark(listing, moment, lines, executions));
        }
    }

    private void mark(CodeListing listing, int moment, Lines lines, List<Execution> executions) {
        if (moment == opening()) {
            IntStream.rangeClosed(lines.first(), lines.last()).forEach(line -> listing.mark(line, "ran"));
        }
        Collection<Execution> summary = summary(executions);
        String count = executions.size() > summary.size() ? "<i>%s steps here</i>".formatted(executions.size()) : "";
        String steps = executions.stream().map(each -> html(each, summary.contains(each))).collect(joining());
        listing.beside(lines.last(), "<small class=\"values\" data-moment=\"%s\" data-lines=\"%s\"%s>%s%s</small>".formatted(
                moment, lines.last() - lines.first() + 1, hiddenUnlessOpening(moment), steps, count));
    }

    /// A few executions with different values.
    private static List<Execution> summary(List<Execution> executions) {
        Set<Step> seen = new HashSet<>();
        List<Execution> different = new ArrayList<>(executions);
        different.removeIf(execution -> !seen.add(execution.step()));
        if (different.size() > MOST_EXECUTIONS_SHOWN) {
            different.subList(MOST_EXECUTIONS_SHOWN - 1, different.size() - 1).clear();
        }
        return different;
    }

    private static String html(Execution execution, boolean isInSummary) {
        Step step = execution.step();
        String node = step.node().isEmpty() ? "" : " <em>on %s</em>".formatted(escaped(step.node()));
        String values = step.values().stream()
                .map(value -> " <span>%s <b>%s</b></span>".formatted(escaped(value.label()), escaped(value.text())))
                .collect(joining());
        return "<samp data-step=\"%1$s\" class=\"%2$s %3$s\"><i>#%1$s</i>%4$s%5$s</samp>".formatted(execution.number(),
                isInSummary ? "summary" : "", step.isEntry() ? "entry" : "", node, values);
    }
}
