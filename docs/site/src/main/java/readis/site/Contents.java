package readis.site;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Link;

/// The pages in the order in which they are read, in groups. A page takes along those of its own folder: the list of stages
/// their pages, the list of decisions the decisions.
///
/// The groups form parts, which match the folders of `docs`. Their pages come from the tables of `docs/README.md`, which are
/// told apart by the headers of their first columns.
/// A chapter's title, with its number, is the text of its link there. [Spoilers] are in no group.
final class Contents {

    static final Path FRONT_PAGE = Path.of("docs/README.md");

    private static final String README = "README.md";
    /// In which order one reads what stands in a folder; whatever else there is comes before.
    private static final List<String> TURNS = List.of(README, "HINTS.md");

    /// A page, and those that belong to it.
    record Entry(BookPage page, List<BookPage> children) {

        boolean holds(BookPage other) {
            return page.equals(other) || children.contains(other);
        }
    }

    /// Entries under a common name.
    record Group(String name, List<Entry> entries) {
    }

    /// The groups of one section of the front page.
    record Part(String name, List<Group> groups) {

        List<BookPage> sequence() {
            return groups.stream().flatMap(group -> group.entries().stream())
                    .flatMap(entry -> Stream.concat(Stream.of(entry.page()), entry.children().stream())).toList();
        }
    }

    private final Map<Path, BookPage> left;
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, String> chapterTitles;
    private final List<BookPage> spoilers;

    Contents(Map<Path, BookPage> pages) {
        left = new TreeMap<>(pages);
        spoilers = left.values().stream().filter(page -> Spoilers.isSpoiler(page.file())).toList();
        spoilers.forEach(page -> left.remove(page.file()));
        BookPage front = pages.get(FRONT_PAGE);
        chapterTitles = listed(front, "chapter");
        part("The book");
        group("Start", List.of(FRONT_PAGE.toString()));
        group("Chapters", List.copyOf(chapterTitles.keySet()));
        group("Practice", List.of("exercises/" + README), "exercises");
        groupModules(front);
        group("Tools", List.of("tools/main/" + README), "tools");
        part("The course");
        files(front, "course page").forEach(file -> group("Guides", List.of(file), foldersOf(file)));
        part("Operator's manual");
        group("Guides", files(front, "operator's guide"));
        group("Reference", files(front, "operator's reference"));
        part("Reference");
        group("Guides", files(front, "guide"));
        group("Lists and details", files(front, "reference"));
        part("The project");
        files(front, "project page").forEach(file -> group("Guides", List.of(file), foldersOf(file)));
        group("Guides", List.of(README));
        group("More", left.keySet().stream().map(Path::toString).toList());
    }

    /// The folder whose pages `file` lists, if there is one.
    private static String[] foldersOf(String file) {
        return file.endsWith(README) ? new String[] {Path.of(file).getParent().toString()}
                : file.endsWith("codecrafters.md") ? new String[] {"docs/stages"} : new String[0];
    }

    private void part(String name) {
        parts.add(new Part(name, new ArrayList<>()));
    }

    private static List<String> files(BookPage front, String header) {
        return List.copyOf(listed(front, header).keySet());
    }

    /// The texts of the links in the first column of a table, by the file that they lead to.
    private static Map<String, String> listed(BookPage front, String header) {
        Map<String, String> titles = new LinkedHashMap<>();
        for (List<TableCell> row : Tables.rows(front, header)) {
            for (Link link : Tables.all(Link.class, row.getFirst())) {
                titles.putIfAbsent(FRONT_PAGE.resolveSibling(link.getDestination()).normalize().toString(),
                        Tables.text(link));
            }
        }
        return titles;
    }

    /// Lists the top-level modules in the order of their guided paths, each with its nested modules.
    private void groupModules(BookPage front) {
        for (List<TableCell> row : Tables.rows(front, "subject")) {
            for (Link path : Tables.all(Link.class, row.get(1))) {
                Path folder = FRONT_PAGE.resolveSibling(path.getDestination()).normalize().getParent();
                group("Modules", List.of(folder.resolve(README).toString()), folder.toString());
            }
        }
    }

    /// The parts that have pages.
    List<Part> parts() {
        return parts.stream().filter(part -> !part.groups().isEmpty()).toList();
    }

    boolean isChapter(BookPage page) {
        return chapterTitles.containsKey(page.file().toString());
    }

    /// What the contents call the page.
    String title(BookPage page) {
        return chapterTitles.getOrDefault(page.file().toString(), page.title());
    }

    /// Every page, including the spoilers.
    List<BookPage> pages() {
        return Stream.concat(sequence().stream(), spoilers.stream()).toList();
    }

    /// The spoilers that `page` leads to.
    List<BookPage> spoilersOf(BookPage page) {
        return spoilers.stream().filter(spoiler -> Spoilers.entrance(spoiler.file()).equals(page.file())).toList();
    }

    /// The entry of the contents that stands for `page`: the page itself, or a spoiler's exercise.
    BookPage entryOf(BookPage page) {
        return !spoilers.contains(page) ? page : sequence().stream()
                .filter(other -> other.file().equals(Spoilers.exercise(page.file()))).findFirst().orElse(page);
    }

    /// The pages in reading order, without the spoilers.
    List<BookPage> sequence() {
        return parts.stream().flatMap(part -> part.sequence().stream()).toList();
    }

    /// Adds to the group of that name the pages among `files` that exist; the first takes along what is below `folders`.
    private void group(String name, List<String> files, String... folders) {
        List<Entry> entries = new ArrayList<>();
        for (String file : files) {
            Optional.ofNullable(left.remove(Path.of(file)))
                    .ifPresent(page -> entries.add(new Entry(page, below(List.of(folders)))));
        }
        if (entries.isEmpty()) {
            return;
        }
        List<Group> groups = parts.getLast().groups();
        if (!groups.isEmpty() && groups.getLast().name().equals(name)) {
            groups.getLast().entries().addAll(entries);
        } else {
            groups.add(new Group(name, entries));
        }
    }

    private List<BookPage> below(List<String> folders) {
        List<BookPage> below = left.values().stream().filter(page -> folders.stream().anyMatch(page.file()::startsWith))
                .sorted(Comparator.comparing((BookPage page) -> page.file().getParent())
                        .thenComparing(page -> TURNS.indexOf(page.file().getFileName().toString()))
                        .thenComparing(BookPage::file)).toList();
        below.forEach(page -> left.remove(page.file()));
        return below;
    }
}
