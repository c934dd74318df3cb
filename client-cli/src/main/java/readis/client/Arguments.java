package readis.client;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.client.CommandLine.Setting;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.SurrogateEscape;

/// What the [CommandLine] means. As in redis-cli, the last of several options for the same thing wins.
///
/// Differs from Redis in: a malformed number is an error, where redis-cli reads it as 0.
final class Arguments {

    /// The modes that replace the command, in redis-cli's order of precedence.
    private static final List<String> MODES = List.of("--rdb", "--pipe", "--bigkeys", "--scan");

    private final List<Setting> settings;
    private final List<String> command;
    private final Optional<String> environmentPassword;

    private Arguments(CommandLine line, Optional<String> environmentPassword) {
        this.settings = line.settings().stream().flatMap(Arguments::expand).toList();
        this.command = line.command();
        this.environmentPassword = environmentPassword;
    }

    /// `-u` also stands for the options that set the parts of its URI.
    private static Stream<Setting> expand(Setting setting) {
        if (!setting.name().equals("-u")) {
            return Stream.of(setting);
        }
        RedisUri uri = RedisUri.parse(setting.value());
        return Stream.of(Optional.of(setting), part("--user", uri.user()), part("-a", uri.password()),
                part("-h", uri.host()), part("-p", uri.port()), part("-n", uri.database())).flatMap(Optional::stream);
    }

    private static Optional<Setting> part(String option, Optional<?> value) {
        return value.map(present -> new Setting(option, present.toString()));
    }

    /// Reads `words`; `environmentPassword` is used unless they name a password.
    ///
    /// @throws Failure if they are wrong
    static Arguments parse(String[] words, Optional<String> environmentPassword) {
        Arguments arguments = new Arguments(new CommandLine(List.of(words)), environmentPassword);
        arguments.checkMisplacedUri();
        arguments.target();
        arguments.checkMode();
        arguments.checkStandardInput();
        arguments.checkTls();
        return arguments;
    }

    /// The failure to connect, or the server's "unknown command", would print the URI with its password.
    private void checkMisplacedUri() {
        Optional<String> commandName = has("--eval") ? Optional.empty() : command.stream().findFirst();
        if (Stream.of(value("-h"), value("-s"), commandName).flatMap(Optional::stream).anyMatch(RedisUri::hasScheme)
                || value("-h").orElse("").contains("@")) {
            throw new Failure("A URI needs the option -u, as in -u redis://user:password@host:port");
        }
    }

    /// Ignoring the word in `--scan 'user:*'` would list every key, perhaps into `xargs redis-cli DEL`.
    private void checkMode() {
        if (mode().isPresent() && !command.isEmpty()) {
            throw new Failure("Option " + mode().get() + " takes no command or further arguments. See --help.");
        }
    }

    private void checkStandardInput() {
        if (has("-x") && has("-X")) {
            throw new Failure("Options -x and -X are mutually exclusive.");
        }
        if (has("--eval") || mode().isPresent()) {
            return;
        }
        if ((has("-x") || has("-X")) && command.isEmpty()) {
            throw new Failure("Options -x and -X need a command.");
        }
        if (has("-X") && !command.contains(value("-X").orElse(""))) {
            throw new Failure("Using -X option but stdin tag not match.");
        }
    }

    /// Ignoring these options would send the password in plain text.
    private void checkTls() {
        Option.TLS.stream().map(Option::name).filter(name -> has(name) && !usesTls()).forEach(name -> {
            throw new Failure("Option " + name + " needs --tls or a rediss:// URI.");
        });
        if (has("--key") && !has("--cert")) {
            throw new Failure("Option --key needs --cert.");
        }
    }

    /// Whether a password stands on the command line, where others can see it.
    boolean showPassword() {
        return (has("-a") || value("-u").orElse("").contains("@")) && !has("--no-auth-warning");
    }

    boolean usesTls() {
        return has("--tls") || all("-u").anyMatch(uri -> uri.value().matches("(?is)rediss://.*"));
    }

    /// The option that selects a [Mode], if any.
    Optional<String> mode() {
        return MODES.stream().filter(this::has).findFirst();
    }

    /// The words after the options.
    List<String> command() {
        return command;
    }

