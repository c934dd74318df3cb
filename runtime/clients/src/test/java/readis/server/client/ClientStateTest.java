package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Request;
import readis.protocol.command.Session;

class ClientStateTest {

    private final ClientState state = ClientState.of(new Session(1, true));

    @Test
    void waitRefersToTheOffsetAfterTheLastWrite() {
        state.ranBetween(10, 20);
        state.beginsAt(30);
        state.ranBetween(30, 30);

        assertThat(state.streamOffset()).isEqualTo(20);
    }

    @Test
    void aModulesWriteCountsWhenTheNextRequestBegins() {
        state.assumeWrite();
        state.beginsAt(30);
        state.beginsAt(40);

        assertThat(state.streamOffset()).isEqualTo(30);
    }

    @Test
    void theSocketIsSuspendedUntilThePostponedRequestIsTaken() {
        state.postpone(Request.of("PING"));
        state.suspendSocket();
        assertThat(state.isSocketSuspended()).isTrue();

        assertThat(state.takePostponed()).contains(Request.of("PING"));
        assertThat(state.isSocketSuspended()).isFalse();
        assertThat(state.isPostponed()).isFalse();
    }
}
