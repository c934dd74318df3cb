package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.storage.SipHash;

/// The index against a set of key-tag pairs.
class TagIndexProperties {

    private static final List<Bytes> KEYS = List.of(Bytes.of("a"), Bytes.of("b"), Bytes.of("c"));
    private static final List<Bytes> TAGS = List.of(Bytes.of("x"), Bytes.of("y"), Bytes.of("z"));

    enum Action { ADD, REMOVE, CLEAR, DELETE_ALL, DELETE_ALL_BUT_THE_KEY }

    record Pair(Bytes key, Bytes tag) {
    }

    record Step(Action action, Pair pair) {
    }

    @Property(tries = 300)
    @Law("TAG-1")
    void bothDirectionsAgreeWithTheModel(@ForAll("steps") List<Step> steps) {
        TagIndex index = new TagIndex(new SipHash(1, 2));
        Set<Pair> model = new HashSet<>();
        for (Step step : steps) {
            apply(step, index, model);

            assertThat(KEYS.stream().flatMap(key -> index.tags(key).stream().map(tag -> new Pair(key, tag))))
                    .containsExactlyInAnyOrderElementsOf(model);
            assertThat(TAGS.stream().flatMap(tag -> index.keys(tag).stream().map(key -> new Pair(key, tag))))
                    .containsExactlyInAnyOrderElementsOf(model);
            assertThat(index.keyCount()).isEqualTo(model.stream().map(Pair::key).distinct().count());
            assertThat(index.tagCount()).isEqualTo(model.stream().map(Pair::tag).distinct().count());
            assertThat(index.memoryUsage()).isEqualTo(indexOf(model).memoryUsage());
        }
    }

    @Property(tries = 100)
    void eachNewPairTakesMemory(@ForAll("steps") List<Step> steps) {
        TagIndex index = new TagIndex(new SipHash(1, 2));
        for (Step step : steps) {
            long before = index.memoryUsage();
            boolean isNew = index.add(step.pair().key(), step.pair().tag());

            assertThat(Long.signum(index.memoryUsage() - before)).isEqualTo(isNew ? 1 : 0);
        }
    }

    private static void apply(Step step, TagIndex index, Set<Pair> model) {
        Bytes key = step.pair().key();
        Bytes tag = step.pair().tag();
        switch (step.action()) {
            case ADD -> assertThat(index.add(key, tag)).isEqualTo(model.add(step.pair()));
            case REMOVE -> assertThat(index.remove(key, tag)).isEqualTo(model.remove(step.pair()));
            case CLEAR -> {
                index.clear(key);
                model.removeIf(pair -> pair.key().equals(key));
            }
            case DELETE_ALL, DELETE_ALL_BUT_THE_KEY -> {
                List<Bytes> deleted = KEYS.stream().filter(other -> model.contains(new Pair(other, tag)))
                        .filter(other -> step.action() == Action.DELETE_ALL || !other.equals(key)).toList();
                index.deleteAll(tag, deleted::contains);
                model.removeIf(pair -> deleted.contains(pair.key()));
            }
        }
    }

    private static TagIndex indexOf(Set<Pair> pairs) {
        TagIndex index = new TagIndex(new SipHash(1, 2));
        pairs.forEach(pair -> index.add(pair.key(), pair.tag()));
        return index;
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<Pair> pairs = Combinators.combine(Arbitraries.of(KEYS), Arbitraries.of(TAGS)).as(Pair::new);
        Arbitrary<Action> actions = Arbitraries.oneOf(Arbitraries.just(Action.ADD), Arbitraries.of(Action.class));
        return Combinators.combine(actions, pairs).as(Step::new).list().ofMaxSize(20);
    }
}
