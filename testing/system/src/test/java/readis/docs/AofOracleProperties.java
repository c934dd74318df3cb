package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import readis.build.Processes;
import readis.build.RedisPrograms;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// Logs that cross over: redis-server starts from ours, and we from its, and both hold the same, by the digest over all that
/// there is.
class AofOracleProperties {

    private static final int DATABASES = 16;

    /// What is said, and in which form bases are written.
    ///
    /// @param rewriteAfter how many requests come before a rewrite
    record Story(Conversation conversation, int rewriteAfter, boolean compact) {

        byte[] bytes() {
            WireBuffer bytes = new WireBuffer();
            List<Request> requests = conversation.lasting();
            for (int i = 0; i < requests.size(); i++) {
                if (i == rewriteAfter) {
                    RequestEncoder.encode(Request.of("BGREWRITEAOF"), bytes);
                }
                RequestEncoder.encode(requests.get(i), bytes);
            }
            return bytes.takeAll();
        }

        String[] settings(Path directory) {
            return new String[] {"--appendonly", "yes", "--dir", directory.toString(), "--enable-debug-command", "yes",
                "--aof-use-rdb-preamble", compact ? "yes" : "no"};
        }
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void redisStartsFromOurLog(@ForAll("stories") Story story) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("aof");
        Reply ours;
        try (TestServer readis = TestServer.startOnSystemClock(story.settings(directory))) {
            ours = told(story, readis::connect);
        }
        assertThat(check(directory)).contains("All AOF files and manifest are valid");
        try (Oracle redis = Oracle.start(story.settings(directory)); WireClient client = redis.connect()) {
            assertThat(loaded(client)).as(story.toString()).isEqualTo(ours);
        }
        Folders.delete(directory);
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void weStartFromTheLogOfRedis(@ForAll("stories") Story story) throws IOException {
        Path directory = Files.createTempDirectory("aof");
        Reply theirs;
        try (Oracle redis = Oracle.start(story.settings(directory))) {
            theirs = told(story, redis::connect);
        }
        try (TestServer readis = TestServer.startOnSystemClock(story.settings(directory));
                WireClient client = readis.connect()) {
            assertThat(loaded(client)).as(story.toString()).isEqualTo(theirs);
            assertThat(client.call("DEBUG LOADAOF")).isEqualTo(Reply.OK);
            assertThat(digest(client)).as(story.toString()).isEqualTo(theirs);
        }
        Folders.delete(directory);
    }

    private interface Server {
        WireClient connect();
    }

    /// Tells the story, and gives the digest of what came of it.
    private static Reply told(Story story, Server server) {
        try (WireClient client = server.connect()) {
            client.send(story.bytes());
            client.finishSending();
            client.untilClosed();
        }
        try (WireClient client = server.connect()) {
            await(() -> client.call("INFO persistence").toString().contains("aof_rewrite_in_progress:0"));
            return digest(client);
        }
    }

    /// The digest without those who are dead and have not been noticed: whoever is looked for is noticed, unless the story
    /// ended in a pause, in which nobody is buried.
    private static Reply digest(WireClient client) {
        client.call("CLIENT UNPAUSE");
        for (int database = 0; database < DATABASES; database++) {
            client.call("SELECT " + database);
            client.call("EXISTS a b c");
        }
        return client.call("DEBUG DIGEST");
    }

    /// The digest once all has been read.
    private static Reply loaded(WireClient client) {
        await(() -> !client.call("INFO persistence").toString().contains("loading:1"));
        return digest(client);
    }

    private static String check(Path directory) throws IOException, InterruptedException {
        return Processes.run(new ProcessBuilder(RedisPrograms.path("redis-check-aof"),
                directory.resolve("appendonlydir/appendonly.aof.manifest").toString()).redirectErrorStream(true)).output();
    }

    @Provide
    Arbitrary<Story> stories() {
        return Combinators.combine(ConversationArbitraries.conversations(), Arbitraries.integers().between(0, 40),
                Arbitraries.of(true, false)).as(Story::new);
    }
}
