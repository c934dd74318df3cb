package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.build.NeedsLua;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.nodes.BlockingClient;

/// The cases in `cases.txt` cover the command table, and do real work.
class WideCasesTest {

    private static final Set<String> NOT_TIMED = Set.of(
            // Needs a third server. It sends what DUMP returns to RESTORE-ASKING, which is RESTORE under another name.
            "migrate", "restore-asking",
            // Would delete the data. FLUSHDB does the same for one database.
            "flushall",
            // Only for debugging, and for fun.
            "pfdebug", "lolwut",
            // Redis 7.2 has LCS instead.
            "stralgo",
            // Readis's own commands have nothing to be compared with.
            "lmpush", "tag", "untag", "settag", "tags", "tagkeys", "tagscan", "tagcount", "taginfo", "tagdel", "invalidate",
            "namespaces", "nscreate", "nsinfo", "nskeys", "nslimit", "nsdel");

    @Test
    void everyDataCommandHasACase() throws IOException {
        Set<String> timed = Dataset.all().stream().flatMap(dataset -> dataset.cases().stream())
                .flatMap(line -> Dataset.commands(line).stream()).collect(Collectors.toSet());
        try (TestServer server = TestServer.start(); BlockingClient client = new BlockingClient(server.port())) {
            Stream<String> dataCommands = Stream.of(client.ask("ACL", "CAT", "read"), client.ask("ACL", "CAT", "write"))
                    .flatMap(WideCasesTest::leaves).map(name -> ((Reply.Bulk) name).value().toString().split("\\|", 2)[0]);
            assertThat(dataCommands.filter(name -> !timed.contains(name)).distinct()).as("commands without a case")
                    .containsExactlyInAnyOrderElementsOf(NOT_TIMED);
        }
    }

    @Test
    @NeedsLua
    void aRepeatedCaseFindsItsDataAndKeepsItsSize() throws IOException {
        try (TestServer server = TestServer.start()) {
            for (Dataset dataset : Dataset.all().stream().filter(dataset -> dataset.size() <= 100).toList()) {
                try (BlockingClient client = new BlockingClient(server.port())) {
                    dataset.into(client);
                    for (String line : dataset.cases()) {
                        check(dataset, line, client);
                    }
                }
            }
        }
    }

    private static void check(Dataset dataset, String line, BlockingClient client) throws IOException {
        Bytes dump = line.contains("<dump>") ? ((Reply.Bulk) client.ask("DUMP", "k")).value() : Bytes.EMPTY;
        Pipeline size = new Pipeline(dataset.sizeRequests(), 1);
        List<Reply> before = size.run(client);
        List<Reply> replies = new Pipeline(dataset.requests(line, dump), 3).run(client);
        assertThat(replies).as(line).doesNotContain(Reply.NULL, Reply.NULL_ARRAY, Reply.EMPTY_ARRAY);
        assertThat(replies.stream().flatMap(WideCasesTest::leaves)).as(line).noneMatch(Reply.Error.class::isInstance);
        assertThat(size.run(client)).as("the size after %s", line).isNotEmpty().isEqualTo(before);
    }

    @Test
    @NeedsLua
    void everyEncodingOccurs() throws IOException {
        Set<Reply> encodings = new HashSet<>();
        try (TestServer server = TestServer.start()) {
            for (Dataset dataset : Dataset.all().stream().filter(dataset -> dataset.size() <= 10_000).toList()) {
                try (BlockingClient client = new BlockingClient(server.port())) {
                    dataset.into(client);
                    for (String key : List.of("k", "int", "embstr")) {
                        encodings.add(client.ask("OBJECT", "ENCODING", key));
                    }
                }
            }
        }
        assertThat(encodings).containsAll(Stream.of("int", "embstr", "raw", "listpack", "quicklist", "intset", "hashtable",
                "skiplist", "stream").map(Reply::bulk).toList());
    }

    private static Stream<Reply> leaves(Reply reply) {
        return reply instanceof Reply.Array array ? array.items().stream().flatMap(WideCasesTest::leaves) : Stream.of(reply);
    }
}
