package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;

/// Law SEC-7, for every sequence of up to three rules about logging in.
class AuthenticationProperties {

    private static final String HASH_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    /// The model keeps passwords in plain text.
    private static final class Account {
        boolean enabled;
        boolean anyPassword;
        final Set<String> passwords = new HashSet<>();

        Account(List<String> rules) {
            rules.forEach(rule -> apply(rule.replace("#" + HASH_OF_ABC, ">abc").replace("!" + HASH_OF_ABC, "<abc")));
        }

        private void apply(String rule) {
            switch (rule) {
                case "on", "off" -> enabled = rule.equals("on");
                case "nopass", "resetpass" -> {
                    passwords.clear();
                    anyPassword = rule.equals("nopass");
                }
                case "reset" -> List.of("off", "resetpass").forEach(this::apply);
                case "<abc" -> passwords.remove("abc");
                default -> {
                    passwords.add(rule.substring(1));
                    anyPassword = false;
                }
            }
        }

        boolean accepts(String password) {
            return enabled && (anyPassword || passwords.contains(password));
        }
    }

    private final SecurityHarness harness = new SecurityHarness();
    private final Session admin = new Session(0, true);

    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 2000)
    @Law("SEC-7")
    void onlyAnEnabledUserWithItsPasswordLogsIn(@ForAll("rules") List<String> rules) {
        harness.set("requirepass", "unknown");
        Account model = configure("alice", rules);
        for (String password : List.of("abc", "xyz", "ab")) {
            Session client = harness.connect();
            boolean accepted = model.accepts(password);
            assertThat(harness.ask(client, "AUTH bob " + password)).isEqualTo(Errors.WRONG_PASSWORD);
            assertThat(harness.ask(client, "AUTH alice " + password))
                    .as("AUTH alice %s, after ACL SETUSER alice %s", password, String.join(" ", rules))
                    .isEqualTo(accepted ? Reply.OK : Errors.WRONG_PASSWORD);
            harness.ask(client, "AUTH default wrong");
            assertThat(harness.ask(client, "ACL WHOAMI")).isEqualTo(accepted ? Reply.bulk("alice") : Errors.NO_AUTH);
        }
        assertThat(harness.security.isActive(Bytes.of("alice"))).isEqualTo(model.enabled);
        assertThat(harness.security.hasPassword(Bytes.of("alice"))).isEqualTo(!model.anyPassword);
        Statistics.label("disabled, with the right password").collect(!model.enabled && model.passwords.contains("abc"))
                .coverage(seen -> seen.check(true).count(count -> count > 20));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 2000)
    @Law("SEC-7")
    void aNewOrResetClientIsTheDefaultUser(@ForAll("rules") List<String> rules) {
        Account model = configure("default", rules);
        Session reset = harness.connect();
        reset.grant(harness.alice(List.of("+@all")));
        reset.deauthenticate();
        harness.security.forget(reset);
        boolean isOpen = model.enabled && model.anyPassword;
        for (Session client : List.of(harness.connect(), reset)) {
            assertThat(client.isAuthenticated()).isEqualTo(isOpen);
            assertThat(harness.ask(client, "ACL WHOAMI")).isEqualTo(isOpen ? Reply.bulk("default") : Errors.NO_AUTH);
            assertThat(harness.ask(client, "AUTH abc").equals(Reply.OK))
                    .isEqualTo(!model.anyPassword && model.accepts("abc"));
        }
    }

    private Account configure(String user, List<String> rules) {
        harness.sessions.clear();
        harness.ask(admin, "ACL SETUSER " + user + " reset");
        rules.forEach(rule -> harness.ask(admin, "ACL SETUSER " + user + " " + rule));
        harness.ask(admin, "ACL SETUSER " + user + " +acl");
        return new Account(rules);
    }

    /// Each sequence begins with `on`, so that all three rules can be about passwords.
    @Provide
    static Arbitrary<List<String>> rules() {
        return Arbitraries.of("on", "off", "nopass", "resetpass", "reset", ">abc", ">xyz", "<abc", "#" + HASH_OF_ABC,
                "!" + HASH_OF_ABC).list().ofMaxSize(3).map(rules -> Stream.concat(Stream.of("on"), rules.stream()).toList());
    }
}
