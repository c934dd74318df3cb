package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Await;
import readis.build.RedisPrograms;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.ReplyText;
import readis.protocol.Wire;

/// Checks the model of [TrackingOptionsProperties] against Redis, with the same enumeration.
class TrackingOptionsOracleTest {

    private final ReplyDecoder decoder = new ReplyDecoder();
    private final ByteBuffer input = ByteBuffer.allocate(64 * 1024).flip();

    @Test
    void redisRepliesAsTheModelDoes(@TempDir Path folder) throws IOException, InterruptedException {
        Process redis = new ProcessBuilder(RedisPrograms.path("redis-server"), "--port", "0", "--unixsocket", "s",
                "--save", "").directory(folder.toFile()).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try (SocketChannel connection = connect(folder.resolve("s"))) {
            ask(connection, List.of("HELLO 3"));
            long id = Long.parseLong(ask(connection, List.of("CLIENT ID")).getFirst());
            for (List<String> history : TrackingOptions.HISTORIES) {
                for (String subcommand : TrackingOptions.SUBCOMMANDS) {
                    compare(connection, id, Stream.of(List.of("TRACKING off"), history, List.of(subcommand))
                            .flatMap(List::stream).toList());
                }
            }
        } finally {
            redis.destroyForcibly().waitFor();
        }
    }

    /// The socket's file exists a moment before Redis listens on it.
    private static SocketChannel connect(Path socket) throws IOException {
        Await.await(() -> {
            try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
                return true;
            } catch (IOException notYet) {
                return false;
            }
        });
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    /// The client redirects to itself.
    private void compare(SocketChannel connection, long id, List<String> subcommands) throws IOException {
        TrackingOptions model = TrackingOptions.OFF;
        List<String> expected = new ArrayList<>();
        for (String subcommand : subcommands) {
            expected.add(model.reply(subcommand));
            model = model.after(subcommand);
        }
        expected.add(model.info(id));
        assertThat(ask(connection, Stream.concat(subcommands.stream(), Stream.of("TRACKINGINFO"))
                .map(line -> "CLIENT " + line.replace("TARGET", "" + id)).toList()))
                .as("%s", subcommands).isEqualTo(expected);
    }

    private List<String> ask(SocketChannel connection, List<String> lines) throws IOException {
        connection.write(ByteBuffer.wrap(Wire.bytes(String.join("\r\n", lines) + "\r\n")));
        List<String> replies = new ArrayList<>();
        while (replies.size() < lines.size()) {
            if (decoder.decode(input) instanceof Decoded.Complete<Reply>(Reply reply)) {
                replies.add(ReplyText.of(reply));
            } else {
                assertThat(connection.read(input.clear())).isPositive();
                input.flip();
            }
        }
        return replies;
    }
}
