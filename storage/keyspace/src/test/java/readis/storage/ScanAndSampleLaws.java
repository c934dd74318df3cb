package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// The laws that sets, hashes and sorted sets share, for their SCAN command and their random sampling.
public abstract class ScanAndSampleLaws {

    /// Commands on the key `a`. The first two have `%s` for an element, and `scan` has it for the cursor.
    ///
    /// @param limit the setting that says how many elements a listpack may have
    public record Commands(String add, String remove, String scan, String sample, String limit) {
    }

    private static final int LISTPACK_LIMIT = 4;

    private final Commands commands;

    protected ScanAndSampleLaws(Commands commands) {
        this.commands = commands;
    }

    /// Between two calls, a positive change adds that many elements and a negative one removes them, so the table resizes.
    @Property(tries = 100)
    @Law("STO-36")
    public void aFullScanReturnsEveryElementThatStays(@ForAll @IntRange(min = 1, max = 30) int size,
            @ForAll @Size(max = 8) List<@IntRange(min = -40, max = 40) Integer> changes) {
        TestDatabase database = filled(size);
        Iterator<Integer> remaining = changes.iterator();
        Set<String> returned = new TreeSet<>();
        String cursor = "0";
        do {
            List<Reply> reply = ((Reply.Array) database.run(commands.scan().formatted(cursor) + " COUNT 2")).items();
            cursor = ReplyText.of(reply.getFirst());
            returned.addAll(texts(reply.getLast()));
            int change = remaining.hasNext() ? remaining.next() : 0;
            for (int i = 0; i < Math.abs(change); i++) {
                database.given((change > 0 ? commands.add() : commands.remove()).formatted("other" + i));
            }
        } while (!cursor.equals("0"));
        assertThat(returned).containsAll(elements(size));
    }

    /// A call stops after the bucket in which it reaches its COUNT.
    @Property
    public void aLargeValueIsScannedInSteps(@ForAll @IntRange(min = 30, max = 40) int size) {
        List<Reply> reply = ((Reply.Array) filled(size).run(commands.scan().formatted("0") + " COUNT 2")).items();
        assertThat(texts(reply.getLast())).filteredOn(elements(size)::contains).hasSizeBetween(2, 8);
    }

    /// An element is followed by its value or score, if it has one. MATCH does not look at those.
    @Property(tries = 100)
    @Law("STO-36")
    public void matchSelectsElementsByName(@ForAll @IntRange(min = 1, max = 12) int size,
            @ForAll("patterns") String pattern) {
        TestDatabase database = filled(size);
        List<String> all = scanned(database, "");
        int width = all.size() / size;
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < all.size(); i += width) {
            if (all.get(i).matches(pattern.replace("?", ".").replace("*", ".*"))) {
                expected.addAll(all.subList(i, i + width));
            }
        }
        assertThat(scanned(database, " MATCH " + pattern)).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Provide
    public Arbitrary<String> patterns() {
        return Arbitraries.of("*", "e1", "*1", "e?", "e[02]", "E*", "v", "1");
    }

    private List<String> scanned(TestDatabase database, String options) {
        List<String> returned = new ArrayList<>();
        String cursor = "0";
        do {
            String command = commands.scan().formatted(cursor) + " COUNT 2" + options;
            List<Reply> reply = ((Reply.Array) database.run(command)).items();
            cursor = ReplyText.of(reply.getFirst());
            returned.addAll(texts(reply.getLast()));
        } while (!cursor.equals("0"));
        return returned;
    }

    @Property(tries = 100)
    @Law("STO-33")
    public void aSampleIsDistinctUnlessItsCountIsNegative(@ForAll @IntRange(min = 1, max = 12) int size,
            @ForAll @IntRange(max = 13) int count) {
        TestDatabase database = filled(size);
        assertThat(texts(database.run(commands.sample() + " " + count)))
                .hasSize(Math.min(count, size)).doesNotHaveDuplicates().isSubsetOf(elements(size));
        assertThat(texts(database.run(commands.sample() + " " + -count))).hasSize(count).isSubsetOf(elements(size));
    }

    /// The chance that 400 fair draws miss one of 8 elements is below 10^-22.
    @Property
    @Law("STO-33")
    public void everyElementIsDrawn(@ForAll @IntRange(min = 1, max = 8) int size) {
        TestDatabase database = filled(size);
        List<String> drawn = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            drawn.add(database.text(commands.sample()));
        }
        assertThat(drawn).hasSameElementsAs(elements(size));
    }

    private TestDatabase filled(int size) {
        TestDatabase database = TestDatabase.withSettings(commands.limit(), String.valueOf(LISTPACK_LIMIT));
        elements(size).forEach(element -> database.given(commands.add().formatted(element)));
        return database;
    }

    private static List<String> elements(int size) {
        return IntStream.range(0, size).mapToObj(i -> "e" + i).toList();
    }

    private static List<String> texts(Reply array) {
        return ((Reply.Array) array).items().stream().map(ReplyText::of).toList();
    }
}
