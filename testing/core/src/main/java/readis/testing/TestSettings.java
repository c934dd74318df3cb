package readis.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.ByteOrderMark;
import readis.server.config.ConfigurationLine;
import readis.server.nodes.FreePorts;

/// A test server's settings: the defaults for tests, followed by the test's overrides.
record TestSettings(List<ConfigurationLine> wanted, boolean usesTls) {

    private static final String PLACE = "Reading the settings of a TestRedis";

    /// In seconds. Advancing the clock must not trigger timeouts between servers.
    private static final String FOR_EVER = String.valueOf(Integer.MAX_VALUE);

    static final TestSettings NONE = new TestSettings(List.of(), false);

    /// A copy with one more setting.
    TestSettings with(String name, List<String> values) {
        return with(Stream.of(line(name, values)));
    }

    private TestSettings with(Stream<ConfigurationLine> more) {
        return new TestSettings(Stream.concat(wanted.stream(), more).toList(), usesTls);
    }

    /// A copy with the settings of `text`, in the syntax of `redis.conf`.
    TestSettings withText(String text) {
        return with(ByteOrderMark.strip(text).lines().map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> ConfigurationLine.ofText(PLACE, line)));
    }

    TestSettings withTls() {
        return new TestSettings(wanted, true);
    }

    /// The setting for the port that clients use.
    String portSetting() {
        return usesTls ? "tls-port" : "port";
    }

    /// A copy for a further server, which cannot listen on the same ports.
    TestSettings forPeer() {
        return without("(admin-|tls-)?port");
    }

    /// A replica cannot write its master's files either.
    TestSettings forReplica() {
        return forPeer().without("dir");
    }

    private TestSettings without(String names) {
        return new TestSettings(wanted.stream().filter(line -> !line.name().matches("(?i)" + names)).toList(), usesTls);
    }

    private static ConfigurationLine line(String name, List<String> values) {
        return new ConfigurationLine(PLACE, (name + " " + String.join(" ", values)).strip(), name, values);
    }

    /// The effective value, which is the last one set.
    Optional<String> value(String name) {
        return wanted.stream().filter(line -> line.name().equalsIgnoreCase(name)).reduce((_, later) -> later)
                .map(line -> String.join(" ", line.values()));
    }

    /// @param folder for files; the certificates are written there
    List<ConfigurationLine> lines(Path folder) throws IOException {
        List<ConfigurationLine> all = new ArrayList<>(List.of(
                line("port", List.of("0")),
                line("dir", List.of(folder.toString())),
                line("save", List.of("")),
                line("repl-diskless-sync-delay", List.of("0")),
                line("repl-timeout", List.of(FOR_EVER)),
                line("loglevel", List.of("warning"))));
        value("requirepass").ifPresent(password -> all.add(line("masterauth", List.of(password))));
        if (usesTls) {
            all.addAll(tlsLines(TestCertificates.in(folder)));
        }
        all.addAll(wanted);
        if (hasRandomBusPort()) {
            all.add(line("port", List.of(String.valueOf(FreePorts.next()))));
        }
        return all;
    }

    /// With port 0, a cluster node's bus would be on a random port plus 10,000, which may be in use or above 65535.
    private boolean hasRandomBusPort() {
        return value("cluster-enabled").filter("yes"::equalsIgnoreCase).isPresent() && !usesTls
                && Stream.of("port", "tls-port", "cluster-port").allMatch(name -> value(name).orElse("0").equals("0"));
    }

    /// `tls-port 0` would disable TLS, so a free port has to be found first.
    private static List<ConfigurationLine> tlsLines(TestCertificates files) throws IOException {
        files.write();
        return List.of(
                line("tls-port", List.of(String.valueOf(FreePorts.next()))),
                line("tls-ca-cert-file", List.of(files.caFile().toString())),
                line("tls-cert-file", List.of(files.certificateFile().toString())),
                line("tls-key-file", List.of(files.keyFile().toString())),
                line("tls-replication", List.of("yes")),
                line("tls-cluster", List.of("yes")));
    }
}
