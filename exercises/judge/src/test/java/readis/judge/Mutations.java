package readis.judge;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Makes every small change of four kinds to a solution: a call or an assignment is deleted, a comparison or another
/// condition becomes `true` or `false`, `min` or `max` becomes one of its arguments, and a comparison of terms or ballots
/// gets a neighbouring operator.
final class Mutations extends TreeScanner<Void, Void> {

    private static final Pattern TERM = Pattern.compile("(?i)term|ballot");
    private static final Set<Tree.Kind> CONNECTIVES = Set.of(Tree.Kind.CONDITIONAL_AND, Tree.Kind.CONDITIONAL_OR);
    private static final Map<Tree.Kind, List<String>> NEIGHBOURS = Map.of(
            Tree.Kind.LESS_THAN, List.of("<=", "!="), Tree.Kind.LESS_THAN_EQUAL, List.of("<", "=="),
            Tree.Kind.GREATER_THAN, List.of(">=", "!="), Tree.Kind.GREATER_THAN_EQUAL, List.of(">", "=="),
            Tree.Kind.EQUAL_TO, List.of("<=", ">="), Tree.Kind.NOT_EQUAL_TO, List.of("<", ">"));

    /// @param name the place and the change, as `Log.java:72: index > 0 => true`
    record Mutation(String name, Solution solution) {
    }

    private final Solution solution;
    private final String file;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Mutation> found = new ArrayList<>();

    private Mutations(Solution solution, String file) throws IOException {
        this.solution = solution;
        this.file = file;
        JavacTask task = (JavacTask) Solution.COMPILER.getTask(null, null, null, null, null,
                List.of(Solution.source(file, solution.files().get(file))));
        unit = task.parse().iterator().next();
        positions = Trees.instance(task).getSourcePositions();
    }

    static List<Mutation> of(Solution solution) throws IOException {
        List<Mutation> all = new ArrayList<>();
        for (String file : solution.files().keySet()) {
            Mutations mutations = new Mutations(solution, file);
            mutations.scan(mutations.unit, null);
            all.addAll(mutations.found);
        }
        return all;
    }

    @Override
    public Void visitBinary(BinaryTree tree, Void unused) {
        if (NEIGHBOURS.containsKey(tree.getKind())) {
            replace(tree, "true");
            replace(tree, "false");
            if (TERM.matcher(tree.toString()).find()) {
                NEIGHBOURS.get(tree.getKind()).forEach(operator ->
                        replace(tree, tree.getLeftOperand() + " " + operator + " " + tree.getRightOperand()));
            }
        } else if (CONNECTIVES.contains(tree.getKind())) {
            fixCondition(tree.getLeftOperand());
            fixCondition(tree.getRightOperand());
        }
        return super.visitBinary(tree, null);
    }

    @Override
    public Void visitIf(IfTree tree, Void unused) {
        fixCondition(((ParenthesizedTree) tree.getCondition()).getExpression());
        return super.visitIf(tree, null);
    }

    /// A binary expression is left to [#visitBinary].
    private void fixCondition(ExpressionTree condition) {
        if (!(condition instanceof BinaryTree)) {
            replace(condition, "true");
            replace(condition, "false");
        }
    }

    @Override
    public Void visitExpressionStatement(ExpressionStatementTree tree, Void unused) {
        if (!tree.toString().startsWith("host.show")) {
            replace(tree, "{ }");
        }
        return super.visitExpressionStatement(tree, null);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
        if (tree.getMethodSelect().toString().matches("Math\\.(min|max)")) {
            for (ExpressionTree argument : tree.getArguments()) {
                replace(tree, "(" + argument + ")");
            }
        }
        return super.visitMethodInvocation(tree, null);
    }

    private void replace(Tree tree, String replacement) {
        String text = solution.files().get(file);
        int start = (int) positions.getStartPosition(unit, tree);
        int end = (int) positions.getEndPosition(unit, tree);
        String name = "%s:%s: %s => %s".formatted(file, unit.getLineMap().getLineNumber(start),
                text.substring(start, end).lines().findFirst().orElseThrow(), replacement);
        found.add(new Mutation(name, solution.with(file, text.substring(0, start) + replacement + text.substring(end))));
    }
}
