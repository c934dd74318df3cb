package readis.storage.sorting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Latin1Words;
import readis.storage.Rooms;
import readis.storage.Step;

/// SORT puts in order. The model looks for the first of all that are left, again and again.
class SortProperties {

    /// What is sorted, and how. A list may hold an element twice.
    ///
    /// @param by what follows BY, or empty for no BY. A pattern without a star turns sorting off, even before another BY.
    /// @param limit an offset and a count, or nothing
    private record Question(String type, List<String> elements, Map<String, String> weights, String by, boolean alpha,
            boolean descending, List<Long> limit, List<String> gets) {

        /// Texts as weights leave the order of equals to the order that was there, and only a list has one.
        boolean isDecided() {
            return type.equals("RPUSH") || !(by.equals("w_*") && alpha);
        }

        boolean isUnsorted() {
            return by.startsWith("nosort");
        }

        boolean needsNumberButHasNone() {
            return !alpha && !isUnsorted() && elements.stream().map(this::weight).anyMatch(
                    weight -> weight != null && weight.startsWith("a"));
        }

        String options() {
            return (by.isEmpty() ? "" : " BY " + by) + (alpha ? " ALPHA" : "") + (descending ? " DESC" : "")
                    + (limit.isEmpty() ? "" : " LIMIT " + limit.getFirst() + " " + limit.getLast())
                    + gets.stream().map(pattern -> " GET " + pattern).collect(Collectors.joining());
        }

        /// One row per element, with one column per GET.
        List<Reply> expected(Reply missing) {
            List<Reply> rows = new ArrayList<>();
            for (String element : selected()) {
                for (String pattern : gets.isEmpty() ? List.of("#") : gets) {
                    String found = pattern.equals("#") ? element : pattern.equals("w_*") ? weights.get(element) : null;
                    rows.add(found == null ? missing : Latin1Words.bulk(found));
                }
            }
            return rows;
        }

        /// A negative offset counts as 0, and a negative count means all.
        private List<String> selected() {
            long offset = limit.isEmpty() ? 0 : Math.max(0, limit.getFirst());
            long count = limit.isEmpty() || limit.getLast() < 0 ? elements.size() : limit.getLast();
            return ordered().stream().skip(offset).limit(count).toList();
        }

        /// Unsorted, a list or a sorted set keeps its own order. A set has none, so STORE sorts it by bytes.
        private List<String> ordered() {
            List<String> left = new ArrayList<>(type.equals("RPUSH") ? elements : elements.stream().distinct().toList());
            if (isUnsorted()) {
                List<String> own = type.equals("SADD") ? left.stream().sorted().toList() : left;
                return descending ? own.reversed() : own;
            }
            List<String> sorted = new ArrayList<>();
            while (!left.isEmpty()) {
                int first = 0;
                for (int i = 1; i < left.size(); i++) {
                    first = comesBefore(left.get(i), left.get(first)) ? i : first;
                }
                sorted.add(left.remove(first));
            }
            return sorted;
        }

        private String weight(String element) {
            return by.isEmpty() ? element : weights.get(element);
        }

        private boolean comesBefore(String one, String other) {
            return descending ? isLess(other, one) : isLess(one, other);
        }

        private boolean isLess(String one, String other) {
            String weight = weight(one);
            String otherWeight = weight(other);
            if (alpha) {
                return otherWeight != null && (weight == null || weight.compareTo(otherWeight) < 0);
            }
            double number = weight == null ? 0 : Double.parseDouble(weight);
            double otherNumber = otherWeight == null ? 0 : Double.parseDouble(otherWeight);
            return number != otherNumber ? number < otherNumber : one.compareTo(other) < 0;
        }
    }

    @Property
    @Law("STO-67")
    void sortPutsInOrder(@ForAll("questions") Question question) {
        putsInOrder(question, Rooms.STORAGE);
    }

