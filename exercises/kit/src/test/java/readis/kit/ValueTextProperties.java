package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.Size;
import org.assertj.core.presentation.StandardRepresentation;
import readis.protocol.Bytes;

/// Printing never throws and is bounded. The samples are recipes for values, so that jqwik can report them safely.
class ValueTextProperties {

    private static final int HUGE = 10_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private record Pair(Object left, Object right) {
    }

    private record Written(Supplier<String> text) {
        @Override
        public final String toString() { // final, like a generated one
            return text.get();
        }
    }

    enum Leaf {
        NULL, STRING, BUILDER, BYTES, INTS, EXCEPTION, ENDLESS, NO_ITERATOR,
        LONG_TEXT, NULL_TEXT, THROWING_TEXT, OVERFLOWING_TEXT;

        Object value() {
            return switch (this) {
                case NULL -> null;
                case STRING -> "\0".repeat(HUGE);
                case BUILDER -> new StringBuilder().repeat('x', HUGE);
                case BYTES -> Bytes.owning(new byte[HUGE]);
                case INTS -> new int[HUGE];
                case EXCEPTION -> new IllegalStateException("x".repeat(HUGE));
                case ENDLESS -> (Iterable<String>) () -> Stream.generate(() -> "").iterator();
                case LONG_TEXT -> new Written("x".repeat(HUGE)::toString);
                case NULL_TEXT -> new Written(() -> null);
                case THROWING_TEXT -> new Written(() -> {
                    throw new AssertionError();
                });
                case OVERFLOWING_TEXT -> new Written(() -> value().toString());
                case NO_ITERATOR -> (Iterable<Object>) () -> null;
            };
        }
    }

    private static final Map<String, UnaryOperator<Object>> WRAPPERS = Map.of(
            "record", value -> new Pair(value, value),
            "array", value -> new Object[] {value, value},
            "list", value -> Collections.nCopies(Integer.MAX_VALUE, value),
            "map", value -> Collections.singletonMap(value, value),
            "optional", Optional::ofNullable,
            "reference", AtomicReference::new,
            "text", value -> new Written(() -> ValueText.of(value) + ValueText.of(value)),
            "cycle", value -> {
                List<Object> cycle = new ArrayList<>();
                Collections.addAll(cycle, new Pair(cycle, cycle), value);
                return cycle;
            });

    /// `layers` wrap the leaf in turn, `depth` times in all.
    @Tag("ci")
    @Property(tries = 100)
    void printingIsBoundedAndNeverThrows(@ForAll Leaf leaf, @ForAll("layers") List<String> layers,
            @ForAll("depths") int depth) {
        Object value = leaf.value();
        for (int level = 0; level < depth; level++) {
            value = WRAPPERS.get(layers.get(level % layers.size())).apply(value);
        }
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        long nanoseconds = THREADS.getCurrentThreadCpuTime();
        ValueText format = new ValueText();
        String text = format.appliesTo(value) ? format.report(value).toString() : ValueText.of(value);
        assertThat(text.length()).as("characters").isLessThan(4 * PrintBudget.MAX_CHARACTERS);
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - allocated).as("bytes allocated").isLessThan(500_000_000);
        assertThat(THREADS.getCurrentThreadCpuTime() - nanoseconds).as("CPU nanoseconds").isLessThan(10_000_000_000L);
    }

    @Provide
    Arbitrary<List<String>> layers() {
        return Arbitraries.of(WRAPPERS.keySet().stream().sorted().toList()).list().ofMinSize(1).ofMaxSize(3);
    }

    @Provide
    Arbitrary<Integer> depths() {
        return Arbitraries.of(0, 1, 2, 5, 30, 10_000);
    }

    @Property(tries = 100)
    void ordinaryValuesAreLaidOutAsByAssertJ(@ForAll @Size(max = 8) List<@Size(max = 8) List<Long>> lists) {
        Map<String, Object> map = IntStream.range(0, lists.size()).boxed()
                .collect(Collectors.toMap(index -> "key " + 7 * index, lists::get));
        for (Object value : List.of(lists, lists.toArray(), map, IntStream.range(0, 9 * lists.size()).toArray())) {
            assertThat(ValueText.of(value)).isEqualTo(new StandardRepresentation().toStringOf(value));
        }
    }

    @Example
    void aHugeMapIsNotSorted() {
        TreeMap<Integer, Integer> map = new TreeMap<>();
        IntStream.rangeClosed(0, PrintBudget.MAX_ELEMENTS).forEach(key -> map.put(-key, 1));
        assertThat(ValueText.of(map.descendingMap())).startsWith("{0=1, -1=1, ").endsWith(", ...}");
    }

    @Example
    void aRecordsOwnTextIsUsedAndAGeneratedOneIsEscaped() {
        assertThat(ValueText.of(new Pair(new Written(() -> "Written[a]"), Bytes.of("\r\""))))
                .isEqualTo("Pair[left=Written[a], right=\"\\r\\\"\"]");
    }

    @Example
    void aPlaceholderSaysWhatIsMissing() {
        assertThat(ValueText.of(WRAPPERS.get("cycle").apply(1))).isEqualTo("[Pair[left=(cycle), right=(cycle)], 1]");
        Object deep = Stream.<Object>iterate(1, Optional::of).skip(100).findFirst().orElseThrow();
        assertThat(ValueText.of(deep)).contains("Optional[...]");
        assertThat(ValueText.of(List.of(Leaf.THROWING_TEXT.value(), 1)))
                .isEqualTo("[(printing Written threw AssertionError), 1]");
        assertThat(ValueText.of(List.of(Leaf.BYTES.value(), 1)))
                .endsWith("\\x00\"... (length 10000000)," + System.lineSeparator() + "    ...]");
    }
}
