package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Outcome;
import readis.storage.TestDatabase;

/// A blocked client is served as if it had just asked. The model is a second database on which no client may block: there
/// the clients that got nothing ask again after every command, in the order in which they came.
class BlockingPopProperties {

    @Property(tries = 200)
    @Law("STO-45")
    void blockedClientsAreServedInOrder(@ForAll("commands") List<String> commands) {
        TestDatabase blocking = new TestDatabase();
        TestDatabase polling = new TestDatabase();
        polling.session().allowBlocking(false);
        Map<Long, Outcome> served = new TreeMap<>();
        Map<Long, Outcome> expected = new TreeMap<>();
        List<Integer> unserved = new ArrayList<>();
        for (int client = 0; client < commands.size(); client++) {
            run(blocking, new Session(client, true), Request.of(commands.get(client).split(" ")), served);
            blocking.keyspace().blockedClients().serve((session, request) -> run(blocking, session, request, served));

            if (!poll(polling, client, commands.get(client), expected)) {
                unserved.add(client);
            }
            for (Integer waiting : List.copyOf(unserved)) {
                if (poll(polling, waiting, commands.get(waiting), expected)) {
                    unserved.remove(waiting);
                }
            }
            assertThat(served).as("after %s", commands.subList(0, client + 1)).isEqualTo(expected);
        }
        assertThat(served.values()).flatMap(Outcome::effects).noneMatch(effect -> effect.toString().startsWith("B"));
    }

    @Example
    void aClientTimesOutAfterItsSeconds() {
        for (String command : List.of("BZPOPMIN a 1.5", "BZMPOP 1.5 1 a MIN")) {
            TestDatabase database = new TestDatabase();
            assertThat(database.run(command)).isEqualTo(Reply.NONE);
            assertThat(database.keyspace().blockedClients().waiting().get(database.session()).deadline())
                    .isEqualTo(database.now() + 1500);
        }
    }

    private static void run(TestDatabase database, Session client, Request request, Map<Long, Outcome> outcomes) {
        Outcome outcome = database.execute(client, request);
        if (!client.isBlocked()) {
            outcomes.put(client.id(), outcome);
        }
    }

    private static boolean poll(TestDatabase database, long client, String command, Map<Long, Outcome> outcomes) {
        Outcome outcome = database.execute(command);
        boolean isServed = !outcome.reply().equals(Reply.NULL_ARRAY);
        if (isServed) {
            outcomes.put(client, outcome);
        }
        return isServed;
    }

    @Provide
    Arbitrary<List<String>> commands() {
        return Arbitraries.of("ZADD a 1 x", "ZADD a 1 x 2 y 3 z", "ZADD b 5 x 4 y", "BZPOPMIN a 0", "BZPOPMAX a b 0",
                "BZPOPMIN b a 0", "BZMPOP 0 1 b MAX", "BZMPOP 0 2 a b MIN COUNT 2").list().ofMaxSize(15);
    }
}
