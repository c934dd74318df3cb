package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;

/// The replies of ACL. `AclOracleProperties` compares them with Redis's.
class AclCommandsTest {

    private final SecurityHarness harness = new SecurityHarness();
    private final Session admin = harness.connect();

    private String ask(String line) {
        return ReplyText.of(harness.ask(admin, line));
    }

    @Test
    void usage() {
        ask("ACL SETUSER alice on nopass skip-sanitize-payload %R~a ~b %W~a &n &n +config|get +get -config -get (~* &*)");
        assertThat(ask("ACL GETUSER alice")).isEqualTo("{flags=[on nopass skip-sanitize-payload] passwords=[] "
                + "commands=-@all -config -get keys=~a ~b channels=&n selectors=[{commands=-@all keys=~* channels=&*}]}");
        assertThat(ask("ACL LIST")).isEqualTo("[user alice on nopass skip-sanitize-payload ~a ~b resetchannels &n -@all "
                + "-config -get (~* &* -@all) user default on nopass sanitize-payload ~* &* +@all]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~a; copy a b; run the 'copy' command
            ~a (+copy); copy a b; access the 'a' key
            +copy (~a); copy a b; access the 'a' key
            +copy ~a (+copy); copy a b; access the 'b' key
            +copy (+copy ~a); copy a b; access the 'b' key
            +subscribe &n; subscribe n m; access the 'm' channel
            """)
    void theSelectorThatMatchedFurthestExplainsADenial(String rules, String request, String denial) {
        ask("ACL SETUSER alice " + rules);
        assertThat(ask("ACL DRYRUN alice " + request)).isEqualTo("User alice has no permissions to " + denial);
    }

    @ParameterizedTest
    @CsvSource({"toplevel, NOPERM No permissions to access a channel", "module, NOPERM No permissions to access a channel",
        "lua, ERR ACL failure in script: No permissions to access a channel",
        "exec, NOPERM ACLs rules changed .* no permission to access one of the channels used as arguments"})
    void eachOriginHasItsOwnError(String origin, String error) {
        ask("ACL SETUSER default resetchannels");
        Request request = Request.of("PUBLISH", "n", "x");
        Gate.Verdict verdict = harness.gates().get(origin).check(admin, harness.command(request), request);
        assertThat(ReplyText.of(((Gate.Verdict.Answer) verdict).reply())).matches(error);
    }

    @ParameterizedTest
    @CsvSource({"'', 64", "1, 1", "4, 1", "5, 2", "4096, 1024"})
    void aGeneratedPasswordHasFourBitsPerDigit(String bits, int digits) {
        assertThat(ask("ACL GENPASS " + bits)).matches("[0-9a-f]{" + digits + "}");
    }

    @Test
    void generatedPasswordsDiffer() {
        String first = ask("ACL GENPASS");
        assertThat(ask("ACL GENPASS")).isNotEqualTo(first);
    }

    @Test
    void categoriesListTheirCommands() {
        assertThat(ask("ACL CAT")).startsWith("[keyspace read write ");
        assertThat(ask("ACL CAT STRING")).isEqualTo("[get set]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ACL CAT nothing; Unknown category 'nothing'
            ACL CAT read write; wrong number of arguments
            ACL GENPASS 0; a positive number up to 4096
            ACL GENPASS 4097; a positive number up to 4096
            ACL GENPASS 1 2; wrong number of arguments
            ACL LOG many; not an integer
            ACL LOG 1 2; wrong number of arguments
            ACL SETUSER a\tb; can't contain spaces
            ACL DRYRUN bob get a; User 'bob' not found
            ACL DRYRUN default nothing; Command 'nothing' not found
            ACL DRYRUN default config nothing; Command 'config' not found
            ACL DRYRUN default config; wrong number of arguments
            ACL LOAD; not configured to use an ACL file
            ACL SAVE; not configured to use an ACL file
            AUTH secret; without any password configured
            AUTH default a b; syntax error
            """)
    void aMistakeIsNamed(String request, String error) {
        assertThat(ask(request)).startsWith("ERR ").contains(error);
    }
}
