package readis.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;

class SecurityTest {

    private final SecurityHarness harness = new SecurityHarness();
    private final Session admin = harness.connect();

    @Test
    void usage() {
        assertThat(harness.ask(admin, "ACL SETUSER alice on >secret +get ~news:*")).isEqualTo(Reply.OK);
        Session client = harness.connect();
        assertThat(harness.ask(client, "AUTH alice secret")).isEqualTo(Reply.OK);
        assertThat(harness.ask(client, "ACL WHOAMI")).isEqualTo(
                Reply.error("NOPERM User alice has no permissions to run the 'acl|whoami' command"));
        assertThat(harness.ask(client, "GET news:1")).isEqualTo(Reply.OK);
        assertThat(harness.ask(client, "GET other")).isEqualTo(Reply.error("NOPERM No permissions to access a key"));
    }

    @Test
    void theFirstRuleMayOpenASelector() {
        assertThat(harness.ask(admin, "ACL SETUSER alice (+get ~a)")).isEqualTo(Reply.OK);
        assertThat(harness.ask(admin, "ACL DRYRUN alice GET a")).isEqualTo(Reply.OK);
        assertThat(harness.ask(admin, "ACL SETUSER alice (+get ~b").toString()).contains("Unmatched parenthesis");
        assertThat(harness.ask(admin, "ACL SETUSER alice (+set (+get ~b)")).isInstanceOf(Reply.Error.class);
        assertThat(harness.ask(admin, "ACL DRYRUN alice GET b")).isNotEqualTo(Reply.OK);
    }

    @ParameterizedTest
    @CsvSource({"%R~*, true, false", "%W~*, false, true", "%RW~*, true, true", "~*, true, true", "~a*, false, false"})
    void aWildcardGrantsOnlyItsOwnAccessToUnnamedKeys(String rule, boolean reads, boolean writes) {
        User alice = harness.alice(List.of("+select", rule));
        Request request = Request.of("select", "0");
        assertThat(alice.readableKeys(request).isEveryKey()).isEqualTo(reads);
        assertThat(alice.writableKeys(request).contains(Bytes.of("k"))).isEqualTo(writes);
    }

    @Test
    void aPasswordOfTheDefaultUserIsAskedOfEveryone() {
        harness.set("requirepass", "secret");
        Session client = harness.connect();
        assertThat(harness.ask(client, "GET a")).isEqualTo(Reply.error("NOAUTH Authentication required."));
        assertThat(harness.ask(client, "AUTH wrong")).isEqualTo(
                Reply.error("WRONGPASS invalid username-password pair or user is disabled."));
        assertThat(harness.ask(client, "AUTH secret")).isEqualTo(Reply.OK);
        assertThat(harness.ask(client, "GET a")).isEqualTo(Reply.OK);
    }

    @Test
    void aNewRequirepassReplacesTheOldOne() {
        harness.set("requirepass", "old");
        harness.set("requirepass", "new");
        Session client = harness.connect();
        assertThat(ReplyText.of(harness.ask(client, "AUTH old"))).startsWith("WRONGPASS");
        assertThat(harness.ask(client, "AUTH new")).isEqualTo(Reply.OK);
    }

    @Test
    void aFileIsLoadedAsAWholeOrNotAtAll() {
        harness.set("aclfile", "users.acl");
        harness.ask(admin, "ACL SETUSER alice on nopass ~a");
        assertThat(harness.ask(admin, "ACL SAVE")).isEqualTo(Reply.OK);
        Bytes good = harness.files.get("users.acl");
        harness.files.put("users.acl", Bytes.of("user bob on\n\nuser bob on\nuser carl +nothing >x y\nuser\n"));
        assertThat(harness.ask(admin, "ACL LOAD")).isEqualTo(Reply.error("ERR WARNING: Duplicate user 'bob' found on line 3"
                + ". users.acl:4: Error in applying operation '+nothing': Unknown command or category name in ACL. "
                + "users.acl:4: Syntax error. users.acl:5 should start with user keyword followed by the username. "
                + "WARNING: ACL errors detected, no change to the previously active ACL rules was performed"));
        assertThat(AclFileText.of(harness.security.users())).isEqualTo(good);
        harness.files.put("users.acl", good);
        assertThat(harness.ask(admin, "ACL LOAD")).isEqualTo(Reply.OK);
        assertThat(AclFileText.of(harness.security.users())).isEqualTo(good);
    }

