package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.Story;
import readis.protocol.Bytes;
import readis.protocol.Reply;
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

    @Property
    @Law("PER-3")
    void theSettingsChangeTheFileButNotTheData(@ForAll boolean hasChecksum, @ForAll boolean isCompressed,
            @ForAll @IntRange(min = 10, max = 11) int version) {
        String[] settings = {"rdbchecksum", hasChecksum ? "yes" : "no", "rdbcompression", isCompressed ? "yes" : "no",
            "rdb-save-version", String.valueOf(version)};
        Conversation original = new Conversation(Archive.rooms(settings));
        String value = "x".repeat(100);
        original.ask("SET k " + value);
        String file = Archive.save(original, settings).toLatin1();
        String payload = ((Reply.Bulk) original.ask("DUMP k")).value().toLatin1();

        assertThat(file).startsWith("REDIS00" + version);
        assertThat(file.endsWith("\0".repeat(8))).as("the checksum is 0").isEqualTo(!hasChecksum);
        assertThat(List.of(file.contains(value), payload.contains(value))).as("uncompressed").containsOnly(!isCompressed);
        assertThat(Archive.load(Bytes.ofLatin1(file), List.of()).contents()).isEqualTo(original.contents());
    }

    @Property
    @Law("PER-6")
    void aChangedValueIsNoticedOnlyIfWriterAndReaderUseChecksums(@ForAll boolean writerDoes, @ForAll boolean readerDoes)
            throws IOException {
        Conversation client = new Conversation(Archive.rooms());
        client.ask("SET k value");
        String file = Archive.save(client, "rdbchecksum", writerDoes ? "yes" : "no").toLatin1();
        InputStream damaged = new ByteArrayInputStream(Bytes.ofLatin1(file.replace("value", "valuE")).toArray());
        client.ask("FLUSHALL");
        RdbReader reader = Archive.room(client.keyspace(), client.clock(), List.of("rdbchecksum", readerDoes ? "yes" : "no"))
                .logBaseReader(damaged);

        if (writerDoes && readerDoes) {
            assertThatThrownBy(reader::readAll).hasMessageContaining("Wrong RDB checksum");
        } else {
            reader.readAll();
            assertThat(client.ask("GET k")).isEqualTo(Reply.bulk("valuE"));
        }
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
