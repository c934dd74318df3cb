package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.sentinel.ScriptedSentinel.peer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.command.Directive;

/// The configuration file, SENTINEL SET and SENTINEL CONFIG.
class SentinelConfigurationTest {

    @ParameterizedTest
    @ValueSource(strings = {"down-after-milliseconds 1", "failover-timeout 9223372036854775807", "parallel-syncs 3",
        "master-reboot-down-after-period 5", "notification-script \"my script.sh\"", "client-reconfig-script b.sh",
        "auth-pass \"it's \\xe4\"", "auth-user ann", "rename-command CONFIG Hidden"})
    void aMastersOptionSurvivesARestart(String option) {
        ScriptedSentinel sentinel = new ScriptedSentinel(2, "deny-scripts-reconfig no");
        assertThat(sentinel.run("SENTINEL SET m " + option)).isEqualTo("OK");
        sentinel.restart();
        assertThat(sentinel.process.statements()).contains(option.replaceFirst(" ", " m "), "deny-scripts-reconfig no");
    }

    @ParameterizedTest
    @CsvSource({"resolve-hostnames,no,yes", "announce-hostnames,no,yes", "announce-ip,'',h", "announce-port,0,65535",
        "sentinel-user,'',ann", "sentinel-pass,'',two words", "loglevel,notice,debug"})
    void aGlobalSettingSurvivesARestart(String name, String initial, String value) {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        assertThat(sentinel.run("SENTINEL CONFIG GET " + name)).isEqualTo(name + "=" + initial);
        assertThat(sentinel.run("SENTINEL CONFIG SET " + name + " '" + value + "'")).isEqualTo("OK");
        sentinel.restart();
        assertThat(sentinel.run("SENTINEL CONFIG GET " + name)).isEqualTo(name + "=" + value);
    }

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
    void valkeysSpellingIsReadAndRewritten() {
        assertThat(new ScriptedSentinel(2, "primary-reboot-down-after-period m 5").process.statements())
                .filteredOn(line -> line.contains("reboot")).containsExactly("master-reboot-down-after-period m 5");
    }

    @Test
    void setKeepsEarlierOptionsAfterAnErrorButConfigSetDoesNot() {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        assertThat(sentinel.run("SENTINEL CONFIG SET announce-ip h announce-port x")).startsWith("ERR");
        assertThat(sentinel.run("SENTINEL SET m quorum 3 parallel-syncs x")).startsWith("ERR");
        assertThat(sentinel.process.file()).contains("monitor m a 6379 3").doesNotContain("announce-ip h");
    }

    @Test
    void newCredentialsAreUsedAtOnceAndNeverLogged() {
        ScriptedSentinel sentinel = new ScriptedSentinel(2, peer("y"), "known-replica m b 1", "sentinel-user ann");
        sentinel.process.requirepass = "shared";
        sentinel.pass(100);
        sentinel.run("SENTINEL SET m auth-user bob auth-pass secret1");
        sentinel.run("SENTINEL CONFIG SET sentinel-pass secret2");
        sentinel.pass(1000);
        assertThat(sentinel.stub("a").received("AUTH")).containsExactly("AUTH bob secret1", "AUTH bob secret1");
        assertThat(sentinel.stub("b").received("AUTH")).hasSize(2);
        assertThat(sentinel.stub("y").received("AUTH")).containsExactly("AUTH shared", "AUTH ann secret2");
        assertThat(sentinel.log).contains("+set master m a 6379 auth-pass ******")
                .noneMatch(line -> line.contains("secret"));
    }

    @Test
    void hellosUseTheAnnouncedAddressAndRenamedCommands() {
        ScriptedSentinel sentinel = new ScriptedSentinel(2, "announce-ip nat", "announce-port 1",
                "rename-command m publish SAY");
        sentinel.pass(2100);
        assertThat(sentinel.stub("a").received("SAY __sentinel__:hello nat,1,")).hasSize(1);
        sentinel.run("SENTINEL SET m rename-command PUBLISH publish");
        assertThat(sentinel.process.file()).noneMatch(line -> line.startsWith("rename-command"));
    }

    @Test
    void aFailedSaveIsReportedAndTheNextOneCatchesUp() {
        ScriptedSentinel sentinel = new ScriptedSentinel(2);
        sentinel.process.isDiskFull = true;
        assertThat(sentinel.run("SENTINEL MONITOR n b 1 1")).startsWith("ERR Failed to save");
        assertThat(sentinel.log.getLast()).contains("not able to save");
        sentinel.process.isDiskFull = false;
        assertThat(sentinel.run("SENTINEL FLUSHCONFIG")).isEqualTo("OK");
        assertThat(sentinel.process.file()).contains("monitor n b 1 1");
    }
}
