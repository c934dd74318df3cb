package readis.judge;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import readis.expiration.Expiration;
import readis.persistence.FunctionLibraries;
import readis.persistence.Sink;
import readis.persistence.rdb.RdbFacts;
import readis.persistence.rdb.RdbFormat;
import readis.persistence.rdb.RdbReader;
import readis.persistence.rdb.RdbSettings;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RequestLimits;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.storage.Value;

/// The state machine: Readis's commands on keys, made deterministic.
///
/// Its clock is part of the state, and only writes advance it. A write that draws random numbers (SPOP) is refused, because
/// its result also depends on the layout of a hash table, which a snapshot does not keep.
final class Engine {

    private static final List<String> UNSUPPORTED = List.of("spop", "select", "move", "swapdb");

    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), deadline -> this.time > deadline);
    private final InstantSource clock = () -> Instant.ofEpochMilli(this.time);
    private final Storage storage =
            new Storage(keyspace, clock, new SplittableRandom(1), RequestLimits.DEFAULT::bulkLength, () -> { });
    /// It only contributes commands. Keys expire when they are accessed.
    private final Expiration expiration = new Expiration(keyspace, clock, () -> 0, () -> 1);
    private final CommandTable table =
            new CommandTable(Stream.concat(storage.commands().stream(), expiration.commands().stream()).toList());
    private final Session session = new Session(1, true);
    private long time;

    Engine() {
        keyspace.keepOnlyFirst();
    }

    /// Like [#refusal], but also accepts a [Numbered] command.
    Optional<Reply> refusalIfNumbered(Request request) {
        return Numbered.isMeant(request.words()) && Numbered.parse(request.words()).isEmpty()
                ? Optional.of(Reply.error(
                        "ERR expected ONCE client number command, where client and number are positive integers"))
                : refusal(withoutNumber(request.words()));
    }

    private static Request withoutNumber(List<Bytes> words) {
        return Request.of(Numbered.parse(words).isPresent() ? words.subList(Numbered.WORDS, words.size()) : words);
    }

    /// The error for a request that must not reach the protocol.
    Optional<Reply> refusal(Request request) {
        return table.find(request).map(row -> {
            if (row.has(CommandFlag.BLOCKING) || UNSUPPORTED.contains(row.name())) {
                return Optional.<Reply>of(Reply.error("ERR '" + row.name() + "' is not supported in this exercise"));
            }
            return row.accepts(request.size()) && row.handler().isPresent() ? Optional.<Reply>empty()
                    : Optional.<Reply>of(Errors.wrongArity(row));
        }).orElseGet(() -> Optional.of(Errors.unknownCommand(request)));
    }

    /// A read of a key with a TTL counts as a write, because it has to advance the clock on all nodes.
    Command admit(long id, long now, Request request) {
        boolean isRead = table.find(request)
                .filter(row -> row.has(CommandFlag.READONLY) && !row.has(CommandFlag.MAY_REPLICATE))
                .flatMap(row -> row.keyPositions(request))
                .filter(positions -> positions.stream().map(request::word).noneMatch(this::hasTtl)).isPresent();
        return new Command(id, now, isRead, request.words());
    }

    private boolean hasTtl(Bytes key) {
        return data().contents().deadline(key) != Value.NEVER || !data().partDeadlines().isEmpty();
    }

    Reply apply(Command command) {
        if (!command.isRead()) {
            time = Math.max(time, command.time());
        }
        Request request = withoutNumber(command.words());
        return refusal(request).orElseGet(() -> run(request));
    }

    private Reply run(Request request) {
        keyspace.effects().begin();
        try {
            return table.find(request).orElseThrow().handler().orElseThrow().handle(session, request);
        } catch (CommandException refused) {
            return refused.error();
        } finally {
            keyspace.effects().end(0, request);
        }
    }

    private record Snapshot(long time, byte[] rdb) {
    }

    Bytes save() {
        Sink sink = new Sink();
        RdbFormat format =
                new RdbFormat(keyspace, FunctionLibraries.NONE, new RdbSettings(), new RdbFacts("7.2.0", 0, 0, false));
        format.begin(sink);
        data().forEach((key, value) -> format.entry(0, key, value, data().contents().deadline(key), sink).finish(sink));
        format.end(sink);
        return Records.encode(new Snapshot(time, sink.toArray()));
    }

    void load(Bytes bytes) {
        try {
            if (!(Records.decode(bytes) instanceof Snapshot snapshot)) {
                throw new IOException("another record");
            }
            clear();
            time = snapshot.time();
            new RdbReader(new ByteArrayInputStream(snapshot.rdb()), keyspace, storage.encodings(), FunctionLibraries.NONE,
                    new RdbReader.Options(true, false, true), _ -> { }).readAll();
        } catch (IOException | IllegalArgumentException broken) {
            throw new IllegalArgumentException("these " + bytes.length() + " bytes do not come from saveSnapshot", broken);
        }
    }

    void clear() {
        keyspace.clear();
        time = 0;
    }

    private Database data() {
        return keyspace.databases().getFirst();
    }
}
