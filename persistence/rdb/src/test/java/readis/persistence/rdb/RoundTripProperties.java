package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.Story;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Value;

/// What was saved comes back.
class RoundTripProperties {

    @Property(tries = 500)
    @Law("PER-3")
    @StatisticsReport(onFailureOnly = true)
    void whatWasSavedComesBack(@ForAll("stories") Story story) {
        Conversation original = comesBack(story);
        Statistics.label("a key with a deadline").collect(original.keyspace().databases().getFirst().volatileSize() > 0);
        Statistics.label("a key with a deadline").coverage(seen -> seen.check(true).percentage(share -> share >= 10));
    }

    private static Conversation comesBack(Story story) {
        Conversation original = story.told();
        assertThat(story.load(Archive.save(original)).contents()).isEqualTo(original.contents());
        return original;
    }

    /// Of a stream no command tells all; but its bytes do, as long as nothing is compressed: that may be done in many ways.
    @Property(tries = 200)
    @Law("PER-4")
    void aStreamIsWrittenAlikeOnceItWasRead(@ForAll("streams") Story story) {
        Conversation original = story.told();
        ValuePayload payloads = Archive.payloads(original, story.settings(), "rdbcompression", "no");
        Conversation other = new Conversation(Archive.rooms());
        original.keyspace().databases().getFirst().forEach((key, value) -> {
            Bytes payload = payloads.of(value);
            Value copy = read(payload, payloads);
            assertThat(payloads.of(copy)).isEqualTo(payload);
            other.keyspace().databases().getFirst().restore(key, copy);
            String question = "XINFO STREAM " + key + " FULL COUNT 0";
            assertThat(other.ask(question)).isEqualTo(original.ask(question));
        });
    }

    @Property(tries = 200)
    @Law("PER-4")
    void aValueComesBackFromItsPayloadOfAnyVersion(@ForAll("stories") Story story) {
        Conversation original = story.told();
        original.keyspace().databases().getFirst().forEach((key, value) -> {
            ValuePayload payloads = Archive.payloads(original, story.settings(), "rdb-save-version",
                    value.earliestDeadline() == Value.NEVER ? "10" : "11");
            Conversation other = new Conversation(Archive.rooms());
            other.keyspace().databases().getFirst().restore(key, read(payloads.of(value), payloads));
            assertThat(other.holds(key.toString()).orElseThrow().value())
                    .isEqualTo(original.holds(key.toString()).orElseThrow().value());
        });
    }

    private static Value read(Bytes payload, ValuePayload payloads) {
        try {
            return payloads.read(payload).orElseThrow();
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    @Provide
    Arbitrary<Story> stories() {
        return Story.stories();
    }

    @Provide
    Arbitrary<Story> streams() {
        return Story.streams();
    }
}
