package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Step;
import readis.storage.StreamSteps;

/// A stream keeps a running estimate of its memory, which `maxmemory` relies on. It must not drift.
class StreamWeightProperties {

    private static final long EMPTY = new StreamValue(new NodeLimits()).weight();

    @Property(tries = 200)
    void removingAllGroupsAndEntriesFreesWhatWasCounted(@ForAll("histories") List<Step> history) {
        Conversation server = new Conversation(SmallNodes.rooms(2));
        history.forEach(server::take);
        server.ask("COPY a copy");

        for (String key : List.of("a", "b", "copy")) {
            server.keyspace().databases().getFirst().peek(Bytes.of(key))
                    .ifPresent(stream -> assertEmptyingRestoresTheWeight(server, key, (StreamValue) stream));
        }
    }

    @Example
    void aNodeOfDeletedEntriesIsCountedUntilItIsTrimmed() {
        removingAllGroupsAndEntriesFreesWhatWasCounted(
                Stream.of("XADD a 1-0 f v", "XADD a 2-0 f v", "XDEL a 2-0", "XTRIM a MINID 2-0").map(Step::of).toList());
    }

    private static void assertEmptyingRestoresTheWeight(Conversation server, String key, StreamValue stream) {
        assertThat(stream.weight() > EMPTY).isEqualTo(stream.nodes() > 0 || !stream.groups().isEmpty());
        List.copyOf(stream.groups().keySet()).forEach(group -> server.ask("XGROUP DESTROY " + key + " " + group));
        server.ask("XTRIM " + key + " MAXLEN 0");
        // As in Redis, MINID can leave a node of deleted entries, which MAXLEN does not look at in an empty stream.
        server.ask("XTRIM " + key + " MINID " + StreamId.MAX);
        assertThat(stream.weight()).as(key).isEqualTo(EMPTY);
    }

    @Provide
    Arbitrary<List<Step>> histories() {
        return StreamSteps.conversations(Arbitraries.of("COPY a b REPLACE", "DEL b").map(Step::of));
    }
}