    @Property(tries = 300)
    @Law("STO-67")
    void aSmallPartOfManyIsThatOfAll(@ForAll("crowds") List<Integer> crowd, @ForAll("offsets") int offset,
            @ForAll boolean descending, @ForAll boolean alpha) {
        Conversation talk = new Conversation(Rooms.STORAGE);
        talk.ask("RPUSH a " + String.join(" ", crowd.stream().map(String::valueOf).toList()));
        String sort = "SORT a" + (descending ? " DESC" : "") + (alpha ? " ALPHA" : "");
        List<Reply> all = ((Reply.Array) talk.ask(sort)).items();
        assertThat(((Reply.Array) talk.ask(sort + " LIMIT " + offset + " 3")).items())
                .isEqualTo(all.subList(offset, offset + 3));
    }

    private static void putsInOrder(Question question, Rooms rooms) {
        Conversation talk = new Conversation(rooms);
        for (String element : question.elements()) {
            String score = question.type().equals("ZADD") ? question.elements().indexOf(element) + " " : "";
            talk.take(Step.of(question.type() + " a " + score + element));
        }
        question.weights().forEach((element, weight) -> talk.take(Step.of("SET w_" + element + " " + weight)));
        talk.ask("SET b old PX 100");
        talk.heardEvents();
        Reply stored = talk.ask("SORT a" + question.options() + " STORE b");
        if (question.needsNumberButHasNone()) {
            assertThat(stored).isEqualTo(Reply.error("ERR One or more scores can't be converted into double"));
            assertThat(talk.ask("GET b")).isEqualTo(Reply.bulk("old"));
            return;
        }
        List<Reply> expected = question.expected(Reply.bulk(""));
        assertThat(stored).isEqualTo(Reply.integer(expected.size()));
        assertThat(talk.heardEvents()).containsExactly(expected.isEmpty() ? "del b" : "sortstore b");
        assertThat(talk.ask("LRANGE b 0 -1")).isEqualTo(new Reply.Array(expected));
        assertThat(talk.holds("b").flatMap(Conversation.Held::deadline)).as("the target's TTL").isEmpty();
        for (String command : List.of("SORT a", "SORT_RO a")) {
            List<Reply> shown = ((Reply.Array) talk.ask(command + question.options())).items();
            if (!question.isUnsorted() || !question.type().equals("SADD")) {
                assertThat(shown).isEqualTo(question.expected(Reply.NULL));
            } else if (question.limit().isEmpty()) {
                assertThat(shown).containsExactlyInAnyOrderElementsOf(question.expected(Reply.NULL));
            } else {
                assertThat(shown).hasSameSizeAs(expected);
            }
        }
    }

    @Provide
    Arbitrary<Question> questions() {
        Arbitrary<String> words = Latin1Words.withBoundaries(Arbitraries.of("0", "1", "2", "9", "10", "1e1", "-1", "-1.5"));
        Arbitrary<Boolean> flags = Arbitraries.of(true, false);
        Arbitrary<List<Long>> limits = Arbitraries.oneOf(Arbitraries.just(List.of()),
                Arbitraries.of(0L, 1L, 2L, 3L, 5L, -1L, -2L, Long.MAX_VALUE).list().ofSize(2));
        Arbitrary<String> by = Arbitraries.of("", "", "w_*", "w_*", "nosort", "nosort BY w_*");
        return Combinators.combine(Arbitraries.of("RPUSH", "SADD", "ZADD"), words.list().ofMaxSize(8),
                Arbitraries.maps(words, words).ofMaxSize(6), by, flags, flags, limits,
                Arbitraries.of("#", "w_*", "nothing").list().ofMaxSize(3))
                .as(Question::new).filter(Question::isDecided).withoutEdgeCases();
    }

    @Provide
    Arbitrary<List<Integer>> crowds() {
        return Arbitraries.integers().between(-20, 20).list().ofMinSize(100).ofMaxSize(200).withoutEdgeCases();
    }

    @Provide
    Arbitrary<Integer> offsets() {
        return Arbitraries.integers().between(0, 40);
    }
}
