package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.HandClock;
import readis.storage.HiddenExpiry;
import readis.storage.Keyspace;
import readis.storage.SipHash;

/// Tags follow their keys on a keyspace that has no other listener, and so creates events only if the module asks for them.
class TagUpkeepTest {

    private final HandClock clock = new HandClock();
    private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), deadline -> clock.millis() > deadline);
    private final CommandTable table = new CommandTable(TaggingHarness.rooms(Tagging::new).commands(keyspace, clock));
    private final TaggingHarness server = new TaggingHarness(keyspace, clock, table, new ArrayList<>(), List.of());
    private final Session client = new Session(2, true);

    @Test
    void deletingTheOnlyTaggedKeyRemovesItsTag() {
        ask("SETTAG a 1 t");

        ask("DEL a");

        assertThat(ask("TAGCOUNT t")).isEqualTo(Reply.integer(0));
    }

    @Test
    void aKeyThatInvalidateMayNotDeleteKeepsItsTags() {
        ask("SETTAG a 1 t u");
        ask("SETTAG b 1 t u");
        client.grant(new RestrictedUserTest.User(Bytes.of("app"), "a"));

        ask("INVALIDATE t");

        assertThat(ask("EXISTS a b")).isEqualTo(Reply.integer(1));
        assertThat(TaggedScenario.bulks(ask("TAGS b"))).containsExactly("t", "u");
    }

    @Test
    void anExpiredKeyThatInvalidateFindsLeavesTheIndex() {
        ask("SETTAG a 1 PX 5 t u");
        clock.advance(Duration.ofMillis(6));

        assertThat(ask("INVALIDATE t")).isEqualTo(Reply.integer(0));

        assertThat(ask("TAGCOUNT u")).isEqualTo(Reply.integer(0));
    }

    /// A replica keeps an expired key until its master deletes it, and the master may extend its TTL instead.
    @Test
    void anExpiredKeyThatMayNotBeDeletedKeepsItsTags() {
        Tagging module = new Tagging();
        Conversation replica = new Conversation(TaggingHarness.rooms(() -> module), HiddenExpiry::new);
        replica.ask("SETTAG a 1 PX 5 t");
        replica.pass(6);

        replica.ask("INVALIDATE t");

        assertThat(replica.keyspace().databases().getFirst().size()).isOne();
        assertThat(module.saved(replica.keyspace().databases().getFirst().contents(), Bytes.of("a"))).hasSize(1);
    }

    private Reply ask(String line) {
        return server.run(client, Request.of(line.split(" ", -1)));
    }
}
