package readis.site;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.site.source.SourceBrowser;

/// What the search looks at: a script that holds the sections of every page, and the glossary's entries. A script and no
/// JSON file, because a browser reads no files beside a page opened from the disk.
public final class SearchIndex {

    private SearchIndex() {
    }

    static String of(Contents contents, SourceBrowser source) {
        String sections = contents.sequence().stream().flatMap(page -> rows(contents, source, page)).collect(joining());
        String entries = contents.sequence().stream().filter(page -> page.file().equals(Terms.GLOSSARY))
                .flatMap(page -> Glossary.entries(page).stream().map(entry -> row(page, entry))).collect(joining());
        return "window.book = [\n" + sections + "];\nwindow.glossary = [\n" + entries + "];\n";
    }

    /// The steps of a guided path lead to the path's own page, which has their code and the moments of its example.
    private static Stream<String> rows(Contents contents, SourceBrowser source, BookPage page) {
        Optional<Path> path = SourceBrowser.addressOfPath(page);
        Stream<String> own = page.sections().stream().map(section -> {
            String link = path.isPresent() && section.title().matches("\\d+\\. .*")
                    ? link(path.get(), "step-" + section.title().replaceFirst("\\..*", ""))
                    : link(page.address(), section.level() == 1 ? "" : section.anchor());
            return row(link, contents.title(page), section, contents.isChapter(page));
        });
        return Stream.concat(own, source.moments(page).stream()
                .map(moment -> row(link(path.orElseThrow(), moment.anchor()), contents.title(page), moment, false)));
    }

    private static String row(String link, String page, BookPage.Section section, boolean isChapter) {
        return "[%s,%s,%s,%s,%s,%s,%s],\n".formatted(quoted(link), quoted(page), quoted(section.title()),
                quoted(section.text()), quoted(section.listings()), array(section.terms()), isChapter);
    }

    private static String row(BookPage glossary, Glossary.Entry entry) {
        return "[%s,%s,%s,%s],\n".formatted(quoted(link(glossary.address(), entry.anchor())), quoted(entry.names()),
                quoted(entry.meaning()), quoted(entry.taughtIn().map(href -> fromTheTop(glossary, href)).orElse("")));
    }

    private static String fromTheTop(BookPage page, String href) {
        return link(page.address().resolveSibling(href).normalize(), "");
    }

    private static String link(Path address, String anchor) {
        return address.toString().replace('\\', '/') + (anchor.isEmpty() ? "" : "#" + anchor);
    }

    private static String array(List<String> texts) {
        return texts.stream().map(SearchIndex::quoted).collect(joining(",", "[", "]"));
    }

    /// A string literal of JavaScript.
    public static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (c == '"' || c == '\\' || c < ' ' || c == '<') {
                out.append("\\u%04x".formatted(c));
            } else {
                out.append((char) c);
            }
        });
        return out.append('"').toString();
    }
}
