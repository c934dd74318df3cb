package readis.sentinel;

import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.SurrogateEscape;
import readis.protocol.WireBuffer;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Session;

/// One real [Sentinel] with an in-memory configuration file and a stand-in resolver.
final class SentinelProcess implements SentinelEnvironment {

    static final int PORT = 26_379;

    /// Names end in `.test` and resolve only if they are listed here. Every other word counts as an IP address.
    final Map<String, String> hosts = new HashMap<>();
    boolean isDiskFull;
    int saves;
    String requirepass = "";
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Consumer<SentinelAction> actions;
    private List<String> file;
    private String logLevel = "notice";
    private Sentinel sentinel;
    private CommandTable commands;

    /// @param file statements without the leading word `sentinel`
    SentinelProcess(List<String> file, InstantSource clock, RandomGenerator random, Consumer<SentinelAction> actions) {
        this.file = file;
        this.clock = clock;
        this.random = random;
        this.actions = actions;
    }

    /// Starts, or restarts after a crash, from the file.
    void start() {
        sentinel = new Sentinel(this, clock, random, actions);
        commands = new CommandTable(sentinel.commands());
        file.stream().map(line -> words(line).stream().map(SurrogateEscape::decode).toList())
                .sorted(Comparator.comparingInt(words -> sentinel.rank(words.getFirst()))).forEach(sentinel::configure);
        file = statements();
        sentinel.handle(new SentinelEvent.Started());
    }

    static List<Bytes> words(String line) {
        return InlineWords.split(Bytes.of(line)).orElseThrow();
    }

    static ByteBuffer encode(Reply reply) {
        WireBuffer encoded = new WireBuffer();
        ReplyEncoder.encode(reply, RespVersion.RESP2, encoded);
        return encoded.waiting();
    }

    Sentinel sentinel() {
        return sentinel;
    }

    /// Runs a command. Those that the server would provide, such as PING, succeed without an effect.
    Reply run(Request request) {
        try {
            return commands.find(request).flatMap(Command::handler)
                    .map(handler -> handler.handle(new Session(1, true), request)).orElse(Reply.PONG);
        } catch (CommandException refused) {
            return refused.error();
        }
    }

    List<String> file() {
        return file;
    }

    /// What a save would write now.
    List<String> statements() {
        return sentinel.directives().stream().flatMap(directive -> directive.lines().stream())
                .filter(Directive.Line::needed).flatMap(line -> line.text().substring("sentinel ".length()).lines())
                .toList();
    }

    @Override
    public boolean save() {
        saves++;
        file = isDiskFull ? file : statements();
        return !isDiskFull;
    }

    @Override
    public Optional<String> resolve(String host, boolean mayBeName) {
        return host.isEmpty() || host.endsWith(".test") ? Optional.ofNullable(hosts.get(host)).filter(_ -> mayBeName)
                : Optional.of(host);
    }

    @Override
    public int port() {
        return PORT;
    }

    @Override
    public String password() {
        return requirepass;
    }

    @Override
    public String logLevel() {
        return logLevel;
    }

    @Override
    public void setLogLevel(String word) {
        logLevel = word;
    }

    @Override
    public boolean isExecutable(String path) {
        return path.endsWith(".sh");
    }
}
