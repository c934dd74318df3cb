package readis.site.source;

import static java.util.stream.Collectors.joining;
import static readis.site.Frame.escaped;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.commonmark.node.Link;
import readis.site.Address;
import readis.site.BookPage;
import readis.site.Frame;
import readis.site.Project;
import readis.site.Tables;
import readis.site.Terms;
import readis.site.recording.Example;
import readis.site.recording.Recorder;

/// The linked source of a project, and its modules' guided paths.
public final class SourceBrowser {

    /// A module whose README is the front page.
    private static final Path BOOK = Path.of("docs");
    private static final int MOST_ERRORS_SHOWN = 5;
    private static final String LEGEND = """
            <p class="legend">An underlined name leads to its declaration, a bold one to its uses and implementations.</p>
            """;

    /// Receives the files of the site.
    @FunctionalInterface
    public interface Output {

        void write(Path address, String text) throws IOException;
    }

    private final SourceTree tree;
    private final SourceIndex index;
    private final LinkedCode code;
    private final FileLists lists;
    private final ExerciseMethods exercises;
    private final List<Path> edited;
    private final List<GuidedPath> paths = new ArrayList<>();
    private final Map<Story, RecordedRun> runs = new HashMap<>();

    /// Reads the source, and adds links to it to the pages.
    ///
    /// @param pages by their files, with the links of those files
    /// @param order the pages as the contents list them; the guided paths follow each other in this order
    /// @param titles what the contents call each page
    public SourceBrowser(Project project, Map<Path, BookPage> pages, List<BookPage> order, Function<BookPage, String> titles)
            throws IOException {
        this(project, pages, order, titles,
                new SourceTree(project, pages.values().stream().flatMap(SourceBrowser::linkedFiles).toList()));
    }

    /// Reads only the source of one README's guided path, for [#recordPath].
    public static SourceBrowser ofPath(Project project, Map<Path, BookPage> pages, List<BookPage> order, BookPage readme)
            throws IOException {
        List<Path> files = GuidedPath.files(readme);
        SourceTree tree = new SourceTree(new SourceTree(project, files), files);
        return new SourceBrowser(project, pages, order, BookPage::title, tree);
    }

    /// The address of a README's guided path, if it has one.
    public static Optional<Path> addressOfPath(BookPage readme) {
        return Optional.of(GuidedPath.address(readme)).filter(_ -> !GuidedPath.files(readme).isEmpty());
    }

    private SourceBrowser(Project project, Map<Path, BookPage> pages, List<BookPage> order,
            Function<BookPage, String> titles, SourceTree tree) throws IOException {
        this.tree = tree;
        index = new SourceIndex(tree);
        Laws laws = new Laws(Optional.ofNullable(pages.get(Laws.PAGE)));
        Notes notes = new Notes();
        BookLinks bookLinks = new BookLinks(index, notes);
        code = new LinkedCode(index, laws, notes, new Terms(project), new HashMap<>());
        lists = new FileLists(tree, index, pages.keySet());
        exercises = new ExerciseMethods(project);
        edited = EditedFiles.in(tree);
        for (BookPage page : pages.values()) {
            bookLinks.connect(page, titles.apply(page));
            GuidedPath.of(page, index).ifPresentOrElse(paths::add, () -> PathStep.linkNames(page, index));
            laws.linkIn(page);
        }
        paths.sort(Comparator.comparing(path -> order.indexOf(path.readme())));
        paths.forEach(GuidedPath::linkFromReadme);
        paths.forEach(path -> path.linkFromQuestions(pages));
        for (Path module : lists.modules()) {
            Optional.ofNullable(pages.get(module.resolve("README.md"))).filter(_ -> !module.equals(BOOK))
                    .ifPresent(readme -> linkFiles(readme, module));
        }
    }

    private static Stream<Path> linkedFiles(BookPage page) {
        return Tables.all(Link.class, page.document()).stream().filter(link -> !link.getDestination().contains(":"))
                .map(link -> BookLinks.fileOf(page, link));
    }

    private static void linkFiles(BookPage readme, Path module) {
        BookLinks.insertAfter(readme.document().getFirstChild(),
                Hrefs.link(new Hrefs(readme.address()).toModule(module), "All files of this module"));
    }

    /// Whether [#write] writes the page of this file.
    public boolean shows(Path file) {
        return index.file(file).isPresent();
    }

    /// The anchor of the member that the text of a link names in a file.
    public Optional<String> anchor(Path file, String text) {
        return index.named(file, text).stream().findFirst().map(Member::anchor);
    }

    /// What the text of a link must be instead, if it fits several overloads or none of them. A file that does not compile
    /// is not checked, because it may declare a method twice.
    public Optional<String> ambiguity(Path file, String text) {
        if (index.named(file, text).size() == 1 || index.errors().containsKey(file)) {
            return Optional.empty();
        }
        return index.overloads(file, text).stream().map(member -> member.name() + member.parameters())
                .reduce((earlier, later) -> earlier + " or " + later);
    }

    public boolean hasMember(Path file, String anchor) {
        return index.file(file).stream().flatMap(source -> index.members(source).stream())
                .anyMatch(member -> member.anchor().equals(anchor));
    }

    /// The address of a guided path's own page, if `anchor` is that of the path's section in the README `file`.
    public Optional<Path> guidedPath(Path file, String anchor) {
        return paths.stream().filter(path -> anchor.equals(GuidedPath.ANCHOR) && path.readme().file().equals(file))
                .findFirst().map(GuidedPath::address);
    }

