package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.client.CommandLine.Setting;
import readis.client.RealRedis.Outcome;

/// The command lines that [OptionsOracleTest] cannot have, because redis-cli treats them differently.
class CommandLineTest {

    @Test
    void usage() {
        CommandLine line = new CommandLine(List.of("--pass", "-xQ7v", "-e", "GET", "-k"));
        assertThat(line.settings()).containsExactly(new Setting("-a", "-xQ7v"), new Setting("-e", ""));
        assertThat(line.command()).containsExactly("GET", "-k");
    }

    @ParameterizedTest
    @CsvSource({"-p6380, -p 6380", "-p=6380, -p 6380", "--user=a=b, --user a=b", "-cen 2, -c -e -n 2", "-e --, -e",
        "--raw=true, --raw", "-ce=TRUE, -c -e", "--insecure -e --insecure=false, -e"})
    void shortFormsMeanTheSame(String shortForm, String longForm) {
        assertThat(new CommandLine(List.of(shortForm.split(" ", -1))).settings())
                .isEqualTo(new CommandLine(List.of(longForm.split(" ", -1))).settings());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--stat", "--latency", "--memkeys", "--hotkeys", "--ldb", "--functions-rdb", "--askpass",
        "--replica", "--quoted-input", "--cluster", "--cluster-from-pass"})
    void otherOptionsOfRedisCliAreRefusedByName(String option) {
        assertThat(OurClient.run("-s", "/nonexistent", option, "secret")).isEqualTo(
                new Outcome("", "Option " + option + " of redis-cli is not supported. --help lists those that are.\n", 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--user -a -xQ7v                       | argument 5",
        "--password=Q7v                        | '--password'",
        "--Q7v                                 | argument 3",
        "--raw=Q7v                             | '--raw'",
        "-p redis://:Q7v@localhost             | -p needs an integer",
        "-n Q7v                                | -n needs an integer",
        "-i Q7v                                | -i needs a number of seconds",
        "-h redis://:Q7v@localhost             | needs the option -u",
        "-h ann:Q7v@localhost                  | needs the option -u",
        "-s rediss://:Q7v@localhost            | needs the option -u",
        "redis://:Q7v@localhost PING           | needs the option -u",
        "-u redis://:%Q7v@localhost            | Illegal character",
        "-u redis://ann:Q7v                    | Invalid URI",
        "-u redis://:Q7v@localhost:port        | Invalid URI",
        "-u :Q7v@localhost                     | Invalid URI scheme",
        "--scan Q7v                            | --scan takes no command"})
    void anErrorNamesTheMistakeButNoSecret(String line, String reason) {
        Outcome outcome = OurClient.run(("-s /nonexistent " + line).split(" ", -1));
        assertThat(outcome.err()).contains(reason).doesNotContain("Q7");
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.status()).isOne();
    }
}
