package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.command.Directive;

/// The configuration file. [OperatorProperties] has the commands that change it.
class SentinelConfigurationTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nonsense 1                           | Unrecognized
            monitor n a 1                        | Unrecognized
            monitor m a 1 1                      | Duplicate master name
            monitor n a 1 0                      | Quorum must be
            monitor n a 4294973675 1             | Invalid port
            monitor n gone.test 1 1              | resolve instance hostname
            auth-pass n secret                   | No such master
            failover-timeout m 0                 | negative or zero
            master-reboot-down-after-period m -1 | negative time
            notification-script m missing        | non executable
            myid short                           | Malformed Sentinel id
            resolve-hostnames maybe              | yes or no
            known-sentinel m z 1 ann             | Duplicate runid
            rename-command m config other        | renamed multiple times
            """)
    void rejectsAnInvalidStatement(String statement, String error) {
        assertThatThrownBy(() -> new ScriptedSentinel(2, "known-sentinel m y 1 ann", "rename-command m CONFIG c", statement))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(error);
    }

    @Test
    void olderFormsAreReadAndRewritten() {
        ScriptedSentinel sentinel = new ScriptedSentinel(2, "known-slave m b 1", "known-replica m b 1", "known-slave m c 1",
                "known-sentinel m y 26379", "down-after-milliseconds m 500ms", "master-reboot-down-after-period m 0");
        assertThat(sentinel.process.statements()).containsExactly("monitor m a 6379 2", "down-after-milliseconds m 500",
                "failover-timeout m 20000", "myid " + ScriptedSentinel.ID, "config-epoch m 0", "leader-epoch m 0",
                "known-replica m b 1", "known-replica m c 1", "current-epoch 0");
        assertThat(sentinel.process.sentinel().directives()).map(Directive::name).contains("sentinel known-slave");
    }

    @Test
    void aFailedSaveIsLogged() {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        sentinel.process.isDiskFull = true;
        sentinel.run("SENTINEL FLUSHCONFIG");
        assertThat(sentinel.log.getLast()).contains("not able to save");
    }

    @Test
    void valkeysSpellingIsReadAndRewritten() {
        assertThat(new ScriptedSentinel(2, "primary-reboot-down-after-period m 5").process.statements())
                .filteredOn(line -> line.contains("reboot")).containsExactly("master-reboot-down-after-period m 5");
    }
}
