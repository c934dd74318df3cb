package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// The sessions of scripts and replays, and the state that a [Session] keeps for other modules.
class SessionRolesTest {

    private static final Request ANY = Request.of("get");

    private final Session client = new Session(7, true);

    private static List<Boolean> scriptReplayMayBlock(Session session) {
        return List.of(session.isScript(), session.isReplay(), session.mayBlock());
    }

    @Test
    void onlyAClientMayBlock() {
        assertThat(scriptReplayMayBlock(client)).containsExactly(false, false, true);
        assertThat(scriptReplayMayBlock(client.forScript())).containsExactly(true, false, false);
        assertThat(scriptReplayMayBlock(Session.forReplay())).containsExactly(false, true, false);
        assertThat(Session.forReplay(3).id()).isEqualTo(3);
        assertThat(Session.forReplay().isAuthenticated()).isTrue();

        client.block();
        assertThat(client.isBlocked()).isTrue();
        client.unblock();
        client.allowBlocking(false);
        assertThat(client.isBlocked() || client.mayBlock()).isFalse();
    }

    @Test
    void aScriptHasTheLimitsAndTheStateOfItsClient() {
        Permissions none = new Permissions() {
            @Override
            public boolean mayRun(Command command, Request request) {
                return false;
            }

            @Override
            public boolean mayReadEveryKey(Request request) {
                return false;
            }
        };
        Session.Attachment<Object> attachment = new Session.Attachment<>(Object::new);
        assertThat(client.permissions().mayRun(Command.named("get").holds(), ANY)).isTrue();
        assertThat(client.permissions().writableKeys(ANY)).matches(keys -> keys.isEveryKey() && keys.contains(Bytes.EMPTY));
        client.grant(none);
        client.confineTo(5);

        Session script = client.forScript();

        assertThat(List.of(script.id(), script.database(), script.isConfined(), script.permissions()))
                .isEqualTo(List.of(7L, 5, true, none));
        assertThat(script.attached(attachment)).isSameAs(client.attached(attachment));
        assertThat(none.writableKeys(ANY)).matches(keys -> !keys.isEveryKey() && !keys.contains(Bytes.EMPTY));
    }

    @Test
    void detachingForgetsOnlyTheChosenState() {
        Session.Attachment<Object> gone = new Session.Attachment<>(Object::new);
        Session.Attachment<Object> kept = new Session.Attachment<>(() -> new ArrayList<>());
        Object goneState = client.attached(gone);
        Object keptState = client.attached(kept);

        client.detach(gone::equals);

        assertThat(client.attached(gone)).isNotSameAs(goneState);
        assertThat(client.attached(kept)).isSameAs(keptState);
    }

    @Test
    void resetEndsTheAuthentication() {
        client.deauthenticate();

        assertThat(client.isAuthenticated()).isFalse();
    }
}
