package readis.kit;

import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.SampleReportingFormat;
import org.assertj.core.api.Assertions;
import org.assertj.core.presentation.StandardRepresentation;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Prints the values in an exercise's failures, with bytes escaped and without identity hash codes. JUnit and jqwik find
/// it as a service, so it also applies under Maven.
///
/// `Bytes` and `Request` are loaded with the submission, so they are recognized by name.
public final class ValueText extends StandardRepresentation implements LauncherSessionListener, SampleReportingFormat {

    private static final String BYTES = "readis.protocol.Bytes";
    private static final String REQUEST = "readis.protocol.Request";
    /// The text of each byte. A value may have megabytes, and printing it counts toward a task's time limit.
    private static final List<String> ESCAPED = IntStream.range(0, 256).mapToObj(ValueText::escaped).toList();

    /// For an assertion's description, in which `%s` would print the bytes unescaped.
    public static String of(Object value) {
        return new ValueText().toStringOf(value);
    }

    /// AssertJ could load this class as a service too, but would announce that in every run.
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Assertions.useRepresentation(this);
    }

    @Override
    public String toStringOf(Object value) {
        return switch (value) {
            case String text -> '"' + (isMultiLineText(text) ? text : escaped(text)) + '"';
            case byte[] bytes -> quoted(new String(bytes, StandardCharsets.ISO_8859_1));
            case Optional<?> optional when optional.isPresent() -> "Optional[" + toStringOf(optional.get()) + "]";
            case Record record when hasGeneratedText(record) -> components(record);
            case Object bytes when is(BYTES, bytes) -> toStringOf(call(bytes, "toArray"));
            case Object request when is(REQUEST, request) -> words((List<?>) call(request, "words"));
            case null, default -> super.toStringOf(value);
        };
    }

    /// AssertJ asks for this when two unequal values print alike.
    @Override
    public String unambiguousToStringOf(Object value) {
        return value == null ? "null" : toStringOf(value) + " (" + value.getClass().getSimpleName() + ")";
    }

    @Override
    protected String fallbackToStringOf(Object value) {
        return hasIdentityText(value) ? "(some " + value.getClass().getSimpleName() + ")" : value.toString();
    }

    @Override
    public boolean appliesTo(Object value) {
        return value instanceof String || value instanceof byte[] || value instanceof Record
                || (value != null && (is(BYTES, value) || is(REQUEST, value) || hasIdentityText(value)));
    }

    /// Not a `String`, which jqwik would quote again.
    @Override
    public Object report(Object value) {
        return CharBuffer.wrap(toStringOf(value));
    }

    /// Above jqwik's own formats.
    @Override
    public int priority() {
        return 1;
    }

    /// Such as a log, in which [OriginFinder] looks for a stack trace.
    private static boolean isMultiLineText(String text) {
        return text.lines().count() > 2 && text.chars().allMatch(code -> isPrintable(code) || code == '\n' || code == '\t');
    }

    private static boolean isPrintable(int code) {
        return code >= ' ' && code <= '~';
    }

    private static String quoted(String latin1) {
        return '"' + escaped(latin1.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    private static String escaped(String text) {
        StringBuilder shown = new StringBuilder();
        for (int index = 0; index < text.length(); index++) {
            char code = text.charAt(index);
            shown.append(code < ESCAPED.size() ? ESCAPED.get(code) : "\\u" + HexFormat.of().toHexDigits(code));
        }
        return shown.toString();
    }

    private static String escaped(int code) {
        return switch (code) {
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            case '\t' -> "\\t";
            default -> isPrintable(code) ? Character.toString(code) : "\\x%02x".formatted(code);
        };
    }

    /// As typed in redis-cli, with quotes only where a word needs them.
    private String words(List<?> words) {
        return words.stream().map(word -> toStringOf(word).replaceFirst("^\"([^ \\\\']+)\"$", "$1"))
                .collect(Collectors.joining(" "));
    }

    private String components(Record record) {
        return Stream.of(record.getClass().getDeclaredFields()).filter(ModifierSupport::isNotStatic)
                .map(field -> field.getName() + "="
                        + toStringOf(ReflectionSupport.tryToReadFieldValue(field, record).toOptional().orElse(null)))
                .collect(Collectors.joining(", ", record.getClass().getSimpleName() + "[", "]"));
    }

    private static boolean hasGeneratedText(Record record) {
        return record.toString().startsWith(record.getClass().getSimpleName() + "[");
    }

    private static boolean hasIdentityText(Object value) {
        return !value.getClass().isArray() && String.valueOf(value.toString())
                .startsWith(value.getClass().getName() + "@");
    }

    private static boolean is(String className, Object value) {
        return value.getClass().getName().equals(className);
    }

    private static Object call(Object target, String method) {
        return ReflectionSupport.invokeMethod(ReflectionSupport.findMethod(target.getClass(), method).orElseThrow(), target);
    }
}
