package readis.site.source;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static readis.site.Frame.escaped;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.Code;
import org.commonmark.node.Node;
import readis.site.Address;
import readis.site.Markdown;
import readis.site.source.ExerciseMethods.Demand;
import readis.site.source.PathStep.Reading;

/// A [GuidedPath] as a page that stands alone: the README's introduction, the example, the steps with their terms,
/// fields and methods, the central laws, and an edit to try. The README's links must already be those of the site.
final class PathPage {

    private final GuidedPath path;
    private final LinkedCode code;
    private final ExerciseMethods exercises;
    private final Optional<RecordedRun> run;
    private final PathFields fields;
    private final Hrefs hrefs;

    PathPage(GuidedPath path, LinkedCode code, ExerciseMethods exercises, Optional<RecordedRun> run) {
        this.path = path;
        this.code = code;
        this.exercises = exercises;
        this.run = run;
        fields = new PathFields(path, code.index());
        hrefs = new Hrefs(path.address(), anchors());
    }

    /// A call through an interface also stays on the page, if the path shows one of its implementations. One that
    /// makes this call itself, such as a chain of gates, does not count: it delegates to the others.
    private Map<Member, String> anchors() {
        Map<Member, String> anchors = new HashMap<>();
        for (Member method : path.members()) {
            List<Member> called = code.index().references(method).stream().map(Reference::target).toList();
            code.index().implementedBy(method).stream().filter(declared -> declared.isCalled(method.simpleName()))
                    .filter(declared -> !called.contains(declared))
                    .forEach(declared -> anchors.putIfAbsent(declared, method.anchor()));
            anchors.put(method, method.anchor());
        }
        path.readings().forEach(reading -> fields.of(reading).forEach(field -> anchors.put(field, fieldsAnchor(reading))));
        return anchors;
    }

    private static String fieldsAnchor(Reading reading) {
        return "fields-of-" + reading.anchor(reading.names().getFirst());
    }

    String sidebar() {
        return "<h2>Steps</h2>\n<ul>\n" + run.map(_ -> "<li>" + Hrefs.link("#example", "The example")).orElse("")
                + path.steps().stream().map(step -> "<li>" + Hrefs.link("#" + step.anchor(), step.title()))
                        .collect(joining("\n"))
                + sidebarItem(path.closing(), "#after-the-path", GuidedPath.CLOSING_HEADING)
                + sidebarItem(path.laws(), "#laws", "The central laws")
                + sidebarItem(path.breakIt(), "#break-it", "Break it") + "\n</ul>\n";
    }

    private static String sidebarItem(List<Node> section, String href, String title) {
        return section.isEmpty() ? "" : "\n<li>" + Hrefs.link(href, title);
    }

    String html(Optional<GuidedPath> next) {
        String opening = run.isPresent() ? "" : html(path.opening());
        return html(path.introduction()) + opening + warning(opening)
                + run.map(shown -> shown.section(code, hrefs)).orElse("")
                + path.steps().stream().map(this::section).collect(joining())
                + closing() + laws() + breakIt() + run.map(RecordedRun::controls).orElse("")
                + next.map(this::linkTo).orElse("");
    }

    private static String html(List<Node> blocks) {
        return blocks.stream().map(Markdown::html).collect(joining());
    }

    /// Leaves out the exercises that the README's opening links, because that is its own warning.
    private String warning(String opening) {
        List<Demand> demands = path.members().stream().flatMap(method -> exercises.askingFor(method).stream()).toList();
        List<String> links = demands.stream().filter(demand -> !opening.contains(href(demand)))
                .map(demand -> Hrefs.link(href(demand), demand.id())).distinct().sorted().toList();
        String sentence = links.isEmpty() ? "" : "This page gives away part of the solution%1$s to exercise%1$s %2$s."
                .formatted(links.size() > 1 ? "s" : "", String.join(", ", links));
        String toggle = demands.stream().allMatch(Demand::isRepair) ? ""
                : " <label hidden><input type=\"checkbox\" id=\"fold\"> Hide the methods that you will write</label>";
        return demands.isEmpty() ? "" : "<p class=\"exercises\">%s%s</p>\n".formatted(sentence, toggle);
    }

    private String href(Demand demand) {
        return hrefs.to(Address.ofPage(demand.exercise().resolve("README.md")));
    }

    private String section(PathStep step) {
        return """
                <section class="step" id="%s">
                <h2>%s</h2>
                %s</section>
                """.formatted(step.anchor(), escaped(step.title()), step.readings().stream()
                .map(reading -> reading(reading, reading.equals(step.readings().getFirst()) ? terms(step) : ""))
                .collect(joining()));
    }

    private String terms(PathStep step) {
        String items = path.terms(step).stream().map(term -> "<dt>%s</dt><dd>%s</dd>\n"
                .formatted(Markdown.inside(term.getFirst()), Markdown.inside(term.getLast()))).collect(joining());
        return items.isEmpty() ? ""
                : "<details class=\"terms\" open><summary>%s</summary><dl>\n%s</dl></details>\n"
                        .formatted(GuidedPath.TERMS_HEADING, items);
    }

