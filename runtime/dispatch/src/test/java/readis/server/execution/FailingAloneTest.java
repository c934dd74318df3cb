package readis.server.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Effects;

/// When a command that runs out of heap gets an error, and when it ends the server.
class FailingAloneTest {

    private static final Bytes KEY = Bytes.of("k");
    private static final Request LARGE = Request.of("LARGE");

    private final Dispatcher dispatcher = new Dispatcher();
    private final Database database = dispatcher.keyspace.databases().getFirst();
    private final Effects effects = dispatcher.keyspace.effects();

    @Test
    void aReadGetsAnError() {
        runOutOfHeapAfter(() -> database.read(KEY));
        assertFailsAlone();
    }

    @Test
    void aReadThatHasDeletedAnExpiredKeyGetsAnError() {
        runOutOfHeapAfter(() -> database.expire(KEY));
        assertFailsAlone();
    }

    @Test
    void aWriteThatMayHaveBegunEndsTheServerWithoutASave() {
        runOutOfHeapAfter(() -> database.find(KEY));
        assertEndsTheServer(CommandOrigin.CLIENT, dispatcher.session);
    }

    @Test
    void aReplayedCommandIsNeverSkipped() {
        runOutOfHeapAfter(() -> { });
        assertEndsTheServer(CommandOrigin.MASTER, Session.forReplay());
    }

    @Test
    void aModuleMayHaveChangedDataOfItsOwn() {
        runOutOfHeapAfter(() -> { }, CommandFlag.MODULE);
        assertEndsTheServer(CommandOrigin.CLIENT, dispatcher.session);
    }

    @Test
    void aChangeOutsideACommandIsCompleteOnlyOnceItIsHandedOut() {
        database.erase(KEY);
        assertThat(effects.areComplete()).isFalse();
        effects.handOut();
        assertThat(effects.areComplete()).isTrue();
    }

    @Test
    void soMayACommandThatChangesMetadata() {
        runOutOfHeapAfter(() -> { }, CommandFlag.METADATA);

        assertEndsTheServer(CommandOrigin.CLIENT, dispatcher.session);
    }

    @Test
    void theRestOfATransactionDoesNotRunAfterAHalfDoneChange() {
        runOutOfHeapAfter(() -> database.find(KEY));
        assertEndsTheServer(CommandOrigin.CLIENT, dispatcher.session);

        assertThat(dispatcher.run(CommandOrigin.TRANSACTION, dispatcher.session, Request.of("GET", "k")))
                .isEqualTo(Reply.error("ERR The server is exiting"));
    }

    private void runOutOfHeapAfter(Runnable work, CommandFlag... flags) {
        dispatcher.commands.add(Command.named("large").flags(flags).runs((_, _) -> {
            work.run();
            throw new OutOfMemoryError("simulated");
        }));
    }

    private void assertFailsAlone() {
        Reply reply = dispatcher.send("LARGE");
        assertThat(ReplyText.of(reply)).contains("OOM", "Java heap");
        assertThat(dispatcher.statistics.commandsProcessed).as("the commands that were counted").isOne();
        assertThat(effects.areComplete()).isTrue();
    }

    private void assertEndsTheServer(CommandOrigin origin, Session session) {
        assertThatThrownBy(() -> dispatcher.run(origin, session, LARGE)).isInstanceOf(OutOfMemoryError.class);
        assertThat(effects.areComplete()).isFalse();
    }
}
