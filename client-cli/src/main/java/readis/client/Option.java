package readis.client;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One option of the client. The parser and `--help` derive from the tables here.
///
/// @param names its name, then any alias
/// @param label what `--help` calls its value; empty if it takes none
record Option(List<String> names, String label, String description) {

    private static final List<Option> CONNECTION = List.of(
            row("-h", "HOST", "Server hostname (default: 127.0.0.1)."),
            row("-p", "PORT", "Server port (default: 6379)."),
            row("-s", "SOCKET", "Server socket (overrides hostname and port)."),
            row("-u", "URI", "Server URI: redis[s]://user:password@host:port/database."),
            row("-a --pass", "PASSWORD", "Password. Setting REDISCLI_AUTH is safer."),
            row("--user", "NAME", "ACL username; needs a password."),
            row("--no-auth-warning", "", "Do not warn about a password on the command line."),
            row("-n", "DB", "Database number."),
            row("-c", "", "Cluster mode: follow -ASK and -MOVED redirections."),
            row("-2", "", "Start the session in RESP2 (default)."),
            row("-3", "", "Start the session in RESP3."));

    static final List<Option> TLS = List.of(
            row("--tls", "", "Connect with TLS."),
            row("--sni", "HOST", "Server name for TLS (default: the hostname)."),
            row("--cacert", "FILE", "CA certificates to verify the server with (default: the public CAs)."),
            row("--cacertdir", "DIR", "A directory of CA certificates."),
            row("--insecure", "", "Do not verify the server's certificate."),
            row("--cert", "FILE", "Client certificate."),
            row("--key", "FILE", "Its private key (default: in the certificate's file)."),
            row("--tls-ciphers", "LIST", "Ciphers for TLS 1.2, in OpenSSL's syntax."),
            row("--tls-ciphersuites", "LIST", "Cipher suites for TLS 1.3, separated by colons."));

    private static final List<Option> COMMAND = List.of(
            row("-x", "", "Read the last argument of the command from the standard input."),
            row("-X", "TAG", "Replace the argument TAG with the standard input."),
            row("-r", "TIMES", "Repeat the command; -1 repeats it forever."),
            row("-i", "SECONDS", "Pause after each command or SCAN; in --bigkeys, after 100 SCANs."),
            row("-e", "", "Exit with status 1 when the command fails."));

    private static final List<Option> OUTPUT = List.of(
            row("--raw", "", "Raw replies (default when the output is not a terminal)."),
            row("--no-raw", "", "Formatted replies even when the output is not a terminal."),
            row("--csv", "", "Replies as comma-separated values."),
            row("--json", "", "Replies as JSON (starts the session in RESP3 unless -2)."),
            row("-d", "TEXT", "Separator between the items of a raw reply (default: newline)."),
            row("-D", "TEXT", "Terminator of a raw reply (default: newline)."));

    private static final List<Option> MODES = List.of(
            row("--eval", "FILE", "Run a Lua script: --eval FILE KEY... , ARG..."),
            row("--scan", "", "List the keys with SCAN."),
            row("--bigkeys", "", "Find the biggest key of each type."),
            row("--pattern", "GLOB", "Key pattern for --scan and --bigkeys (default: all)."),
            row("--quoted-pattern", "GLOB", "Like --pattern, but quoted, with escapes such as \\x00."),
            row("--count", "N", "COUNT of each SCAN (default: 10)."),
            row("--pipe", "", "Send the standard input as it is, and count the replies."),
            row("--pipe-timeout", "SECONDS", "Reply timeout after the input ends (default: 30; 0: none)."),
            row("--rdb", "FILE", "Download a snapshot; - is the standard output."),
            row("-v --version", "", "Show the version and exit."),
            row("--help", "", "Show this help and exit."));

    /// For the launcher, and not in `--help`.
    private static final Option STOPS_SERVER = row("--stops-server", "", "Leaving the REPL stops the server.");

    private static final List<List<Option>> GROUPS = List.of(CONNECTION, TLS, COMMAND, OUTPUT, MODES);

    private static final Set<String> ONLY_IN_REDIS_CLI = Set.of("--askpass", "--functions-rdb", "--hotkeys",
            "--intrinsic-latency", "--latency", "--latency-dist", "--latency-history", "--ldb", "--ldb-sync-mode",
            "--lru-test", "--memkeys", "--memkeys-samples", "--mono", "--quoted-input", "--quoted-json", "--replica",
            "--show-pushes", "--slave", "--stat", "--test_hint", "--test_hint_file", "--verbose");

    private static Option row(String names, String label, String description) {
        return new Option(List.of(names.split(" ", -1)), label, description);
    }

    static Optional<Option> named(String name) {
        return Stream.concat(GROUPS.stream().flatMap(List::stream), Stream.of(STOPS_SERVER))
                .filter(option -> option.names.contains(name)).findFirst();
    }

    static boolean isOnlyInRedisCli(String name) {
        return ONLY_IN_REDIS_CLI.contains(name) || name.matches("--cluster(-[a-z-]+)?");
    }

    /// The text of `--help`.
    static String usage() {
        return GROUPS.stream().map(group -> group.stream().map(Option::helpLine).collect(Collectors.joining()))
                .collect(Collectors.joining("\n", """
                        Usage: readis cli [OPTION...] [COMMAND [ARGUMENT...]]
                        Command-line client for Redis and Readis. Without a command it opens the REPL.

                        """, ""));
    }

    private String helpLine() {
        return "  %-25s %s\n".formatted(String.join(", ", names) + " " + label, description);
    }

    String name() {
        return names.getFirst();
    }

    boolean takesValue() {
        return !label.isEmpty();
    }
}
