package readis.site.recording;

import com.sun.jdi.ObjectReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import readis.site.recording.Recording.Value;
import readis.site.recording.Statements.Expression;
import readis.site.recording.Statements.Statement;

/// One running call of a recorded method or lambda. It collects the values of its current statement: the variables before
/// and after it, and the results of its calls.
final class Invocation {

    /// Longer texts are rarely equal by chance, so such a value counts as a repeat under another name too.
    private static final int LONGEST_COMMON_TEXT = 5;
    /// A longer value that the call has shown is not repeated before an arrow.
    private static final int LONGEST_REPEATED = 16;
    private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z_\\d]*");

    /// What a method's invocation shares with those of its lambdas.
    ///
    /// @param shown the latest text shown for each variable and call
    record Call(int id, Lines method, String node, Map<String, String> shown) {
    }

    /// What a call returned, with its text at that time.
    private record Result(com.sun.jdi.Value value, String text) {
    }

    private final Inspector inspector;
    private final int depth;
    private final boolean isLambda;
    private final Call call;
    private final Set<String> reads = new HashSet<>();
    private final Map<String, String> before = new HashMap<>();
    private final Map<String, List<Result>> results = new HashMap<>();
    private List<Expression> expressions = List.of();
    private List<Value> values = new ArrayList<>();
    private Optional<Statement> current = Optional.empty();
    private boolean isInStatement;
    private long codeIndex;

    /// @param depth the number of frames on the stack while it runs
    Invocation(Inspector inspector, int depth, boolean isLambda, Call call) {
        this.inspector = inspector;
        this.depth = depth;
        this.isLambda = isLambda;
        this.call = call;
    }

    int depth() {
        return depth;
    }

    Call call() {
        return call;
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

    void addReads(Set<String> names) {
        reads.addAll(names);
    }

    void addResult(String method, com.sun.jdi.Value value) {
        if (value instanceof ObjectReference object) {
            object.disableCollection();
        }
        results.computeIfAbsent(method, _ -> new ArrayList<>()).add(new Result(value, inspector.text(value).orElse("")));
    }

    void endByReturn(Optional<String> result) {
        endStatement();
        result.ifPresent(text -> {
            removeCopiesOf(text);
            values.add(new Value(isLambda ? "the lambda returns" : "returns", text));
        });
    }

    /// Removes the operands that only repeat the statement's result.
    private void removeCopiesOf(String text) {
        List<String> kept = current.stream().flatMap(statement -> statement.expressions().stream())
                .filter(found -> found.use().isInCondition() || found.use().isDeclaration()).map(Expression::text).toList();
        values.removeIf(value -> value.text().equals(text) && !kept.contains(value.label()));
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
        reads.clear();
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
            if (expression.isCall()) {
                // The rest of the statement may have changed the returned object.
                result(expression, callsSoFar.merge(expression.method(), 1, Integer::sum) - 1)
                        .filter(result -> !expression.text().isEmpty() && !result.text().isEmpty())
                        .ifPresent(result -> add(expression, result.text(), inspector.text(result.value()).orElse("")));
            } else {
                String first = before.getOrDefault(expression.text(), "");
                add(expression, first, after.getOrDefault(expression.text(), first));
            }
        }
    }

    /// An empty text is unknown. Without its last text, a value is left out, because it would look unchanged.
    private void add(Expression expression, String first, String last) {
        String label = expression.text();
        boolean isInStatementAlready = !expression.isCall() && values.stream().map(Value::label).anyMatch(label::equals);
        if (last.isEmpty() || isInStatementAlready || first.equals(last) && !isWorthShowing(expression, last)) {
            return;
        }
        Value value = first.equals(last) ? new Value(label, last, last) : change(expression, first, last);
        Value timed = expression.isCall() ? new Value(label, value.text()) : value;
        if (expression.use().isDeclaration() && last.length() > LONGEST_COMMON_TEXT) {
            removeCopiesOf(last);
        }
        if (!values.contains(timed)) {
            values.add(timed);
        }
        call.shown().put(label, last);
    }

    private Value change(Expression expression, String first, String last) {
        String label = expression.text();
        if (!expression.isCall() && !before.containsKey(label)) {
            return new Value(label, last);
        }
        boolean isKnown = first.length() > LONGEST_REPEATED && first.equals(call.shown().get(label));
        return first.isEmpty() || isKnown ? new Value(label, "→ " + last) : new Value(label, first + " → " + last, first);
    }

    /// For a value that the statement has not changed.
    private boolean isWorthShowing(Expression expression, String text) {
        String label = expression.text();
        boolean isEvaluated = expression.isCall() || reads.containsAll(List.of(label.split("\\.", -1)));
        boolean isRepeat = call.shown().containsKey(label) ? call.shown().get(label).equals(text)
                : text.length() > LONGEST_COMMON_TEXT && call.shown().containsValue(text);
        boolean isConstant = CONSTANT.matcher(label).matches() || text.equals(call.node());
        boolean isDeciding = decides(expression.use()) && !label.equals(text);
        return expression.use().isDeclaration() || isEvaluated && (isDeciding || !isRepeat && !isConstant);
    }

    /// In `if (isDead(key))`, the result decides, not `key`. If the result is not shown, the operands stand in for it.
    private boolean decides(Use use) {
        return use.isInCondition() && use.passedTo().stream().flatMap(method -> callsOf(method).stream())
                .filter(called -> !called.text().isEmpty()).flatMap(called -> result(called, 0).stream())
                .allMatch(result -> result.text().isEmpty());
    }

    /// The debugger reports which method returned, but not to which call in the statement. If only some of several
    /// different calls ran, their results are left out.
    private Optional<Result> result(Expression called, int position) {
        List<String> calls = callsOf(called.method()).stream().map(Expression::text).toList();
        List<Result> returned = results.getOrDefault(called.method(), List.of());
        boolean isCertain = returned.size() == calls.size() || calls.stream().allMatch(called.text()::equals);
        return isCertain && position < returned.size() ? Optional.of(returned.get(position)) : Optional.empty();
    }

    private List<Expression> callsOf(String method) {
        return expressions.stream().filter(found -> found.method().equals(method)).toList();
    }
}
