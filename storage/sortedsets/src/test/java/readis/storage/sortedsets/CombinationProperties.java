package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// ZUNION, ZINTER and ZDIFF do with sorted sets what set theory does with sets, and with scores what they were told to.
class CombinationProperties {

    private static final List<String> KEYS = List.of("k0", "k1", "k2", "k3");

    /// @param sets what the keys hold; the last holds a set, whose members all count 1
    /// @param keys which of them are combined
    private record Case(List<Map<String, Double>> sets, List<Integer> keys, List<Double> weights, String aggregate) {

        private boolean contains(int input, String member) {
            return sets.get(keys.get(input)).containsKey(member);
        }

        Map<String, Double> expected(String operation) {
            Map<String, Double> expected = new TreeMap<>();
            Set<String> all = new TreeSet<>();
            sets.forEach(set -> all.addAll(set.keySet()));
            for (String member : all) {
                List<Integer> holders = new ArrayList<>();
                for (int i = 0; i < keys.size(); i++) {
                    if (contains(i, member)) {
                        holders.add(i);
                    }
                }
                boolean wanted = switch (operation) {
                    case "ZUNION" -> !holders.isEmpty();
                    case "ZINTER" -> holders.size() == keys.size();
                    default -> holders.size() == 1 && contains(0, member);
                };
                if (wanted) {
                    // Adding 0.0 turns -0.0 into 0.0.
                    expected.put(member, operation.equals("ZDIFF") ? sets.get(keys.getFirst()).get(member)
                            : joined(member, holders, operation) + 0.0);
                }
            }
            return expected;
        }

        /// Redis begins with the smallest set, and replaces NaN by 0. ZINTER does that to a weighted score only in the
        /// first set. In the others, NaN resets a sum to 0, and MIN and MAX ignore it.
        private double joined(String member, List<Integer> holders, String operation) {
            List<Double> scores = holders.stream().sorted(Comparator.comparing(i -> sets.get(keys.get(i)).size()))
                    .map(i -> weights.get(i) * (aggregate.equals("COUNT") ? 1 : sets.get(keys.get(i)).get(member)))
                    .map(score -> operation.equals("ZUNION") ? zeroIfNaN(score) : score).toList();
            double joined = zeroIfNaN(scores.getFirst());
            for (double score : scores.subList(1, scores.size())) {
                joined = switch (aggregate) {
                    case "MIN" -> score < joined ? score : joined;
                    case "MAX" -> score > joined ? score : joined;
                    default -> zeroIfNaN(joined + score);
                };
            }
            return joined;
        }

        private static double zeroIfNaN(double number) {
            return Double.isNaN(number) ? 0 : number;
        }

        String inputs() {
            return keys.size() + " " + String.join(" ", keys.stream().map(KEYS::get).toList());
        }

        String options() {
            String typedWeights = " WEIGHTS " + String.join(" ", weights.stream().map(String::valueOf).toList());
            return (weights.stream().allMatch(weight -> weight == 1) ? "" : typedWeights)
                    + (aggregate.isEmpty() ? "" : " AGGREGATE " + aggregate);
        }
    }

    @Property
    @Law("STO-44")
    void combinesAsSetTheoryDoes(@ForAll("cases") Case some, @ForAll @IntRange(max = 6) int listpackLimit) {
        Conversation talk = new Conversation(Rooms.storageWith(List.of("zset-max-listpack-entries", "" + listpackLimit)));
        for (int i = 0; i < some.sets().size(); i++) {
            String key = KEYS.get(i);
            boolean sorted = i + 1 < some.sets().size();
            some.sets().get(i).forEach((member, score) ->
                    talk.ask(sorted ? "ZADD %s %s %s".formatted(key, score, member) : "SADD " + key + " " + member));
        }
        for (String operation : List.of("ZUNION", "ZINTER", "ZDIFF")) {
            Map<String, Double> expected = some.expected(operation);
            String options = operation.equals("ZDIFF") ? "" : some.options();
            String inputs = some.inputs() + options;
            assertThat(flat(talk.ask(operation + " " + inputs + " WITHSCORES"))).isEqualTo(sorted(expected));
            assertThat(flat(talk.ask(operation + " " + inputs)))
                    .isEqualTo(sorted(expected).stream().filter(String.class::isInstance).toList());
            talk.ask("SET to old PX 100");
            assertThat(talk.ask(operation + "STORE to " + inputs)).isEqualTo(Reply.integer(expected.size()));
            assertThat(flat(talk.ask("ZRANGE to 0 -1 WITHSCORES"))).as("%sSTORE", operation).isEqualTo(sorted(expected));
            assertThat(talk.holds("to").flatMap(Conversation.Held::deadline)).as("the target's TTL").isEmpty();
            assertThat(talk.ask("OBJECT ENCODING to")).as("%sSTORE", operation).isEqualTo(
                    expected.isEmpty() ? Reply.NULL : Reply.bulk(expected.size() > listpackLimit ? "skiplist" : "listpack"));
        }
        assertThat(talk.ask("ZINTERCARD " + some.inputs())).isEqualTo(Reply.integer(some.expected("ZINTER").size()));
        for (int limit = 0; limit <= 2; limit++) {
            assertThat(talk.ask("ZINTERCARD " + some.inputs() + " LIMIT " + limit))
                    .isEqualTo(Reply.integer(Math.min(limit == 0 ? Long.MAX_VALUE : limit, some.expected("ZINTER").size())));
        }
    }

    private static List<Object> sorted(Map<String, Double> set) {
        List<Object> flat = new ArrayList<>();
        set.entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(entry -> {
            flat.add(entry.getKey());
            flat.add(entry.getValue());
        });
        return flat;
    }

    private static List<Object> flat(Reply reply) {
        return ((Reply.Array) reply).items().stream().<Object>map(item -> item instanceof Reply.Double(double score)
                ? score + 0.0 : ((Reply.Bulk) item).value().toString()).toList();
    }

    private static List<Map<String, Double>> withASetAtTheEnd(List<Map<String, Double>> sets) {
        List<Map<String, Double>> all = new ArrayList<>(sets);
        Map<String, Double> set = new TreeMap<>(all.removeLast());
        set.replaceAll((_, _) -> 1.0);
        all.add(set);
        return all;
    }

    @Provide
    Arbitrary<Case> cases() {
        Arbitrary<Double> numbers = Arbitraries.of(1.0, 0.0, 2.0, 3.0, 0.5, -1.0, -2.0, Double.POSITIVE_INFINITY,
                Double.NEGATIVE_INFINITY);
        Arbitrary<Map<String, Double>> sets = Arbitraries.maps(Arbitraries.of("a", "b", "c", "d", "e", "f"), numbers)
                .ofMaxSize(6);
        return Arbitraries.integers().between(1, 4).flatMap(inputs -> Combinators.combine(
                sets.list().ofSize(KEYS.size()).map(CombinationProperties::withASetAtTheEnd),
                Arbitraries.integers().between(0, 3).list().ofSize(inputs),
                numbers.list().ofSize(inputs), Arbitraries.of("", "SUM", "MIN", "MAX", "COUNT"))
                .as(Case::new));
    }
}
