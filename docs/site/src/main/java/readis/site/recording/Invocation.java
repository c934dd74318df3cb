package readis.site.recording;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import readis.site.recording.Recording.Value;
import readis.site.recording.Statements.Expression;
import readis.site.recording.Statements.Statement;

/// One running call of a recorded method or lambda. It collects the values of its current statement: the variables before
/// and after it, and the results of its calls.
final class Invocation {

    /// A longer value is shown once per invocation, and again when it changes.
    private static final int LONGEST_REPEATED = 16;

    private final Inspector inspector;
    private final int depth;
    private final boolean isLambda;
    private final String node;
    private final Set<String> shown = new HashSet<>();
    private final Map<String, String> before = new HashMap<>();
    private final Map<String, List<Optional<String>>> results = new HashMap<>();
    private List<Expression> expressions = List.of();
    private List<Value> values = new ArrayList<>();
    private Optional<Statement> current = Optional.empty();
    private boolean isInStatement;
    private long codeIndex;

    /// @param depth the number of frames on the stack while it runs
    Invocation(Inspector inspector, int depth, boolean isLambda, String node) {
        this.inspector = inspector;
        this.depth = depth;
        this.isLambda = isLambda;
        this.node = node;
    }

    int depth() {
        return depth;
    }

    String node() {
        return node;
    }

    /// Moves to an instruction, and returns whether that begins a step: in another statement, or by a jump backwards.
    boolean moveTo(Statement statement, long nextCodeIndex) {
        boolean isNewStep = !current.equals(Optional.of(statement)) || nextCodeIndex <= codeIndex;
        current = Optional.of(statement);
        codeIndex = nextCodeIndex;
        return isNewStep;
    }

    /// Ends the previous statement and begins one. The returned list gets its values when it ends.
    List<Value> begin(Statement statement) {
        endStatement();
        isInStatement = true;
        values = new ArrayList<>();
        expressions = statement.expressions().stream().filter(found -> found.isInLambda() == isLambda).toList();
        before.putAll(variables());
        return values;
    }

    boolean calls(String method) {
        return !callsOf(method).isEmpty();
    }

    void addResult(String method, Optional<String> text) {
        results.computeIfAbsent(method, _ -> new ArrayList<>()).add(text);
    }

    void endByReturn(Optional<String> result) {
        endStatement();
        result.ifPresent(text -> {
            values.removeIf(value -> isLong(text) && value.text().equals(text));
            values.add(new Value(isLambda ? "the lambda returns" : "returns", text));
        });
    }

    /// The method's frame may not be the top one, so its variables are not read again. Outside a statement, it is the
    /// end of a `finally` block that passes the exception on.
    void endByException(String type) {
        if (isInStatement) {
            endStatement(Map.of());
            values.add(new Value("throws", type));
        }
    }

    void endStatement() {
        endStatement(variables());
    }

    private void endStatement(Map<String, String> after) {
        addValues(after);
        isInStatement = false;
        expressions = List.of();
        before.clear();
        results.clear();
    }

    private Map<String, String> variables() {
        return inspector.variables(
                expressions.stream().filter(found -> !found.isCall()).map(Expression::text).distinct().toList());
    }

    private void addValues(Map<String, String> after) {
        Map<String, Integer> callsSoFar = new HashMap<>();
        for (Expression expression : expressions) {
            Optional<String> text = expression.isCall()
                    ? result(expression, callsSoFar.merge(expression.method(), 1, Integer::sum) - 1)
                    : change(expression.text(), after);
            text.map(found -> new Value(expression.text(), found)).filter(this::isWorthShowing).ifPresent(values::add);
        }
        shown.addAll(after.values());
    }

    private Optional<String> change(String name, Map<String, String> after) {
        String last = after.getOrDefault(name, before.get(name));
        String first = before.getOrDefault(name, last);
        if (last == null || last.equals(first)) {
            return Optional.ofNullable(last);
        }
        return Optional.of((isLong(first) && shown.contains(first) ? "→ " : first + " → ") + last);
    }

    private static boolean isLong(String text) {
        return text.length() > LONGEST_REPEATED;
    }

    /// The debugger reports which method returned, but not to which call in the statement. If only some of several
    /// different calls ran, their results are left out.
    private Optional<String> result(Expression call, int position) {
        List<Expression> calls = callsOf(call.method());
        List<Optional<String>> returned = results.getOrDefault(call.method(), List.of());
        boolean isCertain = returned.size() == calls.size() || calls.stream().allMatch(call::equals);
        return isCertain && position < returned.size() ? returned.get(position) : Optional.empty();
    }

    private List<Expression> callsOf(String method) {
        return expressions.stream().filter(found -> found.method().equals(method)).toList();
    }

    private boolean isWorthShowing(Value value) {
        boolean isEnumConstant = value.label().equals(value.text()) || value.label().endsWith("." + value.text());
        if (value.label().isEmpty() || isEnumConstant || values.contains(value)) {
            return false;
        }
        return shown.add(value.text()) || !isLong(value.text()) || value.text().contains("→");
    }
}
