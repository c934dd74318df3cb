package readis.storage.lists;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.storage.Rooms;

class SortStoreUnblockingTest {

    private final Crowd clients = new Crowd(Rooms.STORAGE);

    @Test
    void sortStoreServesABlockedClient() {
        clients.ask(1, "BLPOP b 0");
        clients.ask(2, "RPUSH a 2 1");
        clients.ask(2, "SORT a STORE b");
        assertThat(clients.heard()).contains(new Crowd.Heard(1, Reply.array(Reply.bulk("b"), Reply.bulk("1"))));
        assertThat(clients.place().heardReplay()).containsExactly("RPUSH a 2 1", "SORT a STORE b", "LPOP b");
    }
}
