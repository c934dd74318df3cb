package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.strings.StringValue;

/// The cost of blocked clients, measured in key reads.
class BlockedClientsTest {

    private static final int MANY = 1000;

    private final List<Long> served = new ArrayList<>();
    private long lookups;

    /// Keys that count how often one of them is read.
    private static final class CountingKeys extends AbstractList<Bytes> {
        private int reads;

        @Override
        public Bytes get(int index) {
            reads++;
            return Bytes.of("key" + index);
        }

        @Override
        public int size() {
            return MANY;
        }
    }

    @Test
    void aClientMayWaitForManyKeysAtTheCostOfEach() {
        BlockedClients blocked = new Keyspace(new SipHash(1, 2), _ -> false).blockedClients();
        CountingKeys keys = new CountingKeys();
        block(blocked, 1, keys);
        assertThat(blocked.overdue(Wait.FOREVER)).hasSize(1);
        assertThat(keys.reads).isLessThan(10 * MANY);
    }

    @Test
    void aChangeLooksAtNoMoreClientsThanItServes() {
        Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> {
            lookups++;
            return false;
        });
        Database database = keyspace.databases().getFirst();
        keyspace.effects().begin();
        database.update(Bytes.of("with a deadline"), StringValue.of(Bytes.of("x")));
        database.setDeadline(Bytes.of("with a deadline"), 1);
        BlockedClients blocked = keyspace.blockedClients();
        IntStream.rangeClosed(1, MANY).forEach(id -> block(blocked, id, List.of(Bytes.of("a"))));
        lookups = 0;
        for (int round = 0; round < 2; round++) {
            database.update(Bytes.of("a"), StringValue.of(Bytes.of("x")));
            blocked.serve((session, request) -> {
                served.add(session.id());
                database.remove(request.word(1));
            });
        }
        assertThat(served).containsExactly(1L, 2L);
        assertThat(lookups).isLessThan(10);
    }

    /// Another client finds the key expired, which deletes it.
    @Test
    void aDeadKeyServesNobodyAndStays() {
        Keyspace keyspace = new Keyspace(new SipHash(1, 2), _ -> true);
        Database database = keyspace.databases().getFirst();
        block(keyspace.blockedClients(), 1, List.of(Bytes.of("a")));
        database.setMortal(Bytes.of("a"), StringValue.of(Bytes.of("x")), 1);
        keyspace.blockedClients().serve((session, _) -> served.add(session.id()));
        assertThat(served).isEmpty();
        assertThat(database.isDead(Bytes.of("a"))).isTrue();
    }

    private static void block(BlockedClients blocked, long id, List<Bytes> keys) {
        blocked.park(new Session(id, true), Request.of("GET", "a"),
                new Wait(0, keys, StringValue.class, Wait.FOREVER), Reply.NULL);
    }
}
