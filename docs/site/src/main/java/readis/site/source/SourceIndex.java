package readis.site.source;

import static java.util.stream.Collectors.groupingBy;

import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import readis.site.source.Implementations.Implementation;

/// The files of the source browser, with their members and the references between them. It keeps none of javac's trees.
final class SourceIndex {

    private static final Pattern LUA_FUNCTION = Pattern.compile("(?ms)^local function (\\w+)\\(.*?^end$");

    private final Map<Path, SourceFile> files = new TreeMap<>();
    private final Map<Path, List<String>> errors = new TreeMap<>();
    private final List<CommandRows.Row> commandRows = new ArrayList<>();
    private final Map<SourceFile, List<Member>> members;
    private final Map<SourceFile, List<Reference>> references;
    private final Map<Member, List<Reference>> uses;
    private final Map<Member, List<Implementation>> implementations;
    private final Map<Optional<Member>, List<Implementation>> implemented;

    SourceIndex(SourceTree tree) throws IOException {
        List<Member> allMembers = new ArrayList<>();
        List<Reference> allReferences = new ArrayList<>();
        List<Implementation> allImplementations = new ArrayList<>();
        if (!tree.javaFiles().isEmpty()) {
            try (Compilation compilation = new Compilation(tree.root(), tree.indexedFolders(), tree.javaFiles())) {
                compilation.units().forEach(unit -> add(compilation.file(new TreePath(unit))));
                Declarations declarations = new Declarations(compilation);
                allMembers.addAll(declarations.all());
                allReferences.addAll(new References(compilation, declarations).all());
                allImplementations.addAll(new Implementations(compilation, declarations).all());
                commandRows.addAll(new CommandRows(compilation, declarations).all());
                errors.putAll(compilation.errors());
            }
        }
        for (SourceFile resource : tree.resources()) {
            add(resource);
            allMembers.addAll(luaFunctions(resource));
        }
        members = allMembers.stream().collect(groupingBy(Member::file));
        references = allReferences.stream().collect(groupingBy(Reference::file));
        uses = allReferences.stream().filter(Reference::isInCode).collect(groupingBy(Reference::target));
        implementations = allImplementations.stream().collect(groupingBy(found -> found.place().target()));
        implemented = allImplementations.stream().collect(groupingBy(Implementation::member));
    }

    private void add(SourceFile file) {
        files.put(file.path(), file);
    }

    /// A guided path may name the functions of a Lua file.
    private static List<Member> luaFunctions(SourceFile file) {
        return !file.name().endsWith(".lua") ? List.of() : LUA_FUNCTION.matcher(file.text()).results()
                .map(found -> new Member(file, Member.Kind.METHOD, found.group(1), found.group(1),
                        found.start(), found.start(1), found.end())).toList();
    }

    /// In the order of their paths.
    Collection<SourceFile> files() {
        return files.values();
    }

    Optional<SourceFile> file(Path path) {
        return Optional.ofNullable(files.get(path));
    }

    Map<Path, List<String>> errors() {
        return errors;
    }

    List<CommandRows.Row> commandRows() {
        return commandRows;
    }

    List<Member> members(SourceFile file) {
        return members.getOrDefault(file, List.of());
    }

    /// What a page means by `text` in a file. `Dict.put` or `Dict#put` means all overloads, and `put(K, V)` only that one.
    /// The name of a test means the annotated method, not a helper of the same name.
    List<Member> named(Path path, String text) {
        List<Member> overloads = overloads(path, text);
        if (text.contains("(")) {
            return overloads.stream().filter(member -> text.endsWith(member.simpleName() + member.parameters())).toList();
        }
        List<Member> tests = overloads.stream().filter(member -> member.file().isTest() && member.text().startsWith("@"))
                .toList();
        return tests.isEmpty() ? overloads : tests;
    }

    /// The least deeply nested members with the name in `text`, whatever their parameters. A field is meant only if there
    /// is no such method, and a type rather than its constructors.
    List<Member> overloads(Path path, String text) {
        String name = text.replace('#', '.').replaceFirst("\\(.*\\)$", "");
        List<Member> all = file(path).map(this::members).orElse(List.of()).stream()
                .filter(member -> member.isCalled(name)).toList();
        Comparator<Member> bestFirst =
                Comparator.comparingInt((Member member) -> member.name().length()).thenComparing(Member::kind);
        return all.stream().min(bestFirst)
                .map(best -> all.stream().filter(member -> bestFirst.compare(member, best) == 0).toList()).orElse(all);
    }

    /// The innermost member around a reference.
    Optional<Member> around(Reference reference) {
        return members(reference.file()).reversed().stream()
                .filter(member -> member.contains(reference.start())).findFirst();
    }

    List<Reference> references(SourceFile file) {
        return references.getOrDefault(file, List.of());
    }

    List<Reference> references(Member member) {
        return references(member.file()).stream().filter(reference -> member.contains(reference.start())).toList();
    }

    List<Reference> uses(Member member) {
        return uses.getOrDefault(member, List.of());
    }

    List<Implementation> implementations(Member member) {
        return implementations.getOrDefault(member, List.of());
    }

    /// The types that a type extends, or the methods that a method overrides or is passed as.
    List<Member> implementedBy(Member member) {
        return implemented.getOrDefault(Optional.of(member), List.of()).stream()
                .map(found -> found.place().target()).distinct().toList();
    }
}
