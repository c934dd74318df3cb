package readis.site;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.commonmark.node.HtmlBlock;

/// The complete files of the [Program] at the end of each page that changes it, for a reader to compare with their own.
final class ChapterFiles {

    private static final String LIST = """
            <details class="files"><summary>The complete files of TinyRedis at the end of this page</summary>
            <p>%s</p>
            <p>This page creates or changes those in bold.</p>
            </details>
            """;

    /// @param name relative to the program's folder
    /// @param address where the site has its plain text
    record SourceFile(String name, Path address, String text, boolean isChanged) {

        /// The page of the site that shows it.
        Path page() {
            return address.resolveSibling(address.getFileName() + ".html");
        }
    }

    private final Map<Path, List<SourceFile>> filesByPage = new HashMap<>();

    /// @throws IllegalArgumentException if a listing does not apply
    ChapterFiles(Project project) {
        Map<String, String> before = Map.of();
        for (Path page : Program.chapters(project)) {
            Map<String, String> after = Program.before(project, page, Integer.MAX_VALUE).sources();
            if (!after.equals(before)) {
                filesByPage.put(page, files(page, before, after));
            }
            before = after;
            addDeferred(project, page);
        }
    }

    private void addDeferred(Project project, Path page) {
        DeferredSection section = DeferredSection.of(project.read(page));
        if (section.exists()) {
            filesByPage.put(page, files(page, Program.before(project, page, section.first()).sources(),
                    Program.before(project, page, section.last()).sources()));
        }
    }

    private static List<SourceFile> files(Path page, Map<String, String> before, Map<String, String> after) {
        Path folder = Path.of("program", page.getFileName().toString().replaceFirst("\\.md$", ""));
        return after.keySet().stream().map(name -> new SourceFile(name, folder.resolve(name), after.get(name),
                !after.get(name).equals(before.get(name)))).toList();
    }

    /// None if the page does not change the program.
    List<SourceFile> of(BookPage page) {
        return filesByPage.getOrDefault(page.file(), List.of());
    }

    /// Inserts the links to the page's files after its title and first paragraph.
    void embed(BookPage page) {
        if (!of(page).isEmpty()) {
            HtmlBlock list = new HtmlBlock();
            list.setLiteral(LIST.formatted(
                    of(page).stream().map(file -> link(page, file)).collect(Collectors.joining(", "))));
            page.document().getFirstChild().getNext().insertAfter(list);
        }
    }

    private static String link(BookPage page, SourceFile file) {
        String link = "<a href=\"%s\">%s</a>"
                .formatted(Address.link(page.address(), file.page()), Frame.escaped(file.name()));
        return file.isChanged() ? "<strong>" + link + "</strong>" : link;
    }
}