    /// The moments of the example in a README's guided path, as sections of that path's own page.
    public List<BookPage.Section> moments(BookPage readme) {
        List<Story.Moment> moments = paths.stream().filter(path -> path.readme().equals(readme))
                .flatMap(path -> path.story().stream()).flatMap(story -> story.moments().stream()).toList();
        return IntStream.range(0, moments.size()).mapToObj(i -> moments.get(i).section("moment-" + i)).toList();
    }

    /// The files that do not compile, each with its first error.
    public List<String> brokenFiles() {
        return index.errors().entrySet().stream().map(file -> file.getKey() + ", " + file.getValue().getFirst()).toList();
    }

    /// The listing of a file that is not one of the modules': it has line numbers and terms, but its names are no links.
    public String listing(Path file, Path address, String text) {
        return code.whole(new SourceFile(file, text), new Hrefs(address));
    }

    /// Runs the paths' examples, so that [#write] shows them.
    ///
    /// @param progress receives a line for each example, and the reason if it fails or cannot be recorded
    public void recordExamples(Consumer<String> progress) throws IOException {
        record(paths.stream().flatMap(path -> path.story().stream()).toList(), progress);
    }

    /// Runs the example of one README's guided path, if it has one, and returns the path's page.
    public String recordPath(BookPage readme, Frame frame, Consumer<String> progress) throws IOException {
        GuidedPath path = paths.stream().filter(found -> found.readme().equals(readme)).findFirst().orElseThrow();
        record(path.story().stream().toList(), progress);
        if (path.story().map(runs::get).filter(run -> run.problem().isEmpty()).isPresent()) {
            progress.accept("  The example passes. It is only one run; to check the laws with the properties, run:");
            progress.accept("    ./readis test " + path.module());
        }
        return page(path, frame);
    }

    private void record(List<Story> stories, Consumer<String> progress) throws IOException {
        if (stories.isEmpty()) {
            return;
        }
        List<Example> examples = stories.stream().map(Story::example).toList();
        try (Recorder recorder = new Recorder(tree.root(), tree.sourceFolders(), examples)) {
            for (Story story : stories) {
                progress.accept("recording " + story.test().name() + " ...");
                RecordedRun run = new RecordedRun(story, recorder.record(story.example()));
                run.problem().forEach(sentence -> progress.accept("  " + sentence));
                runs.put(story, run);
            }
        }
    }

    /// The links of the pages must have been changed to those of the site.
    public void write(Frame frame, Output output) throws IOException {
        for (SourceFile file : index.files()) {
            Path address = file.address();
            Hrefs hrefs = new Hrefs(address);
            output.write(address, frame.around(address, file.name(), lists.sidebar(file, hrefs),
                    "<p class=\"legend\">%s</p>\n".formatted(escaped(file.path().toString())) + errorsIn(file)
                            + (UsesPage.exists(file, index) ? LEGEND : "") + code.whole(file, hrefs)));
            if (UsesPage.exists(file, index)) {
                Path uses = Hrefs.usesPage(file);
                output.write(uses, frame.around(uses, "Uses of " + file.name(), new UsesPage(index, file).html()));
            }
        }
        for (GuidedPath path : paths) {
            output.write(path.address(), page(path, frame));
        }
        output.write(Hrefs.ALL_FILES, frame.around(Hrefs.ALL_FILES, "The source", lists.modulesSidebar(), allFiles()));
        output.write(Path.of("assets/members.js"), MemberSearch.script(index));
    }

    private String page(GuidedPath path, Frame frame) {
        PathPage page = new PathPage(path, code, exercises, path.story().map(runs::get));
        Optional<GuidedPath> next = paths.stream().skip(paths.indexOf(path) + 1L).findFirst();
        return frame.around(path.address(), path.title(), page.sidebar(),
                brokenNotice(new Hrefs(path.address())) + editedNotice(path) + page.html(next));
    }

    private String editedNotice(GuidedPath path) {
        String names = path.readings().stream().filter(reading -> edited.contains(reading.file()))
                .map(PathStep.Reading::type).distinct().collect(joining(", "));
        return names.isEmpty() ? "" : """
                <div class="edited"><p>You have edited %s. The listings and values show your version, but the texts on this
                page describe the unedited code.</p></div>
                """.formatted(escaped(names));
    }

    private String errorsIn(SourceFile file) {
        List<String> errors = index.errors().getOrDefault(file.path(), List.of());
        return errors.isEmpty() ? "" : warning("This file does not compile, so its links may be missing or wrong.",
                errors.stream().map(Frame::escaped));
    }

    private String brokenNotice(Hrefs hrefs) {
        return index.errors().isEmpty() ? "" : warning("Some files do not compile, so links may be missing or wrong.",
                index.errors().keySet().stream()
                        .map(file -> Hrefs.link(hrefs.to(Address.ofSource(file)), file.toString())));
    }

    private static String warning(String sentence, Stream<String> items) {
        return "<div class=\"broken\"><p>%s</p>\n<ul>%s</ul></div>\n".formatted(sentence,
                items.limit(MOST_ERRORS_SHOWN).map("<li>"::concat).collect(joining("\n")));
    }

    private String allFiles() {
        Hrefs hrefs = new Hrefs(Hrefs.ALL_FILES);
        StringBuilder html = new StringBuilder(brokenNotice(hrefs));
        html.append("<p>Begin with the core idea of a module:</p>\n<ul class=\"columns\">\n");
        paths.forEach(path -> html.append("<li>")
                .append(Hrefs.link(hrefs.to(path.address()), path.readme().title())).append('\n'));
        html.append("</ul>\n<p>The lists below show each module's main files. They also show the tests that a page links "
                + "to, including the tests of its laws, and the classes that those tests need.</p>\n");
        lists.modules().forEach(module -> html.append(lists.section(module)));
        return html.toString();
    }
}
