package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.FunctionLibraries;
import readis.persistence.ModuleState;
import readis.persistence.Persistence;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.Conversation;
import readis.storage.Database;
import readis.storage.Value;
import readis.storage.strings.StringValue;

/// What a snapshot holds besides values: the replication position, module commands and functions.
class MetadataProperties {

    private static final RdbReader.Options STRICT = new RdbReader.Options(false, false, true);

    private static Persistence persistence(Conversation client, FunctionLibraries functions,
            Optional<ReplicationPosition> position) {
        return new Persistence("7.2.4", client.keyspace(), Archive.encodings(client.keyspace(), client.clock(), List.of()),
                client.clock(), functions, new RdbSettings(), () -> position);
    }

    @Property
    void aValidPositionSurvivesUnlessTheFileIsAnAofBase(@ForAll @IntRange(min = 39, max = 41) int digits,
            @ForAll("offsets") long offset, @ForAll @IntRange(min = -1, max = 1) int database, @ForAll boolean isBase)
            throws IOException {
        Conversation client = new Conversation(Archive.rooms());
        Optional<ReplicationPosition> position = Optional.of(new ReplicationPosition("a".repeat(digits), offset, database));
        Persistence persistence = persistence(client, FunctionLibraries.NONE, position);
        InputStream file = new ByteArrayInputStream(Archive.save(client, persistence.snapshot(isBase)).toArray());
        assertThat(RdbVersion.isAtStartOf(file)).isTrue();

        RdbReader reader = persistence.reader(file, STRICT);
        reader.readAll();

        assertThat(reader.step()).isFalse();
        assertThat(ReplicationPosition.of(reader.auxiliaries())).isEqualTo(
                position.filter(_ -> !isBase && digits == 40 && offset >= 0 && offset < 1L << 62 && database >= 0));
    }

    @Provide
    Arbitrary<Long> offsets() {
        return Arbitraries.of(-1L, 0L, (1L << 62) - 1, 1L << 62);
    }

    /// A module's command for a key runs after the key has been stored, and not at all if the key has expired.
    @Property
    @Law("PER-3")
    void moduleCommandsFollowTheirKeys(@ForAll boolean isCaptured, @ForAll boolean isAofBase) throws IOException {
        Conversation loaded = new Conversation(Archive.rooms());
        List<String> events = new ArrayList<>();
        FunctionLibraries functions = mock();
        when(functions.modules()).thenReturn(new ModuleState() {
            @Override
            public boolean isEmpty() {
                return false;
            }

            @Override
            public List<Request> saved() {
                return List.of(Request.of("GLOBAL"));
            }

            @Override
            public List<Request> saved(int database, Bytes key) {
                return List.of(Request.of("TAG", key.toString()));
            }

            @Override
            public void run(int database, Request command) {
                events.add(database + " " + command + " with " + loaded.contents().keySet());
            }
        });
        Persistence persistence = persistence(loaded, functions, Optional.empty());
        RdbFormat format = persistence.snapshot(false);
        Sink file = new Sink();
        Value value = StringValue.of(Bytes.of("v"));
        format.begin(file);
        format.entry(1, Bytes.of("a"), value, 1, file).finish(file);
        (isCaptured ? format.capture(1, Bytes.of("b"), value, Value.NEVER).begin(file)
                : format.entry(1, Bytes.of("b"), value, Value.NEVER, file)).finish(file);
        format.end(file);

        InputStream source = new ByteArrayInputStream(file.toArray());
        RdbReader reader = isAofBase ? persistence.logBaseReader(source) : persistence.reader(source, STRICT);
        reader.tellExpired((_, key) -> events.add("expired " + key));
        reader.tellStored((_, key) -> events.add("stored " + key));
        reader.readAll();

        assertThat(events).containsExactlyElementsOf(isAofBase
                ? List.of("0 GLOBAL with []", "1 TAG a with [1:a]", "stored a", "1 TAG b with [1:a, 1:b]", "stored b")
                : List.of("0 GLOBAL with []", "expired a", "1 TAG b with [1:b]", "stored b"));
    }

    @Example
    @Law("PER-3")
    void aCapturedValueIsWrittenAsItWas() {
        Conversation client = new Conversation(Archive.rooms());
        client.ask("RPUSH a x");
        Map<String, Conversation.Held> before = client.contents();
        Value list = client.keyspace().databases().getFirst().find(Bytes.of("a")).orElseThrow();
        SnapshotFormat format = Archive.format(client);
        Sink file = new Sink();
        format.begin(file);
        SnapshotFormat.Captured captured = format.capture(0, Bytes.of("a"), list, Value.NEVER);
        client.ask("RPUSH a y");
        captured.begin(file).finish(file);
        format.end(file);
        assertThat(Archive.load(file.bytes(), List.of()).contents()).isEqualTo(before);
    }

    @Example
    void spareDatabasesAreFilledOutOfSight() throws IOException {
        Conversation client = new Conversation(Archive.rooms());
        List<Database> spare = client.keyspace().spareDatabases();
        InputStream file = new ByteArrayInputStream(Spelled.bytes("\"REDIS0004\" fe 01 00 'a' 'v' ff").toArray());
        persistence(client, FunctionLibraries.NONE, Optional.empty())
                .reader(file, STRICT, spare, FunctionLibraries.NONE).readAll();
        assertThat(client.contents()).isEmpty();
        assertThat(spare.get(1).size()).isOne();
        assertThat(RdbVersion.isAtStartOf(new ByteArrayInputStream(Spelled.bytes("\"*1\"").toArray()))).isFalse();
    }

    @Example
    void aFunctionPayloadHoldsOnlyFunctions() {
        Map.of("f6", "Pre-GA function format not supported", "00", "given type is not a function",
                "f5 05", "Failed loading library data").forEach((content, reason) -> {
                    Sink sink = new Sink();
                    sink.write(Spelled.bytes(content));
                    assertThatThrownBy(() -> FunctionPayload.sources(DumpPayload.seal(11, sink))).hasMessage(reason);
                });
    }
}
