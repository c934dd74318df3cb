package readis.kit;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.util.TreeScanner;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.lang.model.SourceVersion;

/// A submitted Java file, identified by the classes that it declares: a file name says nothing reliable about them.
/// **A file that does not parse is still the student's work,** and is identified by its text and its name.
///
/// @param name its path inside the submission
/// @param types the full names of its top-level classes
/// @param identifiers every name that its code mentions
/// @param imports its imports, sorted
/// @param classes the code of its classes, without comments and in a standard layout, as far as the parser can read it
/// @param parses whether it has no [syntax errors][Syntax#errors]
record StudentFile(String name, String text, List<String> types, Set<String> identifiers, List<String> imports,
        String classes, boolean parses) {

    /// Without a processor path, javac searches every jar of the class path for plugins, for each file.
    static final List<String> PARSER_OPTIONS = List.of("-proc:none", "--processor-path", "");

    private static final Pattern PACKAGE_LINE = Pattern.compile("\\s*package\\s.*");

    /// Syntax errors are left for the compilation to report.
    static StudentFile parse(String name, String text) {
        Syntax syntax = Syntax.parse(name, text);
        CompilationUnitTree unit = syntax.unit();
        List<String> imports = unit.getImports().stream().map(String::valueOf).sorted().toList();
        String classes = unit.getTypeDecls().toString();
        if (!syntax.errors().isEmpty()) {
            SourceText source = SourceText.of(text);
            return new StudentFile(name, text, intendedTypes(syntax, source), source.words(), imports, classes, false);
        }
        String prefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
        List<String> types = unit.getTypeDecls().stream().filter(ClassTree.class::isInstance)
                .map(type -> prefix + ((ClassTree) type).getSimpleName()).toList();
        Set<String> identifiers = new HashSet<>();
        new Identifiers().scan(unit, identifiers);
        return new StudentFile(name, text, types, identifiers, imports, classes, true);
    }

    /// The error may be in the line that declares the class, so the file's name counts too. Text without braces is a note.
    private static List<String> intendedTypes(Syntax syntax, SourceText source) {
        Set<String> names = new LinkedHashSet<>(syntax.isCompactProgram() ? List.of() : source.topLevelClasses());
        if (source.hasBraces() && SourceVersion.isIdentifier(syntax.baseName())) {
            names.add(syntax.baseName());
        }
        String prefix = source.packageName().isEmpty() ? "" : source.packageName() + ".";
        return names.stream().map(simpleName -> prefix + simpleName).toList();
    }

    static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    static String packageOf(String type) {
        return type.substring(0, Math.max(0, type.lastIndexOf('.')));
    }

    boolean refersToPackage(String packageName) {
        return !packageName.isEmpty() && (imports + classes).contains(packageName + ".");
    }

    /// Whether the name of a class of `other` means something else here: this file's own class, a nested one, or an import.
    boolean hides(StudentFile other) {
        return other.types.stream().anyMatch(type -> isNamedAfter(type) || declares(simpleName(type))
                || imports.stream().anyMatch(line -> line.contains("." + simpleName(type) + ";") && !line.contains(type)));
    }

    private boolean declares(String simpleName) {
        return parses && classes.contains(simpleName)
                && Pattern.compile("\\b(class|interface|enum|record) " + Pattern.quote(simpleName) + "\\b").matcher(classes)
                        .find();
    }

    boolean hasSameClasses(StudentFile other) {
        return parses && other.parses && classes.equals(other.classes);
    }

    /// Whether the only difference is a syntax error from which the parser recovers, such as a missing semicolon.
    boolean isMistypedCopyOf(StudentFile original) {
        return !parses && classes.equals(original.classes);
    }

    /// The error to report if this file has its classes in another package than `expected`, as when an IDE took `src` for
    /// the root of the sources and rewrote the line. Syntax errors come first.
    Optional<CompileError> wrongPackage(String expected) {
        if (!parses || types.isEmpty() || packageOf(types.getFirst()).equals(expected)) {
            return Optional.empty();
        }
        List<String> lines = text.lines().toList();
        int line = IntStream.range(0, lines.size()).filter(i -> PACKAGE_LINE.matcher(lines.get(i)).matches()).findFirst()
                .orElse(0);
        String message = expected.isEmpty() ? "the package line must be removed. This exercise's classes have none"
                : "the package line %s. It must be: package %s;".formatted(
                        packageOf(types.getFirst()).isEmpty() ? "is missing" : "has been changed", expected);
        return Optional.of(new CompileError(name, line + 1, 1, message, lines.get(line)));
    }

    boolean isNamedAfter(String type) {
        return ("/" + name).endsWith("/" + simpleName(type) + ".java");
    }

    /// The class after which the compiler expects the file to be named.
    String primaryType() {
        return types.stream().filter(this::isNamedAfter).findFirst().orElseGet(types::getFirst);
    }

    boolean uses(StudentFile other) {
        return other.types.stream().map(StudentFile::simpleName).anyMatch(identifiers::contains);
    }

    private static final class Identifiers extends TreeScanner<Void, Set<String>> {

        @Override
        public Void visitIdentifier(IdentifierTree identifier, Set<String> names) {
            names.add(identifier.getName().toString());
            return null;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree selection, Set<String> names) {
            names.add(selection.getIdentifier().toString());
            return super.visitMemberSelect(selection, names);
        }
    }
}