    @Test
    void aFileMayStartWithAByteOrderMark() {
        harness.set("aclfile", "users.acl");
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            harness.files.put("users.acl", Bytes.owning("\uFEFFuser bob on >p\u00e4ss\r\n".getBytes(charset)));
            assertThat(harness.ask(admin, "ACL LOAD")).isEqualTo(Reply.OK);
            assertThat(AclFileText.of(harness.security.users()).toString()).contains(Passwords.hash(Bytes.of("p\u00e4ss")));
        }
    }

    /// In quadratic time, this would block the server for minutes.
    @Test
    void manyTabsInsideARuleAreRefusedQuickly() {
        harness.set("aclfile", "users.acl");
        harness.files.put("users.acl", Bytes.of("user bob on" + "\t".repeat(300_000) + "x"));
        assertThat(assertTimeout(Duration.ofSeconds(30), () -> harness.ask(admin, "ACL LOAD")))
                .isInstanceOf(Reply.Error.class);
    }

    @Test
    void linesOfTheConfigurationMakeUsersAtTheStart() {
        harness.set("user", "alice on \">two words\" (~a +get) +set");
        harness.set("user", "default off");
        harness.set("requirepass", "later");
        assertThatThrownBy(() -> harness.set("user", "alice on")).hasMessageContaining("Duplicate user found");
        harness.security.start();
        assertThat(harness.security.user(Bytes.of("default")).orElseThrow().rules().enabled()).isFalse();
        assertThat(harness.security.user(Bytes.of("alice")).orElseThrow().rules().passwords()
                .accept(Bytes.of("two words"))).isTrue();
    }

    /// A later line could load the module that knows it.
    @Test
    void anUnknownCommandStopsTheStart() {
        harness.set("user", "bob +nothing");
        assertThatThrownBy(harness.security::start).hasMessageContaining("declaration 'bob': Unknown command");
    }

    @Test
    void anUnknownRuleStopsTheStart() {
        harness.set("user", "bob color=red");
        assertThatThrownBy(harness.security::start).hasMessageContaining("declaration 'bob': Syntax error. If a module");
    }

    @Test
    void usersComeFromOneSourceOnly() {
        harness.set("user", "alice on");
        harness.set("aclfile", "users.acl");
        assertThatThrownBy(harness.security::start).hasMessageContaining("either an ACL file or");
    }

    @ParameterizedTest
    @CsvSource({"user, '', wrong number of arguments", "user, \"a b\", Spaces not allowed", "user, bob x, Syntax error",
        "rename-command, get, wrong number of arguments"})
    void anInvalidLineIsRejectedAtOnce(String directive, String line, String error) {
        assertThatThrownBy(() -> harness.set(directive, line)).hasMessageContaining(error);
    }

    @Test
    void anUnusableFileStopsTheStartAndShowsNoPassword() {
        harness.set("aclfile", "users.acl");
        assertThatThrownBy(harness.security::start).hasMessageContaining("'users.acl': No such file or directory");
        harness.files.put("users.acl", Bytes.of("user a\tb\r\nuser bob secret secret +nothing\r\nusr carol\r\n"));
        assertThatThrownBy(harness.security::start).hasMessageNotContaining("secret").hasMessageContaining(
                "invalid characters. users.acl:2: Syntax error. users.acl:2: Error in applying operation '+nothing'")
                .hasMessageContaining("users.acl:3 should start with user");
    }

    @Test
    void aFileWithoutTheDefaultUserResetsIt() {
        harness.set("requirepass", "secret");
        harness.set("aclfile", "users.acl");
        harness.files.put("users.acl", Bytes.EMPTY);
        harness.ask(admin, "ACL LOAD");
        assertThat(harness.security.isOpen()).isTrue();
    }

    @Test
    void newSelectorsFollowThePubSubDefault() {
        harness.set("acl-pubsub-default", "allchannels");
        harness.ask(admin, "ACL SETUSER alice (+publish)");
        assertThat(harness.ask(admin, "ACL DRYRUN alice PUBLISH n x")).isEqualTo(Reply.OK);
    }

    @Test
    void aRuleNamesARenamedCommandByItsOriginalName() {
        harness.set("rename-command", "get fetch");
        harness.ask(admin, "ACL SETUSER default -get");
        assertThat(ReplyText.of(harness.ask(admin, "FETCH a"))).startsWith("NOPERM");
    }

    @Test
    void aReplayNeverGetsTheDefaultUsersLimits() {
        harness.ask(admin, "ACL SETUSER default -@all");
        Session master = Session.forReplay();
        harness.security.forget(master);
        assertThat(harness.ask(master, "SET a 1")).isEqualTo(Reply.OK);
    }

    @Test
    void configRewriteWritesUsersUnlessTheyHaveAFile() {
        harness.set("rename-command", "get fetch");
        harness.set("rename-command", "set store");
        harness.ask(admin, "ACL SETUSER default -get");
        assertThat(harness.setting("rename-command").lines()).map(Directive.Line::text)
                .containsExactly("rename-command get fetch", "rename-command set store");
        assertThat(harness.setting("user").lines()).map(Directive.Line::text)
                .containsExactly("user default on nopass sanitize-payload ~* &* +@all -get");
        harness.set("aclfile", "users.acl");
        assertThat(harness.setting("user").lines()).isEmpty();
    }

    @Test
    void removingThePasswordAdmitsAClientThatIsAlreadyConnected() {
        harness.set("requirepass", "secret");
        Session client = harness.connect();
        harness.set("requirepass", "");
        assertThat(harness.ask(client, "GET a")).isEqualTo(Reply.OK);
    }

    @Test
    void omittingOptionalKeysDoesNotHideTheOthers() {
        Command merge = Command.named("pfmerge").syntax("destkey:key [sourcekey:key]...")
                .keys(KeySpec.at(1, "RW access insert"), KeySpec.range(2, -1, 1, "RO access")).runs((_, _) -> Reply.OK);
        User alice = harness.alice(List.of("+@all", "~a"));
        assertThat(alice.mayRun(merge, Request.of("PFMERGE", "a"))).isTrue();
        assertThat(alice.mayRun(merge, Request.of("PFMERGE", "b"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"STORE a ASC, true", "STORE store ASC, true", "STOREDIST storedist ASC, true", "STORE a store a, true",
        "STORE store STORE a, true", "STORE a STORE b STORE a, true", "STORE b, false", "STORE a store b, false",
        "STORE b STORE a, false", "STOREDIST a STOREDIST b, false", "STORE store STORE b, false",
        "STORE a STOREDIST a STORE b ASC, false"})
    void theDestinationThatGeoradiusWritesIsChecked(String options, boolean isAllowed) {
        User alice = harness.alice(List.of("+@all", "~geo", "~a", "~store", "~storedist"));
        for (String search : List.of("georadius geo 1 1 5 km", "georadiusbymember geo store 5 km")) {
            String[] words = search.split(" ", -1);
            Command command = Command.named(words[0]).syntax("key [word]...")
                    .keys(KeySpec.at(1, "RO access"), keyAfter("STORE", words.length), keyAfter("STOREDIST", words.length))
                    .runs((_, _) -> Reply.OK);
            assertThat(alice.mayRun(command, Request.of((search + " " + options).split(" ", -1)))).isEqualTo(isAllowed);
        }
    }

    private static KeySpec keyAfter(String keyword, int from) {
        return new KeySpec(new KeySpec.Begin.Keyword(keyword, from), new KeySpec.Find.Range(0, 1, 0),
                List.of("OW", "update"));
    }

    @Test
    void aRequestWithoutItsKeyIsLeftForTheCommandToReject() {
        Request request = Request.of("GET");
        assertThat(harness.alice(List.of("+get")).mayRun(harness.command(request), request)).isTrue();
    }
}
