package readis.server.debug;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.storage.Conversation;
import readis.storage.Rooms;

class DebugDigestProperties {

    @Property(tries = 300)
    void digestsAreEqualExactlyWhenTheDataIs(@ForAll("commands") List<String> one, @ForAll("commands") List<String> more) {
        Conversation first = after(one);
        Conversation second = after(one);
        more.forEach(second::ask);
        boolean sameData = first.contents().equals(second.contents());
        assertThat(digest(first).equals(digest(second))).isEqualTo(sameData);
        Statistics.label("same data by different commands").collect(sameData && !more.isEmpty())
                .coverage(coverage -> coverage.check(true).count(count -> count > 0));
    }

    @Provide
    Arbitrary<List<String>> commands() {
        return Arbitraries.of("SET a 1", "SET a 2", "SET b 1", "INCR a", "RPUSH a 1", "DEL a", "SET a 1 EX 9", "SELECT 1")
                .list().ofMaxSize(3);
    }

    private static Conversation after(List<String> commands) {
        Conversation client = new Conversation(Rooms.STORAGE);
        commands.forEach(client::ask);
        return client;
    }

    private static String digest(Conversation client) {
        return DebugDigest.of(client.keyspace()).toString();
    }
}
