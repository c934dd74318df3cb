package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.Datasets;
import readis.persistence.Sink;
import readis.persistence.Story;
import readis.protocol.Request;
import readis.storage.ChangeGuard;
import readis.storage.Conversation;
import readis.storage.Keyspace;
import readis.storage.Step;

/// A snapshot is of one moment, whatever happens while it is taken.
class SnapshotProperties {

    /// A story until the snapshot, what is said meanwhile, and how many steps the snapshot takes after each saying.
    private record Interleaving(Story before, List<Step> meanwhile, List<Integer> rhythm) {
        @Override
        public String toString() {
            List<String> lines = new ArrayList<>();
            if (!before.settings().isEmpty()) {
                lines.add("CONFIG SET " + String.join(" ", before.settings()));
            }
            before.steps().forEach(step -> lines.add(step.toString()));
            lines.add("BGSAVE");
            for (int i = 0; i < meanwhile.size(); i++) {
                int steps = rhythm.get(i % rhythm.size());
                lines.add(meanwhile.get(i) + (steps == 0 ? "" : "   (then steps of the snapshot: " + steps + ")"));
            }
            return String.join("\n", lines);
        }
    }

    /// [BackgroundSnapshotProperties] adds many keys, and `FirstChangeProperties` in `aof` every command and event.
    @Property(tries = 600)
    @Law("PER-40")
    void itShowsOneMoment(@ForAll("interleavings") Interleaving interleaving) {
        Conversation conversation = interleaving.before().told();
        Map<String, String> moment = Datasets.of(conversation);
        Keyspace keyspace = conversation.keyspace();
        Snapshot snapshot = new Snapshot(keyspace, Archive.format(conversation));
        keyspace.guardBy(snapshot);
        Sink file = new Sink();
        for (int i = 0; i < interleaving.meanwhile().size(); i++) {
            conversation.take(interleaving.meanwhile().get(i));
            go(snapshot, interleaving.rhythm().get(i % interleaving.rhythm().size()), file);
        }
        keyspace.guardBy(ChangeGuard.NONE);
        finish(snapshot, file);
        Datasets.assertEqual("in the snapshot", Datasets.of(interleaving.before().load(file.bytes())), moment);
    }

    @Example
    @Law("PER-40")
    void aFieldThatDiesMeanwhileIsStillThere() {
        Story before = new Story(List.of(), Stream.of("HSET a y 2", "HSETEX a PX 5 FIELDS 1 x 1")
                .<Step>map(line -> new Step.Ask(Request.of(line.split(" ")))).toList());
        List<Step> meanwhile = List.of(new Step.Pass(10), new Step.Ask(Request.of("HGET", "a", "x")));
        itShowsOneMoment(new Interleaving(before, meanwhile, List.of(0)));
    }

    private static void go(Snapshot snapshot, int steps, Sink file) {
        for (int i = 0; i < steps && !snapshot.isOver(); i++) {
            snapshot.step();
        }
        file.write(snapshot.take().bytes());
    }

    private static void finish(Snapshot snapshot, Sink file) {
        while (!snapshot.isOver()) {
            go(snapshot, 1, file);
        }
    }

    /// Beside the data there is one name for each key that has changed ahead of the walk, at most.
    @Property(tries = 200)
    @Law("PER-41")
    void itKeepsOnlyNamesOfChangedKeys(@ForAll("numbers") List<Integer> meanwhile) {
        Conversation conversation = new Conversation(Archive.rooms());
        IntStream.range(0, 50).forEach(number -> conversation.ask("RPUSH k" + number + " a b c"));
        Snapshot snapshot = new Snapshot(conversation.keyspace(), Archive.format(conversation));
        conversation.keyspace().guardBy(snapshot);
        for (int number : meanwhile) {
            conversation.ask("LRANGE k" + number % 50 + " 0 -1");
            conversation.ask("RPUSH k" + number % 20 + " d");
        }
        assertThat(snapshot.earlyKeys()).isLessThanOrEqualTo((int) meanwhile.stream().map(number -> number % 20).distinct()
                .count());
        while (!snapshot.isOver()) {
            snapshot.step();
        }
        assertThat(snapshot.earlyKeys()).isZero();
    }

    @Provide
    Arbitrary<Interleaving> interleavings() {
        return Combinators.combine(Story.stories(), Arbitraries.integers().between(0, 100),
                Arbitraries.integers().between(0, 2).list().ofMinSize(1).ofMaxSize(8)).as((story, percent, rhythm) -> {
                    int moment = story.steps().size() * percent / 100;
                    return new Interleaving(new Story(story.settings(), story.steps().subList(0, moment)),
                            story.steps().subList(moment, story.steps().size()), rhythm);
                });
    }

    @Provide
    Arbitrary<List<Integer>> numbers() {
        return Arbitraries.integers().between(0, 300).list().ofMaxSize(400);
    }
}
