package readis.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.AclCategory;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.protocol.command.UserRule;

/// How loading and unloading a module affects users.
class ModuleRulesTest {

    /// `only=get` forbids every other command. It is saved as `only=get!`.
    private record Only(String name) implements UserRule {
        @Override
        public boolean allows(String value, Command command, Request request) {
            return command.name().equals(value);
        }

        @Override
        public Optional<String> parse(String text) {
            return text.matches("[a-z]+!?") ? Optional.of(text.replace("!", "")) : Optional.empty();
        }

        @Override
        public String saved(String value) {
            return value + "!";
        }
    }

    private final SecurityHarness harness = new SecurityHarness();
    private final Session admin = harness.connect();
    private final List<UserRule> only = List.of(new Only("only"));

    @Test
    void aModuleRuleOnlyRestricts() {
        harness.security.add(only);
        User alice = harness.alice(List.of("+@all", "~a", "ONLY=get"));
        Session client = harness.connectAs("alice");
        assertThat(harness.ask(client, "GET a")).isEqualTo(Reply.OK);
        assertThat(harness.ask(client, "GET b")).isInstanceOf(Reply.Error.class);
        assertThat(ReplyText.of(harness.ask(client, "SET a 1"))).endsWith("'set' command: its rule 'only=get' forbids that");
        assertThat(alice.readableKeys(Request.of("SET", "a", "1")).contains(Bytes.of("a"))).isFalse();
        assertThat(harness.security.allUsers()).flatMap(user -> user.rule("only").stream().toList()).containsExactly("get");
        assertThat(ReplyText.of(harness.ask(admin, "ACL GETUSER alice"))).endsWith("only=get}");
    }

    @Test
    void theModuleParsesItsRuleAndChoosesTheSavedForm() {
        harness.security.add(only);
        User alice = harness.alice(List.of("+@all", "~a", "only=get!"));
        assertThat(ReplyText.of(harness.ask(admin, "ACL SETUSER alice only=7"))).endsWith("Syntax error");
        assertThat(alice.rule("only")).contains("get");
        assertThat(alice.saved()).contains("only=get!");
    }

    @Test
    void changingAModuleRuleDisconnectsTheUsersClients() {
        harness.security.add(only);
        harness.alice(List.of("+@all", "~a", "only=get"));
        for (String rule : List.of("only=publish", "only=")) {
            harness.connectAs("alice");
            harness.ask(admin, "ACL SETUSER alice " + rule);
            assertThat(harness.sessions).as(rule).containsExactly(admin);
        }
        assertThat(harness.ask(admin, "ACL DRYRUN alice SET a 1")).isEqualTo(Reply.OK);
    }

    @Test
    void aRuleBelongsToOneModuleWhileThatIsLoaded() {
        harness.security.add(only);
        assertThatThrownBy(() -> harness.security.add(only)).hasMessageContaining("already exists");
        assertThat(harness.ask(admin, "ACL SETUSER alice only=a\tb")).isInstanceOf(Reply.Error.class);
        harness.security.remove(only);
        assertThat(harness.ask(admin, "ACL SETUSER alice only=get")).isInstanceOf(Reply.Error.class);
    }

    @ParameterizedTest
    @CsvSource({"+@all, true", "+@all -extra, false", "+extra, true", "+get, false", "(+extra), true", "+@string, true",
        "+@all -@string, false"})
    void rulesApplyToAReloadedCommand(String rules, boolean allowed) {
        List<Command> rows = load();
        harness.ask(admin, "ACL SETUSER alice " + rules);
        harness.table().remove(rows);
        harness.security.commandsChanged();
        load();
        assertThat(harness.ask(admin, "ACL DRYRUN alice extra").equals(Reply.OK)).isEqualTo(allowed);
    }

    @ParameterizedTest
    @CsvSource({"+@all, true", "+get, false", "+@string, true", "+@all -@string, false"})
    void categoriesApplyToACommandThatIsLoadedLater(String rules, boolean allowed) {
        harness.ask(admin, "ACL SETUSER alice " + rules);
        load();
        assertThat(harness.ask(admin, "ACL DRYRUN alice extra").equals(Reply.OK)).isEqualTo(allowed);
    }

    private List<Command> load() {
        List<Command> rows = List.of(Command.named("extra").categories(AclCategory.STRING).runs((_, _) -> Reply.OK));
        harness.table().add("module", rows, handler -> handler);
        harness.security.commandsChanged();
        return rows;
    }
}
