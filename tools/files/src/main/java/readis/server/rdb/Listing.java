package readis.server.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import readis.persistence.FunctionLibraries;
import readis.persistence.rdb.RdbReader;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;
import readis.server.config.Configuration;
import readis.server.config.ConfigurationLine;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.SipHash;
import readis.storage.Storage;
import readis.storage.Value;

/// A file, key by key. Each is loaded into a keyspace of its own, looked at, and forgotten,
/// so that a file may be larger than the memory.
final class Listing {

    /// Is shown what the file has.
    interface Reader {

        /// A library of functions.
        void library(Bytes source);

        /// A key, which is there until this returns.
        ///
        /// @param client who can be asked about it: it speaks RESP3
        /// @param size how many bytes it has in the file
        void key(Function<Request, Reply> client, Database database, Bytes key, Value value, long size);
    }

    /// A file does not say how many databases its server had.
    private static final ConfigurationLine MANY_DATABASES =
            new ConfigurationLine("", "databases 10000", "databases", List.of("10000"));

    private final Keyspace keyspace = new Keyspace(SipHash.seededBy(new SplittableRandom()), _ -> false);
    private final Storage storage = new Storage(keyspace, InstantSource.system(), new SplittableRandom(),
            () -> Integer.MAX_VALUE, () -> { });
    private final CommandTable commands = new CommandTable(storage.commands());
    private final Session session = new Session(1, true);
    private final List<Bytes> libraries = new ArrayList<>();
    private final RdbReader file;
    private final Reader reader;
    private long start;

    Listing(InputStream bytes, Reader reader) {
        this.reader = reader;
        new Configuration(storage.directives()).load(List.of(MANY_DATABASES));
        session.speak(RespVersion.RESP3);
        this.file = new RdbReader(bytes, keyspace, storage.encodings(), new FunctionLibraries() {
            @Override
            public List<Bytes> sources() {
                return libraries;
            }

            @Override
            public void load(Bytes source, boolean overwrites) {
                libraries.add(source);
            }

            @Override
            public void clear() {
            }
        }, new RdbReader.Options(true, false, true), _ -> { });
        file.tellStored(this::show);
    }

    /// Shows all keys, the dead included.
    void readAll() throws IOException {
        boolean more = true;
        while (more) {
            start = file.position();
            more = file.step();
            libraries.forEach(reader::library);
            libraries.clear();
        }
    }

    private void show(Database database, Bytes key) {
        session.select(database.index());
        reader.key(this::answer, database, key,
                database.contents().value(key).orElseThrow(), file.position() - start);
        database.remove(key);
    }

    private Reply answer(Request request) {
        return commands.find(request).flatMap(Command::handler).orElseThrow().handle(session, request);
    }
}
