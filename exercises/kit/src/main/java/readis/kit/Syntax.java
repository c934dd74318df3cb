package readis.kit;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// The syntax tree and the syntax errors of one file.
///
/// A method or field outside a class makes a file a *compact source file*: javac wraps all of it in an implicit class, and
/// then objects to its package line, or cannot find its class. The cause is usually a brace, so [#errors] names the member.
///
/// @param name the file's path
/// @param diagnostics the parser's errors
record Syntax(String name, String text, CompilationUnitTree unit, SourcePositions positions,
        List<Diagnostic<? extends JavaFileObject>> diagnostics) {

    private static final String PACKAGE_IN_COMPACT_FILE = "compiler.err.implicit.class.should.not.have.package.declaration";
    private static final String BELOW_CLASS =
            "the %s is outside the class. Look above it for a } too many or a missing {, or move it into the class";
    /// `pakage toy;` parses as a field, and `recrod Point(int x) { }` as a method.
    private static final String ABOVE_CLASS =
            "this is read as the %s, outside any class. Check its spelling and the lines above, or move it into the class";

    static Syntax parse(String name, String text) {
        JavaFileObject source = SimpleJavaFileObject.forSource(URI.create("string:///Source.java"), text);
        DiagnosticCollector<JavaFileObject> collector = new DiagnosticCollector<>();
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, collector, StudentFile.PARSER_OPTIONS, null, List.of(source));
        try {
            CompilationUnitTree unit = task.parse().iterator().next();
            List<Diagnostic<? extends JavaFileObject>> errors = collector.getDiagnostics().stream()
                    .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR).toList();
            return new Syntax(name, text, unit, Trees.instance(task).getSourcePositions(), errors);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// The file's name without folders and extension.
    String baseName() {
        return name.substring(name.lastIndexOf('/') + 1).replaceFirst("(?i)\\.java$", "");
    }

    /// Whether the file is compact on purpose, as `TinyRedis.java` is, even if a typo hides its `main`.
    boolean isCompactProgram() {
        boolean isProgram = baseName().equals("TinyRedis") || implicitMembers()
                .anyMatch(member -> member instanceof MethodTree method && method.getName().contentEquals("main"));
        boolean hasOwnClass = implicitMembers()
                .anyMatch(member -> member instanceof ClassTree type && type.getSimpleName().contentEquals(baseName()));
        return isProgram && !hasOwnClass && diagnostics.stream().noneMatch(Syntax::blamesPackageLine);
    }

    /// The parser's first errors and [#strayMembers], in the order of their lines. Empty if the file parses.
    List<CompileError> errors() {
        List<CompileError> strays = strayMembers();
        boolean hasBetterError = !strays.isEmpty() || diagnostics.size() > 1;
        Stream<CompileError> parserErrors = diagnostics.stream()
                .filter(diagnostic -> !(hasBetterError && blamesPackageLine(diagnostic)))
                .map(diagnostic -> error(diagnostic.getLineNumber(), diagnostic.getColumnNumber(),
                        diagnostic.getMessage(Locale.ENGLISH)));
        return Stream.concat(strays.stream(), parserErrors).limit(Compilation.MOST_ERRORS)
                .sorted(Comparator.comparingInt(CompileError::line)).toList();
    }

    /// Errors for the first member that is outside the class by mistake, and for the first such method.
    List<CompileError> strayMembers() {
        List<Tree> members = implicitMembers()
                .filter(member -> member instanceof MethodTree || member instanceof VariableTree).toList();
        if (members.isEmpty() || isCompactProgram()) {
            return List.of();
        }
        Stream<Tree> firstMethod = members.stream().filter(MethodTree.class::isInstance).limit(1);
        SourceText source = SourceText.of(text);
        // The parser also leaves a class early after errors that have nothing to do with braces.
        return Stream.concat(Stream.of(members.getFirst()), firstMethod).distinct()
                .filter(member -> source.isOutsideBraces(start(member))).map(this::strayError).toList();
    }

    private CompileError strayError(Tree member) {
        long position = start(member);
        boolean isBelowClass = implicitMembers().anyMatch(other -> other instanceof ClassTree && start(other) < position);
        String message = (isBelowClass ? BELOW_CLASS : ABOVE_CLASS).formatted(describe(member));
        return error(unit.getLineMap().getLineNumber(position), unit.getLineMap().getColumnNumber(position), message);
    }

    private static String describe(Tree member) {
        if (member instanceof MethodTree method) {
            return method.getName().contentEquals("<init>") ? "constructor" : "method " + method.getName();
        }
        return "variable " + ((VariableTree) member).getName();
    }

    /// Empty unless the file is compact.
    private Stream<Tree> implicitMembers() {
        return unit.getTypeDecls().stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast)
                .filter(this::isImplicit).flatMap(type -> type.getMembers().stream());
    }

    /// The implicit class is final, although that word is nowhere in the text.
    private boolean isImplicit(ClassTree type) {
        return type.getModifiers().getFlags().contains(Modifier.FINAL) && start(type.getModifiers()) == Diagnostic.NOPOS;
    }

    private static boolean blamesPackageLine(Diagnostic<?> diagnostic) {
        return diagnostic.getCode().equals(PACKAGE_IN_COMPACT_FILE);
    }

    private long start(Tree tree) {
        return positions.getStartPosition(unit, tree);
    }

    private CompileError error(long line, long column, String message) {
        if (line < 1) {
            return new CompileError(name, 0, 0, message, "");
        }
        String source = text.lines().skip(line - 1).findFirst().orElse("");
        return new CompileError(name, Math.toIntExact(line), Math.toIntExact(column), message, source);
    }
}
