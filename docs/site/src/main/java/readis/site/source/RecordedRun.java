package readis.site.source;

import static java.util.stream.Collectors.joining;
import static readis.site.Frame.escaped;
import static readis.site.source.MomentSteps.isIn;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.site.Markdown;
import readis.site.recording.Lines;
import readis.site.recording.Recording;
import readis.site.recording.Recording.Step;

/// Shows a [Story]'s recording on its guided path.
///
/// Every step is in the HTML, beside its statement. One moment is visible, and `path.js` switches to the others.
record RecordedRun(Story story, Recording recording) {

    private static final String LEGEND = """
            <p class="legend">Below, each method that runs in this moment shows one of its calls. A statement that ran is
            marked, with its position in the run (#) and its values: a variable as the statement began, <code>→</code> its
            new value, and the results of calls, except those into the JDK. An unchanged value is repeated only in a
            condition.<noscript> Without JavaScript, the marks and values are always those of %s.</noscript></p>
            """;

    private List<Step> steps(int moment) {
        return recording.steps().stream().filter(step -> step.moment() == moment).toList();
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
        String run = moments().isEmpty() ? "" : choices
                + moments().stream().map(moment -> moment(moment, code, hrefs)).collect(joining())
                + LEGEND.formatted(title(opening()));
        return "<section id=\"example\">\n<h2>The example: %s</h2>\n%s%s%s</section>\n".formatted(
                Hrefs.link(hrefs.to(story.test().file()), story.test().name()), Markdown.html(story.test().comment()),
                problem, run);
    }

    private String title(int moment) {
        return escaped(name(moment));
    }

    /// With a letter for its position in the run, unless the recording ended before it. The path's steps have the numbers.
    private String name(int moment) {
        return (moments().contains(moment) ? letter(moment) + " " : "") + story.moments().get(moment).name();
    }

    private String letter(int moment) {
        return "(%c)".formatted('a' + moments().indexOf(moment));
    }

    private String moment(int moment, LinkedCode code, Hrefs hrefs) {
        Member method = story.moments().get(moment).method();
        CodeListing listing = code.forExcerpt(method.file(), hrefs);
        mark(listing, method);
        recording.failedStatement().ifPresent(failed -> {
            listing.mark(failed, "failed");
            listing.note(failed.first(), "<b>The example fails here:</b>");
        });
        List<Integer> body = IntStream.range(method.line() + 1, method.lastLine()).boxed().toList();
        String calls = steps(moment).stream().flatMap(step -> story.methods().stream().filter(shown -> isIn(step, shown)))
                .distinct().map(shown -> Hrefs.link(hrefs.to(shown), shortName(shown))).collect(joining(", "));
        return """
                <div class="moment" id="moment-%1$s" data-moment="%s"%s>
                <h3>%s</h3>
                <div class="sentence">%s</div>
                %s<p class="in-source">On this path, it runs %s.</p>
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
                <div id="sentence" role="note" tabindex="0"></div>
                <select aria-label="Moment">%s</select>
                <button id="whole-moment">Whole moment</button>
                <span><button data-move="-1">← Previous</button> <button data-move="1">Next →</button></span>
                <span role="status"></span>
                <button id="open-folds"></button>
                </div>
                """.formatted(recording.toString().hashCode(), moments().stream()
                .map(moment -> "<option value=\"%s\">%s".formatted(moment, title(moment))).collect(joining()));
    }

    /// Adds the steps that ran in a method to its listing.
    void mark(CodeListing listing, Member method) {
        allSteps().forEach(steps -> steps.mark(listing, method));
    }

    /// For each moment, the line that says which call of a method is shown, or else in which moments it runs.
    String captions(Member method) {
        return allSteps().map(steps -> steps.runs(method) ? steps.caption(method) : absence(method, steps))
                .collect(joining());
    }

    private String absence(Member method, MomentSteps current) {
        String links = allSteps().filter(steps -> steps.runs(method))
                .map(steps -> Hrefs.link("#moment-" + steps.moment(), name(steps.moment()))).collect(joining(", "));
        String text = links.isEmpty() ? "runs in none of the recorded moments"
                : "does not run in moment %s. It runs in %s".formatted(letter(current.moment()), links);
        return "<p class=\"absent\" %s><code>%s</code> %s.</p>\n"
                .formatted(current.attributes(), escaped(shortName(method)), text);
    }

    private Stream<MomentSteps> allSteps() {
        return moments().stream().map(moment -> new MomentSteps(moment, steps(moment), moment == opening(),
                moment == opening() && recording.failedStatement().isPresent()));
    }
}
