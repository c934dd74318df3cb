package readis.storage.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import readis.build.Await;
import readis.build.RedisPrograms;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;

/// Runs cases on a redis-server of its own. Each case is a transaction, because Redis's clock stands still in one, and
/// blocking commands reply at once. A second connection receives the keyspace events.
final class RedisRunner implements AutoCloseable {

    private static final Pattern DIRTY = Pattern.compile("rdb_changes_since_last_save:(\\d+)");
    private static final String KEYSPACE_CHANNEL = "__keyspace@0__:";
    private static final Request MARKER = Request.of("PUBLISH", "marker", "-");
    private static final Request INFO = Request.of("INFO", "persistence");
    /// Reads the frozen clock, which TIME does not show, from the TTL of a key.
    private static final List<Line> START = Line.several("MULTI; DEL a b c; SET clock x PX 1000; PEXPIRETIME clock");

    private final Process process;
    private final Connection commands;
    private final Connection subscriber;

    /// @param folder an empty folder for the server's socket
    RedisRunner(String version, Path folder) throws IOException {
        String program = version.equals("7.2") ? RedisPrograms.path("redis-server")
                : RedisPrograms.newer("redis-server", "Redis server v=" + version + ".");
        Path socket = folder.resolve(version);
        process = new ProcessBuilder(program, "--port", "0", "--unixsocket", socket.toString(), "--save", "",
                "--dir", folder.toString(), "--enable-debug-command", "yes", "--notify-keyspace-events", "KAmn",
                "--client-output-buffer-limit", "pubsub", "0", "0", "0")
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        commands = new Connection(socket);
        subscriber = new Connection(socket);
        subscriber.send(List.of(Request.of("PSUBSCRIBE", "*")));
        subscriber.receive();
    }

    List<Result> run(Row row, List<Case> cases) throws IOException {
        for (String name : row.settings().keySet()) {
            commands.send(List.of(Request.of("CONFIG", "SET", name, row.settings().get(name))));
            assertThat(commands.receive()).as(name).isEqualTo(Reply.OK);
        }
        List<Result> results = new ArrayList<>();
        for (Case tried : cases) {
            results.add(run(row, tried));
        }
        return results;
    }

    private Result run(Row row, Case tried) throws IOException {
        Request command = tried.command().request();
        List<Request> requests = new ArrayList<>();
        requests.add(Request.of("HELLO", tried.version() == RespVersion.RESP2 ? "2" : "3"));
        START.forEach(line -> requests.add(line.request()));
        tried.state().setup().forEach(line -> requests.add(line.request()));
        requests.addAll(List.of(INFO, MARKER));
        int commandAt = requests.size();
        requests.addAll(List.of(withRedisName(command), MARKER, INFO));
        row.observations().forEach(line -> requests.add(line.request()));
        requests.add(Request.of("EXEC"));

        List<Reply> replies = commands.exchange(requests);
        if (replies.get(commandAt) instanceof Reply.Error refusal) {
            // A wrong arity aborts the transaction, so the state is observed in one without the command.
            Result unchanged = run(row, new Case(tried.state(), Line.of("PING"), tried.version()));
            return new Result(refusal, List.of(), 0, unchanged.observed(), unchanged.now());
        }
        // EXEC's reply lacks those to HELLO and MULTI.
        List<Reply> executed = ((Reply.Array) replies.getLast()).items();
        int at = commandAt - 2;
        Reply reply = command.name().equalsIgnoreCase("command") ? summary(executed.get(at)) : executed.get(at);
        eventsUntilMarker();
        return new Result(reply, eventsUntilMarker(), dirty(executed.get(at + 2)) - dirty(executed.get(at - 2)),
                executed.subList(at + 3, executed.size()), ((Reply.Int) executed.get(2)).value() - 1000);
    }

    /// A table writes a subcommand as `xgroup:create`, because Redis's `|` separates alternatives there.
    private static Request withRedisName(Request request) {
        return request.name().equalsIgnoreCase("command") ? Request.of(request.toString().replace(':', '|').split(" "))
                : request;
    }

    private List<String> eventsUntilMarker() throws IOException {
        List<String> events = new ArrayList<>();
        while (true) {
            List<Reply> message = ((Reply.Array) subscriber.receive()).items();
            String channel = ReplyText.of(message.get(2));
            if (!channel.startsWith(KEYSPACE_CHANNEL)) {
                return events;
            }
            events.add(ReplyText.of(message.get(3)) + " " + channel.substring(KEYSPACE_CHANNEL.length()));
        }
    }

    private static long dirty(Reply info) {
        return Long.parseLong(DIRTY.matcher(ReplyText.of(info)).results().findFirst().orElseThrow().group(1));
    }

    /// Reduces a reply of COMMAND INFO to what its stand-in shows.
    private static Reply summary(Reply info) {
        List<Reply> commands = ((Reply.Array) info).items();
        if (commands.size() != 1) {
            return Reply.NULL;
        }
        List<Reply> fields = ((Reply.Array) commands.getFirst()).items();
        String flags = ReplyText.of(fields.get(2));
        return Reply.simple(ReplyText.of(fields.get(1)) + " "
                + StandIns.FLAGS.stream().filter(flag -> flags.contains(flag.wireName())).toList());
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        commands.channel.close();
        subscriber.channel.close();
    }

    private static final class Connection {

        private final SocketChannel channel;
        private final ReplyDecoder decoder = new ReplyDecoder();
        private final ByteBuffer input = ByteBuffer.allocate(1 << 16).flip();

        Connection(Path socket) {
            channel = Await.retry(IOException.class, () -> SocketChannel.open(UnixDomainSocketAddress.of(socket)));
        }

        List<Reply> exchange(List<Request> requests) throws IOException {
            send(requests);
            List<Reply> replies = new ArrayList<>();
            while (replies.size() < requests.size()) {
                replies.add(receive());
            }
            return replies;
        }

        void send(List<Request> requests) throws IOException {
            WireBuffer output = new WireBuffer();
            requests.forEach(request -> RequestEncoder.encode(request, output));
            channel.write(ByteBuffer.wrap(output.takeAll()));
        }

        Reply receive() throws IOException {
            while (true) {
                if (decoder.decode(input) instanceof Decoded.Complete<Reply>(Reply reply)) {
                    return reply;
                }
                assertThat(channel.read(input.clear())).as("bytes from redis-server").isPositive();
                input.flip();
            }
        }
    }
}
