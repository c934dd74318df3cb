package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.seed.Seed;
import readis.storage.sortedsets.SkipList.LowestNode;
import readis.storage.sortedsets.SkipList.Node;

/// A skip list is a sorted list, whatever came, went or was moved, and whoever it asks for a rank.
class SkipListProperties {

    private static final List<String> MEMBERS = List.of("", "a", "b", "ab", "c", "d", "e", "\u00ff");

    /// A member gets a score; without one it goes, or so many go from a rank on.
    private record Step(String member, double score, int removed) {
        @Override
        public String toString() {
            return removed > 1 ? "remove %s".formatted(removed)
                    : removed == 1 ? "remove '%s'".formatted(member) : "'%s' = %s".formatted(member, score);
        }
    }

    private static final class Subject {
        private final SkipList list = new SkipList(Seed.random());
        private final List<Node> nodes = new ArrayList<>();

        private Node node(String member) {
            return nodes.stream().filter(node -> text(node).equals(member)).findFirst().orElseThrow();
        }

        private static String text(Node node) {
            return node.member().toLatin1();
        }

        void put(String member, double score) {
            if (nodes.stream().anyMatch(node -> text(node).equals(member))) {
                list.move(node(member), score);
            } else {
                nodes.add(list.insert(Bytes.ofLatin1(member), score));
            }
        }

        void remove(String member) {
            Node node = node(member);
            list.remove(node);
            nodes.remove(node);
        }

        void remove(int rank, int count) {
            list.remove(rank, count, gone -> nodes.remove(node(text(gone))));
        }

        List<String> forwards() {
            assertThat(list.size()).isEqualTo(nodes.size());
            List<String> all = new ArrayList<>();
            LowestNode node = null;
            for (int i = 0; i < list.size(); i++) {
                node = i == 0 ? list.at(0) : node.after();
                all.add(text(node));
            }
            return all;
        }

        List<String> backwards() {
            List<String> all = new ArrayList<>();
            LowestNode node = null;
            for (int i = list.size() - 1; i >= 0; i--) {
                node = node == null ? list.at(i) : node.before();
                all.add(text(node));
            }
            return all;
        }

        int rank(String member) {
            return list.rank(node(member));
        }

        String at(int rank) {
            return text(list.at(rank));
        }

        /// The members on each level, each behind the place that the spans up to there add up to: `2 c`.
        List<List<String>> levels() {
            List<List<String>> levels = new ArrayList<>();
            for (Node head = list.top(); head != null; head = head.below()) {
                List<String> members = new ArrayList<>();
                int place = -1;
                for (Node node = head; node.next() != null; node = node.next()) {
                    place += node.span();
                    members.add(place + " " + text(node.next()));
                }
                levels.addFirst(members);
            }
            return levels;
        }
    }

    @Property
    @Law("STO-40")
    void isASortedList(@ForAll("steps") List<Step> steps) {
        Subject subject = new Subject();
        List<Pair> model = new ArrayList<>();
        for (Step step : steps) {
            take(step, subject, model);
            model.sort(Comparator.comparingDouble(Pair::score).thenComparing(Pair::member));
            List<String> members = model.stream().map(Pair::member).toList();
            assertThat(subject.forwards()).as("after %s", step).isEqualTo(members);
            assertThat(subject.backwards()).as("after %s", step).isEqualTo(members.reversed());
            for (int rank = 0; rank < members.size(); rank++) {
                assertThat(subject.at(rank)).as("at(%s)", rank).isEqualTo(members.get(rank));
                assertThat(subject.rank(members.get(rank))).as("the rank of %s", members.get(rank)).isEqualTo(rank);
            }
            linksLeadAsFarAsTheySay(subject.levels(), members);
        }
    }

    private record Pair(String member, double score) {
    }

    private static void take(Step step, Subject subject, List<Pair> model) {
        boolean present = model.stream().anyMatch(pair -> pair.member().equals(step.member()));
        if (step.removed() > 1) {
            int rank = Math.min(model.size(), Math.abs(step.member().hashCode()) % MEMBERS.size());
            int count = Math.min(model.size() - rank, step.removed());
            subject.remove(rank, count);
            model.subList(rank, rank + count).clear();
        } else if (step.removed() == 0) {
            subject.put(step.member(), step.score());
            model.removeIf(pair -> pair.member().equals(step.member()));
            model.add(new Pair(step.member(), step.score()));
        } else if (present) {
            subject.remove(step.member());
            model.removeIf(pair -> pair.member().equals(step.member()));
        }
    }

    /// Each level has some of the members of the one below, the lowest has all.
    private static void linksLeadAsFarAsTheySay(List<List<String>> levels, List<String> members) {
        List<String> below = new ArrayList<>();
        for (int rank = 0; rank < members.size(); rank++) {
            below.add(rank + " " + members.get(rank));
        }
        assertThat(levels.getFirst()).isEqualTo(below);
        for (List<String> level : levels) {
            assertThat(below).containsSubsequence(level);
            below = level;
        }
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Double> scores = Arbitraries.of(0.0, 1.0, 2.0, -1.0, 0.5, -0.0, Double.POSITIVE_INFINITY,
                Double.NEGATIVE_INFINITY).map(score -> score + 0.0);
        Arbitrary<Integer> removed = Arbitraries.of(0, 0, 0, 0, 1, 1, 2, 4);
        return Combinators.combine(Arbitraries.of(MEMBERS), scores, removed).as(Step::new).list().ofMaxSize(30);
    }
}
