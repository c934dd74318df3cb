package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.command.Directive;
import readis.server.process.Log;

/// The values that the server's own settings accept. Ranges are those of Redis's `config.c`.
class ServerSettingsTest {

    private final ServerSettings settings = ServerSettings.defaults();
    private final Configuration configuration = new Configuration(settings.directives());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 65535      | port tls-port admin-port
            0 | 2147483647 | tcp-backlog timeout tcp-keepalive hz list-compress-depth
            0 | 2147483647 | tls-session-cache-size tls-session-cache-timeout
            1 | 4294967295 | maxclients
            1 | 128        | io-threads
            1 | 99         | active-defrag-cycle-min active-defrag-cycle-max
            0 | 1000       | active-defrag-threshold-lower active-defrag-threshold-upper
            """)
    void aNumberHasItsRange(long min, long max, String names) {
        for (String name : names.split(" ", -1)) {
            assertThat(LongStream.of(min - 1, min, max, max + 1).mapToObj(value -> accepts(name, "" + value))).as(name)
                    .containsExactly(false, true, true, false);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proto-max-bulk-len        | 1mb                             | 1048575
            client-query-buffer-limit | 1mb                             | 1048575
            unixsocketperm            | 0777                            | 1000
            unixsocketperm            | 7                               | 8
            bind                      | a b c d e f g h i j k l m n o p | a b c d e f g h i j k l m n o p q
            supervised                | NO                              | systemd
            loglevel                  | NOTICE                          | loud
            locale-collate            | de_DE.UTF-8                     | de DE
            proc-title-template       | {{ {TITLE} {port}               | {colour}
            proc-title-template       | title                           | {title
            proc-title-template       | title                           | ''
            oom-score-adj-values      | -2000 0 2000                    | 0 0 2001
            oom-score-adj-values      | 1 2 3                           | 1 2 3 4
            admin-token               | 0123456789abcdef                | 0123456789abcde
            admin-token               | ''                              | 01234567 89abcdef
            admin-bind                | ::1                             | 127.0.0.1 ::1
            """)
    void aValueHasItsForm(String name, String valid, String invalid) {
        assertThat(accepts(name, valid)).as(valid).isTrue();
        assertThat(accepts(name, invalid)).as(invalid).isFalse();
    }

    @Test
    void aPathNeedsItsFolderAndASocketsPathMayHave107Bytes(@TempDir Path folder) {
        assertThat(accepts("logfile", folder.resolve("log").toString())).isTrue();
        assertThat(accepts("logfile", "relative/log")).isTrue();
        assertThat(accepts("logfile", folder.resolve("missing/log").toString())).isFalse();
        assertThat(accepts("unixsocket", folder.getRoot().resolve("missing-folder/socket").toString())).isFalse();
        assertThat(accepts("unixsocket", "x".repeat(107))).isTrue();
        assertThat(accepts("unixsocket", "ä".repeat(54))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"hz, 0, 1", "hz, 501, 500", "unixsocketperm, 0770, 770"})
    void aValueIsShownAsItApplies(String name, String value, String shown) {
        assertThat(accepts(name, value)).isTrue();
        assertThat(configuration.named(name).orElseThrow().text()).isEqualTo(shown);
    }

    @Test
    void theDefaultsAdmitOnlyLocalClients() {
        assertThat(List.of(settings.bind().value(), settings.admin().bind().value())).containsOnly("127.0.0.1");
        assertThat(settings.protectedMode().value()).isTrue();
        assertThat(settings.admin().areOn()).isFalse();
    }

    @Test
    void whatIsReadOnlyAtTheStartIsImmutable() {
        assertThat(settings.directives()).filteredOn(Directive::isImmutable).map(Directive::name)
                .containsExactlyInAnyOrder("tcp-backlog", "unixsocket", "unixsocketperm", "pidfile", "logfile", "supervised",
                        "daemonize", "always-show-logo", "set-proc-title", "syslog-enabled", "syslog-ident",
                        "syslog-facility", "disable-thp", "io-threads", "io-threads-do-reads", "server_cpulist",
                        "bio_cpulist", "aof_rewrite_cpulist", "bgsave_cpulist", "socket-mark-id", "cluster-databases",
                        "enable-debug-command", "enable-xray-command", "enable-protected-configs", "admin-port",
                        "admin-bind", "admin-token", "admin-user", "admin-tls");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --port 1                                    | 1 | 1 | false
            --port 1 --tls-port 2                       | 1 | 1 | true
            --port 1 --tls-port 2 --tls-replication yes | 1 | 2 | true
            --port 0 --tls-port 2 --tls-replication yes | 2 | 2 | true
            --port 1 --tls-replication yes              | 1 | 1 | true
            --port 1 --tls-cluster yes                  | 1 | 1 | true
            """)
    void tlsDecidesWhichPortIsNamed(String arguments, long main, long announced, boolean usesTls) {
        configuration.load(ConfigurationLine.ofArguments(List.of(arguments.split(" ", -1))));

        assertThat(List.of(settings.mainPort(), settings.replicationPort())).containsExactly(main, announced);
        assertThat(settings.tls().isEnabled()).isEqualTo(usesTls);
    }

    @Test
    void anIdentityNeedsBothFilesWhichAreReadAgainUnderTheSameName() {
        TlsSettings.IdentityFiles files = settings.tls().client();
        files.certificate().set("client.crt");
        assertThat(files.areSet()).isFalse();

        files.key().set("client.key");
        assertThat(files.areSet()).isTrue();
        assertThat(List.of(files.certificate(), files.key(), settings.tls().caFile())).allMatch(Directive::isAlwaysApplied);
    }

    @Test
    void httpsNeedsBothAdminSettings() {
        settings.admin().tls().set("yes");
        assertThat(settings.admin().useTls()).isFalse();

        settings.admin().port().set("8080");
        assertThat(settings.admin().useTls()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"yes, 1", "no, 0"})
    void daemonizeInAFileIsExplained(String value, int warnings) {
        List<String> log = new ArrayList<>();

        Log.capture((text, _) -> log.add(text), () -> configuration.named("daemonize").orElseThrow().set(value));

        assertThat(log).hasSize(warnings);
    }

    private boolean accepts(String name, String value) {
        Directive<?> setting = configuration.named(name).orElseThrow();
        return catchThrowableOfType(IllegalArgumentException.class, () -> setting.set(value)) == null;
    }
}
