package readis.kit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Bounds the time and memory in which [ValueText] prints one value, and catches whatever the value throws.
///
/// AssertJ also prints values in assertions that pass, so a printer that throws or takes long would change a mark. All
/// parts of a value share one budget, because a limit on depth alone leaves a graph with shared nodes exponential.
final class PrintBudget {

    static final int MAX_CHARACTERS = 1_000_000;
    static final int MAX_ELEMENTS = 100_000;
    static final String OMITTED = "...";
    private static final int MAX_DEPTH = 40;
    /// In characters. It covers the separator, and makes an empty text cost something.
    private static final int COST_OF_A_PART = 10;
    /// A stack overflow takes as long as printing many characters.
    private static final int COST_OF_A_FAILURE = MAX_CHARACTERS / 10;
    /// A `toString` may call [ValueText#of], which must then continue with the same budget.
    private static final ScopedValue<PrintBudget> CURRENT = ScopedValue.newInstance();

    private final Set<Object> ancestors = Collections.newSetFromMap(new IdentityHashMap<>());
    private int remaining = MAX_CHARACTERS;

    private PrintBudget() {
    }

    /// Returns the text of `printer`, or a placeholder. The outermost call starts a new budget.
    static String print(Object value, Supplier<String> printer) {
        return CURRENT.isBound() ? CURRENT.get().charged(value, printer)
                : ScopedValue.where(CURRENT, new PrintBudget()).call(() -> print(value, printer));
    }

    /// The number of characters that may still be printed.
    static int remaining() {
        return Math.max(0, CURRENT.get().remaining);
    }

    /// Reads at most [#MAX_ELEMENTS] and one more, which shows that the list is incomplete.
    static List<Object> read(Iterator<?> elements) {
        List<Object> read = new ArrayList<>();
        while (read.size() <= MAX_ELEMENTS && elements.hasNext()) {
            read.add(elements.next());
        }
        CURRENT.get().remaining -= read.size();
        return read;
    }

    private String charged(Object value, Supplier<String> printer) {
        if (remaining <= 0) {
            return OMITTED;
        }
        int before = remaining;
        String text = ancestors.contains(value) ? "(cycle)"
                : ancestors.size() == MAX_DEPTH ? OMITTED : guarded(value, printer);
        // The parts of this text have already been charged.
        remaining = Math.min(remaining, before - text.length()) - COST_OF_A_PART;
        return text;
    }

    private String guarded(Object value, Supplier<String> printer) {
        try {
            ancestors.add(value);
            return String.valueOf(printer.get());
        } catch (Throwable thrown) {
            remaining -= COST_OF_A_FAILURE;
            return "(printing %s threw %s)".formatted(value.getClass().getSimpleName(), thrown.getClass().getSimpleName());
        } finally {
            ancestors.remove(value);
        }
    }
}
