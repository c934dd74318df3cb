package readis.failures;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.state.ActionChain;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import readis.protocol.Bytes;
import readis.protocol.command.Spelling;

/// The input of a failed property: a transcript, or each parameter with its name. It is attached to the property's
/// error as a suppressed exception, so that IDEs and test reports show it too.
final class Counterexample extends Exception {

    /// How far jqwik has shrunk the input.
    enum Shrinking {
        FINISHED,
        /// jqwik then reports the best input so far, which may be the original one.
        TIMED_OUT,
        NONE
    }

    /// A list or record that is wider than this takes one line per element.
    private static final int MAX_INLINE_COLUMNS = 60;

    private final Shrinking shrinking;

    Counterexample(Method property, List<Object> values, Shrinking shrinking) {
        super(describe(property, values), null, false, false);
        this.shrinking = shrinking;
    }

    String title() {
        return switch (shrinking) {
            case FINISHED -> "The smallest failing input:";
            case TIMED_OUT -> "The input, not shrunk to a minimum, because shrinking timed out:";
            case NONE -> "The input, not shrunk:";
        };
    }

    private static String describe(Method property, List<Object> values) {
        if (values.size() == 1 && !steps(values.getFirst()).isEmpty()) {
            return String.join("\n", steps(values.getFirst()));
        }
        return IntStream.range(0, values.size())
                .mapToObj(index -> parameter(property.getParameters()[index].getName(), values.get(index)))
                .collect(Collectors.joining("\n"));
    }

    private static String parameter(String name, Object value) {
        String text = text(value);
        boolean isPlainRecord = value instanceof Record && text.startsWith(value.getClass().getSimpleName() + "[");
        if (!isPlainRecord || text.length() <= MAX_INLINE_COLUMNS) {
            return named(name, value);
        }
        String components = Stream.of(value.getClass().getDeclaredFields()).filter(ModifierSupport::isNotStatic)
                .map(field -> named(field.getName(),
                        ReflectionSupport.tryToReadFieldValue(field, value).toOptional().orElse(null)))
                .collect(Collectors.joining("\n"));
        return name + " = " + value.getClass().getSimpleName() + "\n" + components.indent(4).stripTrailing();
    }

    private static String named(String name, Object value) {
        String text = value instanceof String string ? quoted(string) : text(value);
        boolean isLongList = text.length() > MAX_INLINE_COLUMNS && !steps(value).isEmpty();
        if (isLongList || value instanceof ActionChain) {
            return block(name, String.join("\n", steps(value)));
        }
        return text.contains("\n") ? block(name, text) : name + " = " + text;
    }

    private static String block(String name, String lines) {
        return name + " =\n" + lines.indent(4).stripTrailing();
    }

    /// The actions of a chain or the elements of a collection; none for any other value.
    private static List<String> steps(Object value) {
        return switch (value) {
            case ActionChain<?> chain -> chain.transformations();
            case Collection<?> elements -> elements.stream().map(Counterexample::text)
                    .map(text -> text.isBlank() ? quoted(text) : text).toList();
            case null, default -> List.of();
        };
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\r", "\\r").replace("\n", "\\n") + '"';
    }

    /// Unlike `toString`, shows bytes as redis-cli does, the elements of an array, and no identity hash code.
    private static String text(Object value) {
        if (value instanceof byte[] bytes) {
            return Spelling.escaped(Bytes.owning(bytes));
        }
        String inBrackets = Arrays.deepToString(new Object[] {value});
        String text = inBrackets.substring(1, inBrackets.length() - 1);
        if (value != null && text.equals(Objects.toIdentityString(value))) {
            return "(a " + value.getClass().getSimpleName() + " generated from the seed)";
        }
        return text;
    }
}
