package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;
import readis.storage.Conversation;

/// A user's key rules also limit what other masters, replicas and the AOF do for its request.
class RestrictedUserTest {

    /// A user that may use the keys that match a regular expression.
    record User(Bytes name, String keys) implements Permissions {
        @Override
        public boolean mayRun(Command command, Request request) {
            return true;
        }

        @Override
        public boolean mayReadEveryKey(Request request) {
            return false;
        }

        @Override
        public AllowedKeys readableKeys(Request request) {
            return key -> key.toLatin1().matches(keys);
        }
    }

    private final List<Bytes> sent = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"INVALIDATE, UNLINK %s", "TAGDEL, UNTAG %s t"})
    void eachMasterAppliesItsOwnRulesForTheUser(String command, String effect) {
        User user = new User(Bytes.of("app"), "a");
        Conversation asked = node(new Tagging(), user);
        Session session = new Session(2, true);
        session.grant(user);
        new TaggingHarness(asked.keyspace(), asked.clock(), asked.table(), sent, List.of())
                .run(session, Request.of(command, "t"));
        assertThat(asked.heardReplay()).containsExactly(effect.formatted("a"));
        assertThat(effectsAtMasterWith(new User(Bytes.of("app"), "b"))).containsExactly(effect.formatted("b"));
        assertThat(effectsAtMasterWith(new User(Bytes.of("other"), "b"))).isEmpty();
    }

    private List<String> effectsAtMasterWith(User user) {
        Tagging module = new Tagging();
        Conversation master = node(module, user);
        sent.forEach(module::received);
        return master.heardReplay();
    }

    private Conversation node(Tagging module, User user) {
        Conversation node = new Conversation(TaggingHarness.rooms(() -> module, sent, user));
        node.ask("SETTAG a 1 t");
        node.ask("SETTAG b 1 t");
        node.heardEffects();
        return node;
    }
}
