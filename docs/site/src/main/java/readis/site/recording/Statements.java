package readis.site.recording;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Divides a Java file into statements, and finds the variables and calls in each.
///
/// A debugger sees only line numbers, which jump back and forth within a statement of several lines. Here such a
/// statement is one unit. So is the header of a method, a loop, an `if` or a `case`, without the statements below it.
final class Statements {

    /// @param text a variable with any fields after it, such as `replica.sent`, or a call; empty if it is not to be shown
    /// @param method the name of the called method; empty for a variable
    record Expression(String text, String method, boolean isInLambda, Use use) {

        boolean isCall() {
            return !method.isEmpty();
        }
    }

    /// @param expressions in the order of evaluation
    record Statement(Lines lines, boolean isMethodHeader, List<Expression> expressions) {
    }

    private static final int LONGEST_CALL = 36;

    private final Path file;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<String> lines;
    private final NavigableMap<Integer, Statement> byFirstLine = new TreeMap<>();

    Statements(Path root, Path file) throws IOException {
        this.file = file;
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) javac.getTask(Writer.nullWriter(), files, null, List.of("-proc:none"), null,
                    files.getJavaFileObjects(root.resolve(file)));
            unit = task.parse().iterator().next();
            positions = Trees.instance(task).getSourcePositions();
            lines = unit.getSourceFile().getCharContent(true).toString().lines().toList();
            new Scanner().scan(unit.getTypeDecls(), false);
        }
    }

    /// None for a line such as a closing brace.
    Optional<Statement> at(int line) {
        return Optional.ofNullable(byFirstLine.floorEntry(line)).map(Map.Entry::getValue)
                .filter(statement -> statement.lines().contains(line));
    }

    /// The nearest header of a method at or above a line.
    Optional<Statement> headerAbove(int line) {
        return byFirstLine.headMap(line, true).reversed().values().stream().filter(Statement::isMethodHeader).findFirst();
    }

    String strippedLine(int line) {
        return lines.get(line - 1).strip();
    }

    private int lineOf(Tree tree) {
        return (int) unit.getLineMap().getLineNumber(positions.getStartPosition(unit, tree));
    }

    /// The parameter says whether the tree is inside a lambda.
    private final class Scanner extends TreeScanner<Void, Boolean> {

        /// The first line of the statement that is being scanned.
        private int current;
        private boolean isInHeader;
        private TreePath path = new TreePath(unit);

        @Override
        public Void scan(Tree tree, Boolean isInLambda) {
            if (tree == null || positions.getEndPosition(unit, tree) < 0) {
                return null;
            }
            int outer = current;
            boolean wasInHeader = isInHeader;
            int line = lineOf(tree);
            if (beginsStatement(tree) && !isInCurrent(line)) {
                current = line;
                byFirstLine.putIfAbsent(line,
                        new Statement(new Lines(file, line, line), tree instanceof MethodTree, new ArrayList<>()));
            } else if (!(tree instanceof BlockTree)) {
                extendTo(line);
            }
            isInHeader = !(tree instanceof BlockTree || tree instanceof ClassTree);
            path = new TreePath(path, tree);
            super.scan(tree, isInLambda || tree instanceof LambdaExpressionTree);
            path = path.getParentPath();
            current = outer;
            isInHeader = wasInHeader;
            return null;
        }

        private boolean beginsStatement(Tree tree) {
            return switch (tree) {
                case BlockTree _ -> false;
                case VariableTree _ -> !isInHeader;
                case StatementTree _, MethodTree _, CaseTree _, CatchTree _ -> true;
                default -> false;
            };
        }

        private boolean isInCurrent(int line) {
            return byFirstLine.containsKey(current) && byFirstLine.get(current).lines().contains(line);
        }

        /// The condition of a `do` loop comes after other statements, and so becomes one of its own.
        private void extendTo(int line) {
            if (byFirstLine.floorKey(line) > current) {
                current = line;
                byFirstLine.putIfAbsent(line, new Statement(new Lines(file, line, line), false, new ArrayList<>()));
            }
            byFirstLine.computeIfPresent(current, (first, old) -> new Statement(
                    new Lines(file, first, Math.max(old.lines().last(), line)), old.isMethodHeader(), old.expressions()));
        }

        private void add(String text, String method, boolean isInLambda) {
            byFirstLine.get(current).expressions().add(new Expression(text, method, isInLambda, Use.at(path)));
        }

        @Override
        public Void visitVariable(VariableTree variable, Boolean isInLambda) {
            scanOperands(variable.getInitializer(), isInLambda);
            if (!(variable.getInitializer() instanceof LiteralTree)) {
                add(variable.getName().toString(), "", isInLambda);
            }
            return null;
        }

        @Override
        public Void visitReturn(ReturnTree statement, Boolean isInLambda) {
            scanOperands(statement.getExpression(), isInLambda);
            return null;
        }

        @Override
        public Void visitAssignment(AssignmentTree assignment, Boolean isInLambda) {
            scanOperands(assignment.getExpression(), isInLambda);
            // After `entry = entry.next`, `entry.next` means another object's field, which would look like a change.
            byFirstLine.get(current).expressions()
                    .removeIf(found -> !found.isCall() && found.text().startsWith(assignment.getVariable() + "."));
            return scan(assignment.getVariable(), isInLambda);
        }

        /// Leaves out the result of `whole`: it is assigned or returned, and shown as that, or only continues a chain.
        private void scanOperands(Tree whole, boolean isInLambda) {
            scan(whole, isInLambda);
            List<Expression> found = byFirstLine.get(current).expressions();
            if (whole instanceof MethodInvocationTree && !found.isEmpty()) {
                add("", found.removeLast().method(), isInLambda);
            }
        }

        @Override
        public Void visitIdentifier(IdentifierTree name, Boolean isInLambda) {
            add(name.toString(), "", isInLambda);
            return null;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree field, Boolean isInLambda) {
            if (!field.toString().matches("[\\w.]+")) {
                return super.visitMemberSelect(field, isInLambda);
            }
            add(field.toString(), "", isInLambda);
            return null;
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Boolean isInLambda) {
            String name = call.getMethodSelect().toString();
            if (call.getMethodSelect() instanceof MemberSelectTree method) {
                scanReceiver(method.getExpression(), isInLambda);
                extendTo((int) unit.getLineMap().getLineNumber(positions.getEndPosition(unit, method)));
                name = method.getIdentifier().toString();
            }
            scan(call.getArguments(), isInLambda);
            String label = Stream.of(call.toString(), name + "(" + call.getArguments() + ")")
                    .filter(text -> text.length() <= LONGEST_CALL).findFirst().orElse(name + "(…)");
            add(label, name, isInLambda);
            return null;
        }

        private void scanReceiver(Tree receiver, boolean isInLambda) {
            boolean isMiddleOfChain = receiver instanceof MethodInvocationTree call
                    && call.getMethodSelect() instanceof MemberSelectTree method
                    && method.getExpression() instanceof MethodInvocationTree;
            if (isMiddleOfChain) {
                scanOperands(receiver, isInLambda);
            } else {
                scan(receiver, isInLambda);
            }
        }
    }
}
