package readis.site;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import readis.site.source.SourceBrowser;

/// Turns what pages link, files of the project, into what the site has: and remembers what it has to have.
final class Links {

    private static final Pattern TO_A_PAGE = Pattern.compile(" (?:href|data-file)=\"([^\":#]+\\.html)(?:#[^\"]*)?\"");

    private final Project project;
    private final Map<Path, BookPage> pages;
    private final SourceBrowser source;
    private final List<String> dead = new ArrayList<>();
    private final Set<Path> pictures = new HashSet<>();
    private final Set<Path> wanted = new HashSet<>();
    private final Deque<Path> unwritten = new ArrayDeque<>();

    /// @param pages all there are, by their files
    Links(Project project, Map<Path, BookPage> pages, SourceBrowser source) {
        this.source = source;
        this.project = project;
        this.pages = pages;
    }

    /// Turns all links of `page`.
    void turn(BookPage page) {
        page.document().accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                link.setDestination(turned(page, link.getDestination(), Tables.text(link)));
                visitChildren(link);
            }

            @Override
            public void visit(Image image) {
                image.setDestination(turned(page, image.getDestination(), ""));
                visitChildren(image);
            }
        });
    }

    /// A link whose text names a member of a source file leads to that member. A link to a README's guided path leads
    /// to that path's own page.
    private String turned(BookPage page, String target, String text) {
        if (target.matches("[a-z]+:.*")) {
            return target;
        }
        String[] parts = target.split("#", 2);
        Path file = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]).normalize();
        if (!project.exists(file) || parts.length == 2 && !hasAnchor(file, parts[1])) {
            dead.add(page.file() + ": " + target);
            return target;
        }
        if (parts.length == 1) {
            source.ambiguity(file, text).ifPresent(
                    choices -> dead.add("%s: %s must name one overload: write %s".formatted(page.file(), text, choices)));
        }
        Optional<String> anchor = parts.length == 2 ? Optional.of(parts[1]) : source.anchor(file, text);
        Optional<Path> guidedPath = anchor.flatMap(section -> source.guidedPath(file, section));
        if (guidedPath.isPresent()) {
            return Address.link(page.address(), guidedPath.get());
        }
        return Address.link(page.address(), address(file)) + anchor.map("#"::concat).orElse("");
    }

    private boolean hasAnchor(Path file, String anchor) {
        return Optional.ofNullable(pages.get(file)).filter(page -> page.hasAnchor(anchor)).isPresent()
                || source.hasMember(file, anchor);
    }

    /// Where the site has, or will have, a file or folder of the project.
    Path address(Path file) {
        if (pages.containsKey(file)) {
            return Address.ofPage(file);
        }
        if (file.toString().endsWith(".svg") || file.toString().endsWith(".png")) {
            pictures.add(file);
            return Address.ofPicture(file);
        }
        if (!source.shows(file) && wanted.add(file)) {
            unwritten.add(file);
        }
        return project.isFolder(file) ? Address.ofFolder(file) : Address.ofSource(file);
    }

    /// A source or a folder that a page or a folder has linked, each once.
    Optional<Path> nextUnwritten() {
        return Optional.ofNullable(unwritten.poll());
    }

    /// The HTML of the file `page`, without its links to pages that the site does not have yet.
    static String withoutUnwritten(String html, Path page) {
        return TO_A_PAGE.matcher(html).replaceAll(
                link -> Files.exists(page.resolveSibling(link.group(1)).normalize()) ? "$0" : "");
    }

    Set<Path> pictures() {
        return pictures;
    }

    /// @throws DeadLinksException when something was linked that is not there
    void requireNoneDead() {
        if (!dead.isEmpty()) {
            throw new DeadLinksException(dead);
        }
    }
}