    private String reading(Reading reading, String terms) {
        List<Member> methods = path.members(reading);
        return """
                <div class="notice">
                %s%s%s%s%s</div>
                <div class="fields" id="%s">%s</div>
                <div class="methods">
                %s</div>
                """.formatted(html(reading.note()), Markdown.html(reading.line()),
                code.notes().inRedis(methods).map("<p class=\"in-source\">%s</p>\n"::formatted).orElse(""), terms,
                code.index().file(reading.file()).map(file -> code.termsIn(file, methods)).orElse(""),
                fieldsAnchor(reading), fieldListings(reading),
                reading.names().stream().map(name -> overloads(reading, name)).collect(joining()));
    }

    private String fieldListings(Reading reading) {
        StringBuilder html = new StringBuilder();
        fields.of(reading).stream().collect(groupingBy(Member::file, LinkedHashMap::new, toList()))
                .forEach((file, ofFile) -> html.append(code.forExcerpt(file, hrefs)
                        .excerpt(fields.lines(ofFile), hrefs.to(file), "after-" + escaped(ofFile.getFirst().anchor()))));
        return html.toString();
    }

    private String overloads(Reading reading, Code name) {
        List<Member> methods = path.members(reading, name);
        String id = escaped(reading.anchor(name));
        return methods.isEmpty()
                ? "<p id=\"%s\" class=\"broken\">The file has no %s.</p>\n".formatted(id, Markdown.html(name))
                : "<div id=\"%s\">\n%s</div>\n".formatted(id, methods.stream()
                        .map(method -> reading.equals(path.firstReading(method)) ? listing(method) : repetition(method, id))
                        .collect(joining()));
    }

    private String listing(Member method) {
        CodeListing listing = code.forExcerpt(method.file(), hrefs);
        run.ifPresent(shown -> shown.mark(listing, method));
        String id = escaped(method.anchor());
        return foldable(method, "id=\"%s\" data-method=\"%s\"".formatted(id, method.simpleName()),
                run.filter(_ -> method.kind() == Member.Kind.METHOD).map(shown -> shown.captions(method)).orElse("")
                        + listing.excerpt(method.lines(), hrefs.to(method.file()), "after-" + id));
    }

    /// Only a method's first listing shows the run, so that each of the run's steps has one place on the page.
    private String repetition(Member method, String idOfName) {
        String id = idOfName + "-" + escaped(method.anchor());
        String caption = "<p><code>%s</code> is repeated from %s%s.</p>\n".formatted(method.simpleName(),
                Hrefs.link(hrefs.to(method), "step " + path.firstReading(method).step()),
                run.isPresent() ? ", without the example's values" : "");
        return foldable(method, "id=\"%s\" class=\"again\"".formatted(id), caption
                + code.forExcerpt(method.file(), hrefs).excerpt(method.lines(), hrefs.to(method.file()), "after-" + id));
    }

    /// The reader can fold a listing if an exercise asks the student to write its method.
    private String foldable(Member method, String attributes, String html) {
        String askedBy = exercises.askingFor(method).stream().filter(demand -> !demand.isRepair()).map(Demand::id)
                .distinct().collect(joining(" and "));
        return askedBy.isEmpty() ? "<div %s>\n%s</div>\n".formatted(attributes, html)
                : "<details %s open><summary><code>%s</code>, which you write in exercise %s</summary>\n%s</details>\n"
                        .formatted(attributes, method.simpleName(), askedBy, html);
    }

    /// This page has its own copy of the README's "Break it".
    private String closing() {
        String text = html(path.closing()).replace("href=\"README.html#break-it\"", "href=\"#break-it\"");
        return text.isEmpty() ? "" : "<h2 id=\"after-the-path\">%s</h2>\n%s".formatted(GuidedPath.CLOSING_HEADING, text);
    }

    private String laws() {
        String readme = Hrefs.link(hrefs.to(path.readme().address()), "README");
        List<Node> laws = path.laws();
        Optional<Node> table = laws.stream().filter(TableBlock.class::isInstance).findFirst();
        String heading = laws.isEmpty() ? "" : "<h2 id=\"laws\">The central laws</h2>\n";
        return heading + html(table.map(List::of).orElse(laws))
                + "<p>The module's %s has %sthe command that runs its tests.</p>\n"
                        .formatted(readme, table.isPresent() ? "their assumptions, the other laws, and " : "");
    }

    private String breakIt() {
        String rerun = run.isEmpty() ? "" : """
                <p>To watch the example run with this edit or one of your own, run this in the repository's root. Then open
                the page that it names, or reload it.</p>
                <pre><code>./readis book --path %1$s</code></pre>
                <p>The example is only one run, so it can pass although your edit breaks a law. This runs the properties:</p>
                <pre><code>./readis test %1$s</code></pre>
                """.formatted(escaped(path.module()));
        return path.breakIt().isEmpty() ? "" : "<h2 id=\"break-it\">Break it</h2>\n" + html(path.breakIt()) + rerun;
    }

    private String linkTo(GuidedPath next) {
        return "<nav class=\"onwards\" aria-label=\"Next path\"><span class=\"next\">%s →</span></nav>\n"
                .formatted(Hrefs.link(hrefs.to(next.address()), next.title()));
    }
}
