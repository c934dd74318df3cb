package readis.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Session;

/// Laws SEC-2 and SEC-5: users survive a round trip through text, and a change applies entirely or not at all.
class UserTextProperties {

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
