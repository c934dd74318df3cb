package readis.storage.lists;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.storage.Rooms;

class SortStoreUnblockingTest {

    private final Crowd crowd = new Crowd(Rooms.STORAGE);

    @Test
    void sortStoreServesABlockedClient() {
        crowd.ask(1, "BLPOP b 0");
        crowd.ask(2, "RPUSH a 2 1");
        crowd.ask(2, "SORT a STORE b");
        assertThat(crowd.heard()).contains(new Crowd.Heard(1, Reply.array(Reply.bulk("b"), Reply.bulk("1"))));
        assertThat(crowd.place().heardReplay()).containsExactly("RPUSH a 2 1", "SORT a STORE b", "LPOP b");
    }
}
