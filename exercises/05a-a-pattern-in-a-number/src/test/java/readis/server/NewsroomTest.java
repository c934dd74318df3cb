package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// The whole server, with real sockets, matches with your class.
@Task(5)
class NewsroomTest {

    private final TestServer server = TestServer.start("--notify-keyspace-events", "KEA");
    private final WireClient reader = server.connect();
    private final WireClient writer = server.connect();

    @AfterEach
    void stop() {
        reader.close();
        writer.close();
        server.close();
    }

    private static Reply heard(String pattern, String channel, String message) {
        return Reply.array(Reply.bulk("pmessage"), Reply.bulk(pattern), Reply.bulk(channel), Reply.bulk(message));
    }

    @Test
    void whatHappensToTheKeysOfOneUserIsHeard() {
        reader.call("PSUBSCRIBE __key*@0__:user:[^a]*");
        writer.call("SET user:anna 1");
        writer.call("SET user:bob 1");
        writer.call("DEL user:bob");
        assertThat(reader.reply()).isEqualTo(heard("__key*@0__:user:[^a]*", "__keyspace@0__:user:bob", "set"));
        assertThat(reader.reply()).isEqualTo(heard("__key*@0__:user:[^a]*", "__keyspace@0__:user:bob", "del"));
    }

    @Test
    void whoListensTwiceHearsTwice() {
        reader.call("PSUBSCRIBE news.*");
        reader.call("PSUBSCRIBE *.sport");
        assertThat(writer.call("PUBLISH news.sport goal")).isEqualTo(Reply.integer(2));
        assertThat(List.of(reader.reply(), reader.reply()))
                .containsExactlyInAnyOrder(heard("news.*", "news.sport", "goal"), heard("*.sport", "news.sport", "goal"));
    }

    @Test
    void longAndHostilePatternsAreAnswered() {
        String hostile = "a*".repeat(60) + "b";
        String tooLong = "a".repeat(100) + "*";
        reader.call("PSUBSCRIBE " + hostile);
        reader.call("PSUBSCRIBE " + tooLong);
        String name = "a".repeat(50_000);
        assertThat(writer.call("PUBLISH " + name + " hi")).isEqualTo(Reply.integer(1));
        assertThat(reader.reply()).isEqualTo(heard(tooLong, name, "hi"));
        assertThat(writer.call("PUBLISH " + name + "b hi")).isEqualTo(Reply.integer(2));
        assertThat(writer.call("PUBLISH " + "a".repeat(99) + " hi")).isEqualTo(Reply.integer(0));
    }
}
