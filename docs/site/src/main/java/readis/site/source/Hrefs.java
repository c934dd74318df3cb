package readis.site.source;

import static readis.site.Frame.escaped;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import readis.site.Address;

/// The links from one page of the site into the source browser.
final class Hrefs {

    /// The list of all modules and their files.
    static final Path ALL_FILES = Path.of("source/index.html");

    private final Path page;
    private final Map<Member, String> onThisPage;
    private final Map<SourceFile, String> toFiles = new HashMap<>();

    Hrefs(Path page) {
        this(page, Map.of());
    }

    /// @param onThisPage the anchors of the members that the page itself shows
    Hrefs(Path page, Map<Member, String> onThisPage) {
        this.page = page;
        this.onThisPage = onThisPage;
    }

    /// The page that lists the uses of a file's members, under the same anchors.
    static Path usesPage(SourceFile file) {
        return file.address().resolveSibling(file.name() + ".uses.html");
    }

    static String link(String href, String text) {
        return "<a href=\"%s\">%s</a>".formatted(escaped(href), escaped(text));
    }

    String to(Path address) {
        return Address.link(page, address);
    }

    /// Empty on the file's own page.
    private String toPageOf(SourceFile file) {
        return toFiles.computeIfAbsent(file, _ -> file.address().equals(page) ? "" : to(file));
    }

    String to(SourceFile file) {
        return to(file.address());
    }

    String to(SourceFile file, int line) {
        return toPageOf(file) + "#L" + line;
    }

    String to(Member member) {
        return onThisPage.containsKey(member) ? "#" + onThisPage.get(member) : inItsFile(member);
    }

    String inItsFile(Member member) {
        return toPageOf(member.file()) + "#" + member.anchor();
    }

    String toUses(Member member) {
        return to(usesPage(member.file())) + "#" + member.anchor();
    }

    String toModule(Path module) {
        return to(ALL_FILES) + "#" + anchorOf(module);
    }

    static String anchorOf(Path module) {
        return module.toString().replace('\\', '/');
    }
}
