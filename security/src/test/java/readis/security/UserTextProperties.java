package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Session;

/// Laws SEC-2 and SEC-5: users survive a round trip through text, and a change applies entirely or not at all.
/// [UserSetModel] predicts that text.
@StatisticsReport(onFailureOnly = true)
class UserTextProperties {

    private static final List<String> NAMES = List.of("alice", "Alice", "bob", "default");

    @Property(tries = 200)
    void theUsersAreThoseOfTheModel(@ForAll("commands") List<String> commands) {
        SecurityHarness harness = new SecurityHarness();
        Session admin = harness.connect();
        UserSetModel model = new UserSetModel();
        for (String command : commands) {
            List<String> words = List.of(command.split(" "));
            String reply = words.get(1).equalsIgnoreCase("deluser") ? model.deleteUsers(words.subList(2, words.size()))
                    : model.setUser(words.get(2), words.subList(3, words.size()));
            Map<String, String> replies = new LinkedHashMap<>(Map.of(command, reply));
            replies.put("ACL USERS", "[" + String.join(" ", model.users.keySet()) + "]");
            replies.put("ACL LIST", model.list());
            NAMES.forEach(name -> replies.put("ACL GETUSER " + name, model.getUser(name)));
            replies.forEach((line, expected) ->
                    assertThat(ReplyText.of(harness.ask(admin, line))).as("%s, at %s", line, command).isEqualTo(expected));
            Statistics.collect(reply.replaceAll("ERR (The|Error).*", "$1"));
        }
        Statistics.coverage(coverage -> List.of("OK", "0", "2", "The", "Error")
                .forEach(reply -> coverage.check(reply).count(count -> count > 2)));
    }

    /// The administrator is the default user, whose rules therefore stay as they are.
    @Provide
    static Arbitrary<List<String>> commands() {
        Arbitrary<String> rules = Arbitraries.of("on", "ON", "OFF", "nopass", "NOPASS", "RESETPASS", ">p", ">q", "<p",
                "RESET", "~a", "~b", "RESETKEYS", "&n", "resetchannels", "+@ALL", "-@all", "+GET", "-get", "(~b)",
                "CLEARSELECTORS");
        Arbitrary<String> setUser = Combinators.combine(Arbitraries.of("ACL SETUSER ", "acl setuser "),
                Arbitraries.of(NAMES.subList(0, 3)), rules.list().ofMaxSize(6))
                .as((command, name, words) -> command + name + " " + String.join(" ", words));
        Arbitrary<String> deleteUsers = Combinators.combine(Arbitraries.of("ACL DELUSER ", "acl deluser "),
                Arbitraries.of(NAMES).list().ofMinSize(1).ofMaxSize(3))
                .as((command, names) -> command + String.join(" ", names));
        return Arbitraries.frequencyOf(Tuple.of(3, setUser), Tuple.of(1, deleteUsers)).list().ofMaxSize(20);
    }

    /// The `user` line is either the rules as they were given, or what ACL LIST shows.
    @Property(tries = 200)
    @Law("SEC-2")
    void aUserLineRecreatesTheUser(@ForAll("rules") List<String> rules, @ForAll boolean isListed) {
        User before = new SecurityHarness().alice(rules);
        SecurityHarness restarted = new SecurityHarness();
        String line = isListed ? before.toString().substring("user ".length()) : "alice " + String.join(" ", rules);
        restarted.set("user", SurrogateEscape.decode(Bytes.ofLatin1(line)));
        restarted.security.start();
        assertThat(restarted.security.user(Bytes.of("alice")).map(User::rules)).contains(before.rules());
    }

    @Property(tries = 300)
    @Law("SEC-2")
    void aRestartKeepsTheRules(@ForAll("rules") List<String> rules) {
        SecurityHarness running = new SecurityHarness();
        UserRules before = running.alice(rules).rules();
        running.set("aclfile", "users.acl");
        assertThat(running.ask(running.connect(), "ACL SAVE")).isEqualTo(Reply.OK);

        SecurityHarness restarted = new SecurityHarness();
        restarted.files.putAll(running.files);
        restarted.set("aclfile", "users.acl");
        restarted.set("acl-pubsub-default", "allchannels");
        restarted.security.start();
        User after = restarted.security.user(Bytes.of("alice")).orElseThrow();
        assertThat(after.rules()).as("read from %s", running.files).isEqualTo(before);
    }

    @Property(tries = 300)
    @Law("SEC-5")
    void anInvalidRuleChangesNothing(@ForAll("rules") List<String> rules, @ForAll("rules") List<String> more,
            @ForAll("invalid") String invalid) {
        SecurityHarness harness = new SecurityHarness();
        Session admin = harness.connect();
        harness.alice(rules);
        Reply before = harness.ask(admin, "ACL LIST");
        String change = String.join(" ", more) + " " + invalid;
        harness.set("aclfile", "users.acl");
        harness.files.put("users.acl", Bytes.of("user carol on\nuser alice " + change));
        for (String line : List.of("ACL SETUSER alice " + change, "ACL SETUSER bob " + change, "ACL LOAD")) {
            assertThat(harness.ask(admin, line)).as(line).isInstanceOf(Reply.Error.class);
            assertThat(harness.ask(admin, "ACL LIST")).as("after %s", line).isEqualTo(before);
        }
    }

    @Provide
    static Arbitrary<List<String>> rules() {
        return Arbitraries.of(Stream.concat(PermissionModel.RULES.stream(), Stream.of("on", "off", "nopass", "resetpass",
                ">secret", ">other", "skip-sanitize-payload", "sanitize-payload", "reset", "~äÿ*")).toList())
                .list().ofMinSize(1).ofMaxSize(9);
    }

    @Provide
    static Arbitrary<String> invalid() {
        return Arbitraries.of("+nothing", "+@nothing", "nothing", "%~a", "%X~a", "~a\tb", "&a\rb", "~a\0", "#abc",
                "<unknown", "(+get", "(+nothing)", "(on)", "('')", "+config|get|x", "+config|nothing", "+select|",
                "-select|0", "allkeys ~a", "allchannels &n", "color=red");
    }
}
