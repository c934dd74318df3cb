package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// No password reaches the history.
class SecretsProperties {

    @Property
    @Law("CLI-5")
    void noLineWithAPasswordIsRemembered(@ForAll("lines") String line) {
        isNotRemembered(line);
    }

    @Example
    void ordinaryLinesAreRemembered() {
        List<String> ordinary =
                List.of("GET auth", "SET password x", "CONFIG GET maxmemory", "HELLO 3", "ACL LIST", "", "3 PING");
        assertThat(ordinary).allSatisfy(line -> assertThat(Secrets.mayBeIn(line)).isFalse());
    }

    static void isNotRemembered(String line) {
        assertThat(Secrets.mayBeIn(line)).as("left out: %s", line).isTrue();
    }

    /// The ways to type a password, in small or capital letters, quoted or not, repeated or not, complete or not.
    @Provide
    Arbitrary<String> lines() {
        Arbitrary<String> commands = Arbitraries.of("AUTH hunter2", "AUTH alice hunter2", "HELLO 3 AUTH alice hunter2",
                "ACL SETUSER alice on >hunter2", "CONFIG SET requirepass hunter2", "CONFIG SET admin-token hunter2",
                "CONFIG SET port 1 masterauth hunter2", "CONFIG SET admin-token \"hunter2",
                "MIGRATE h 1 k 0 9 AUTH hunter2", "MIGRATE h 1 k 0 9 AUTH2 alice hunter2", "\"AUTH\" hunter2",
                "'auth' hunter2", "AUTH \"hunter2", "AUTH",
                "CONFIG SET tls-key-file-pass hunter2", "CONFIG SET tls-client-key-file-pass hunter2",
                "CONFIG SET primaryauth hunter2", "HELLO 3 SETNAME x AUTH alice hunter2",
                "ACL SETUSER alice \">hunter2", "CONFIG SET requirepass 'hunter2",
                "SENTINEL SET m auth-pass hunter2",
                "SENTINEL CONFIG SET sentinel-pass hunter2", "CONNECT redis://alice:hunter2@host",
                "CONNECT \"redis://alice:hunter2@host");
        return Combinators.combine(Arbitraries.of("", " ", "2 ", "12  ", "XRAY ", "\uFEFF"), commands,
                        Arbitraries.of(true, false))
                .as((before, command, small) -> before + (small ? command.toLowerCase(Locale.ROOT) : command));
    }
}
