package readis.site;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The pages in the order in which they are read, in groups. A page takes along those of its own folder: the list of stages
/// their pages, the list of decisions the decisions.
final class Contents {

    private static final String README = "README.md";
    /// In which order one reads what stands in a folder; whatever else there is comes before.
    private static final List<String> TURNS = List.of(README, "HINTS.md", "AFTER.md");

    /// A page, and those that belong to it.
    record Entry(BookPage page, List<BookPage> children) {

        boolean holds(BookPage other) {
            return page.equals(other) || children.contains(other);
        }
    }

    /// Entries under a common name.
    record Group(String name, List<Entry> entries) {
    }

    private final Map<Path, BookPage> left;
    private final List<Group> groups = new ArrayList<>();

    /// @param modules the folders of the rooms, in reading order
    Contents(Map<Path, BookPage> pages, List<String> modules) {
        left = new TreeMap<>(pages);
        group("Start", List.of("docs/README.md", "docs/00-first-hour.md", "docs/way-of-a-write.md"));
        group("Chapters", matching(file -> file.matches("docs/\\d\\d-.*\\.md")));
        group("Practice", List.of("exercises/" + README), "exercises");
        group("Practice", List.of("docs/check.md"));
        group("Practice", List.of("docs/grading.md"));
        group("Practice", List.of("docs/codecrafters.md"), "docs/stages");
        group("Guides", List.of("docs/use-as-your-redis.md", "docs/containers.md", "docs/admin.md", "docs/testing.md",
                "docs/modules.md", "docs/newer-servers.md", "docs/viewer.md"));
        group("Reference", List.of("docs/commands.md", "docs/settings.md", "docs/differences.md", "docs/laws.md",
                "docs/glossary.md", "docs/redis-source-map.md", "docs/benchmarks.md", "docs/test-strength.md",
                "docs/promises.md"));
        groupModules(modules);
        group("The project", List.of("docs/decisions/" + README), "docs/decisions");
        group("The project", List.of("docs/CONTRIBUTING.md", README));
        group("More", matching(_ -> true));
    }

    /// Lists the top-level modules by chapter number, each with its nested modules. Runtime and tools go under the server.
    private void groupModules(List<String> modules) {
        List<BookPage> numbered = modules.stream().map(module -> Path.of(module, README))
                .filter(file -> file.getNameCount() == 2 && left.containsKey(file)).map(left::get)
                .filter(page -> page.title().matches("\\d\\d .*"))
                .sorted(Comparator.comparing(page -> page.title().substring(0, 2))).toList();
        for (BookPage page : numbered) {
            String folder = page.file().getParent().toString();
            String[] nested = folder.equals("server") ? new String[] {"runtime", "tools"} : new String[] {folder};
            group("Modules", List.of(page.file().toString()), nested);
        }
    }

    List<Group> groups() {
        return groups;
    }

    /// All pages, one behind the other.
    List<BookPage> sequence() {
        List<BookPage> sequence = new ArrayList<>();
        for (Group group : groups) {
            for (Entry entry : group.entries()) {
                sequence.add(entry.page());
                sequence.addAll(entry.children());
            }
        }
        return sequence;
    }

    /// `02-storage.md` stands before `02-storage-streams.md`, which continues it.
    private List<String> matching(Predicate<String> wanted) {
        return left.keySet().stream().map(Path::toString).filter(wanted)
                .sorted(Comparator.comparing(file -> file.replaceFirst("\\.md$", ""))).toList();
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
