package readis.site.recording;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import java.util.ArrayList;
import java.util.List;

/// How a statement uses a variable or the result of a call.
///
/// @param isInCondition whether it is part of a comparison, or of an expression that selects a branch
/// @param passedTo the methods that this condition calls with it or on it
record Use(boolean isDeclaration, boolean isInCondition, List<String> passedTo) {

    static Use at(TreePath expression) {
        List<String> passedTo = new ArrayList<>();
        for (TreePath path = expression; path.getLeaf() instanceof ExpressionTree; path = path.getParentPath()) {
            Tree parent = path.getParentPath().getLeaf();
            if (isTestedBy(parent, path.getLeaf())) {
                return new Use(false, true, passedTo);
            }
            if (parent instanceof MethodInvocationTree call) {
                String method = call.getMethodSelect().toString();
                passedTo.add(method.substring(method.lastIndexOf('.') + 1));
            }
        }
        return new Use(expression.getLeaf() instanceof VariableTree, false, List.of());
    }

    private static boolean isTestedBy(Tree parent, Tree expression) {
        return switch (parent.getKind()) {
            case IF, WHILE_LOOP, DO_WHILE_LOOP, FOR_LOOP, ENHANCED_FOR_LOOP, SWITCH, SWITCH_EXPRESSION, INSTANCE_OF,
                 CONDITIONAL_AND, CONDITIONAL_OR, EQUAL_TO, NOT_EQUAL_TO, LESS_THAN, LESS_THAN_EQUAL, GREATER_THAN,
                 GREATER_THAN_EQUAL -> true;
            case CONDITIONAL_EXPRESSION -> expression.equals(((ConditionalExpressionTree) parent).getCondition());
            case CASE -> expression.equals(((CaseTree) parent).getGuard());
            default -> false;
        };
    }
}