    /// The command as it is sent.
    ///
    /// @param input read to its end when an argument stands there
    Request request(InputStream input) throws IOException {
        List<Bytes> words = new ArrayList<>(command.stream().map(SurrogateEscape::encode).toList());
        if (has("-x")) {
            words.add(Bytes.owning(input.readAllBytes()));
        } else if (has("-X")) {
            words.set(command.indexOf(value("-X").orElse("")), Bytes.owning(input.readAllBytes()));
        }
        return Request.of(words);
    }

    /// How replies look: as named, otherwise for people at a terminal and raw elsewhere.
    ReplyFormatter form(boolean atTerminal) {
        return switch (last("--raw", "--no-raw", "--csv", "--json").map(Setting::name).orElse("")) {
            case "--json" -> ReplyFormatter.JSON;
            case "--csv" -> new CsvFormat();
            case "--no-raw" -> ReplyFormatter.TERMINAL;
            case "--raw" -> rawForm();
            default -> atTerminal ? ReplyFormatter.TERMINAL : rawForm();
        };
    }

    private ReplyFormatter rawForm() {
        Bytes separator = SurrogateEscape.encode(value("-d").orElse("\n"));
        Bytes end = SurrogateEscape.encode(value("-D").orElse("\n"));
        return has("-d") || has("-D") ? new RawFormat(separator, end) : ReplyFormatter.RAW;
    }

    Repetition repetition() {
        return new Repetition(integer("-r", 1), seconds("-i", 0));
    }

    /// The MATCH pattern of SCAN.
    Optional<Bytes> pattern() {
        return last("--pattern", "--quoted-pattern").map(setting -> {
            Bytes text = SurrogateEscape.encode(setting.value());
            return setting.name().equals("--pattern") ? text
                    : InlineWords.split(text).filter(words -> words.size() == 1).map(List::getFirst)
                            .orElseThrow(() -> new Failure("Invalid quoted string specified for --quoted-pattern."));
        });
    }

    /// Where to connect to, and how.
    Target target() {
        long port = integer("-p", Target.DEFAULT_PORT);
        if (port < 0 || port > 65535) {
            throw new Failure("Invalid server port.");
        }
        Address address = value("-s").<Address>map(Address.UnixSocket::new)
                .orElse(new Address.Tcp(value("-h").orElse(Target.DEFAULT_HOST), (int) port));
        boolean isResp3 = has("-3") || has("--json") && !has("-2");
        return new Target(address, login(), Math.clamp(integer("-n", 0), Integer.MIN_VALUE, Integer.MAX_VALUE),
                isResp3 ? RespVersion.RESP3 : RespVersion.RESP2);
    }

    /// `redis://ann:@host` logs in with an empty password if there is no other, which suits a `nopass` user.
    private Optional<Target.Login> login() {
        Optional<String> empty = value("-u").flatMap(uri -> RedisUri.parse(uri).user()).map(_ -> "");
        return value("-a").or(() -> environmentPassword).or(() -> empty)
                .map(password -> new Target.Login(value("--user"), password));
    }

    long integer(String option, long otherwise) {
        return value(option).map(String::strip).map(text -> {
            if (!text.matches("[+-]?[0-9]{1,18}")) {
                throw new Failure("Option " + option + " needs an integer.");
            }
            return Long.parseLong(text);
        }).orElse(otherwise);
    }

    Duration seconds(String option, long otherwise) {
        return value(option).map(String::strip).map(text -> {
            if (!text.matches("([0-9]++\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]+)?")) {
                throw new Failure("Option " + option + " needs a number of seconds, such as 2 or 0.1.");
            }
            return Duration.ofNanos(Math.round(Double.parseDouble(text) * 1e9));
        }).orElse(Duration.ofSeconds(otherwise));
    }

    boolean has(String option) {
        return value(option).isPresent();
    }

    Optional<String> value(String option) {
        return last(option).map(Setting::value);
    }

    private Optional<Setting> last(String... options) {
        return all(options).reduce((_, later) -> later);
    }

    private Stream<Setting> all(String... options) {
        return settings.stream().filter(setting -> List.of(options).contains(setting.name()));
    }
}
