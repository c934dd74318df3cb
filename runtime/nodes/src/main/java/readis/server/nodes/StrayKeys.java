package readis.server.nodes;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import readis.cluster.HashSlot;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Spelling;
import readis.server.config.ConfigurationException;
import readis.server.config.ConfigurationLine;
import readis.server.process.ServerCommandLine;

/// Finds the keys of a stopped node that it could not serve in its cluster. Only a replay shows which keys an AOF has, so a
/// temporary server loads a copy of the node's files. Other users of the machine must not read that copy, so it is in a
/// folder that only its owner can open, and the server requires a random password.
final class StrayKeys {

    private static final int MAX_NAMES = 20;
    private static final long POLL_MILLIS = 20;
    private static final List<String> FOR_LOADING = List.of("dbfilename", "appendonly", "appenddirname", "appendfilename",
            "databases", "loadmodule", "module-dir", "proto-max-bulk-len");

    private StrayKeys() {
    }

    /// Names the first of them, and each database other than 0 that has keys. Empty if there are none.
    static String describe(NodeConfigFile file, BitSet ownSlots) throws InterruptedException {
        System.out.printf("Checking the keys of %s, which has run outside its cluster.%n", file.node().port());
        String password = UUID.randomUUID().toString();
        try (TemporaryFolder copy = TemporaryFolder.create()) {
            try (LocalServer server = serveCopy(file, copy, password);
                    BlockingClient client = new BlockingClient(server.port())) {
                client.ask("AUTH", password);
                while (info(client, "persistence").anyMatch("loading:1"::equals)) {
                    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                }
                return String.join(", ", names(client, ownSlots));
            }
        } catch (IOException failed) {
            throw new ConfigurationException("Cannot check the keys of node %s: %s. To see why, start it alone again."
                    .formatted(file.node().port(), failed.getMessage()));
        }
    }

    /// The settings go into a file, because `ps` would show the password and the arguments of modules.
    static LocalServer serveCopy(NodeConfigFile file, TemporaryFolder copy, String password) throws IOException {
        copyData(file, copy.path());
        List<String> lines = new ArrayList<>(List.of("requirepass " + password));
        file.node().resolvedLines().stream().filter(line -> FOR_LOADING.stream().anyMatch(line::sets))
                .map(ConfigurationLine::toRedisConf).forEach(lines::add);
        Path settings = Files.write(Files.createTempFile(copy.path(), "check", ".conf"), lines);
        List<String> command = Stream.concat(ServerCommandLine.readis().stream(), Stream.of(settings.toString())).toList();
        return LocalServer.start("its server", command, copy.path(), List.of("--bind", NodeEndpoint.LOOPBACK, "--save", ""));
    }

    private static void copyData(NodeConfigFile file, Path copy) throws IOException {
        for (Path data : file.persistence().dataFiles()) {
            try (Stream<Path> tree = Files.walk(data, FileVisitOption.FOLLOW_LINKS)) {
                for (Path path : tree.toList()) {
                    Files.copy(path, copy.resolve(file.node().folder().relativize(path)));
                }
            }
        }
    }

    private static List<String> names(BlockingClient client, BitSet ownSlots) throws IOException {
        List<String> names = new ArrayList<>();
        info(client, "keyspace").filter(line -> line.matches("db[1-9].*"))
                .forEach(line -> names.add("all of database " + line.substring("db".length(), line.indexOf(':'))));
        String cursor = "0";
        do {
            List<Reply> page = ((Reply.Array) client.ask("SCAN", cursor, "COUNT", "1000")).items();
            cursor = bytes(page.getFirst()).toString();
            ((Reply.Array) page.getLast()).items().stream().map(StrayKeys::bytes)
                    .filter(key -> !ownSlots.get(HashSlot.of(key))).map(Spelling::escaped).forEach(names::add);
        } while (!cursor.equals("0") && names.size() <= MAX_NAMES);
        return names.size() <= MAX_NAMES ? names
                : Stream.concat(names.stream().limit(MAX_NAMES), Stream.of("and more")).toList();
    }

    private static Stream<String> info(BlockingClient client, String section) throws IOException {
        return bytes(client.ask("INFO", section)).toString().lines();
    }

    private static Bytes bytes(Reply bulk) {
        return ((Reply.Bulk) bulk).value();
    }
}
