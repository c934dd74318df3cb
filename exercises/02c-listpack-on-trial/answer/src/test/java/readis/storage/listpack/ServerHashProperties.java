package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// The whole server, with a real socket. It keeps a small hash in one listpack: name, value, name, value.
class ServerHashProperties {

    private static TestServer server;
    private static WireClient client;

    /// The arguments of one HSET.
    record Field(String name, String value) {
    }

    @BeforeContainer
    static void start() {
        server = TestServer.start();
        client = server.connect();
    }

    @AfterContainer
    static void stop() {
        client.close();
        server.close();
    }

    /// After the same writes, a hash and a `java.util.Map` return the same value for every field name.
    @Property(tries = 100)
    void aHashIsAMap(@ForAll("fields") List<Field> fields) {
        client.call("DEL h");
        Map<String, String> model = new HashMap<>();
        for (Field field : fields) {
            client.call("HSET h " + field.name() + " " + field.value());
            model.put(field.name(), field.value());
        }
        assertThat(client.call("HLEN h")).isEqualTo(Reply.integer(model.size()));
        for (String name : List.of("a", "b", "1", "-1")) {
            Reply expected = model.containsKey(name) ? Reply.bulk(model.get(name)) : Reply.NULL;
            assertThat(client.call("HGET h " + name)).as("HGET h %s", name).isEqualTo(expected);
        }
    }

    /// The fields to put. Which names, and which values?
    @Provide
    Arbitrary<List<Field>> fields() {
        Arbitrary<String> words = Arbitraries.of("a", "b", "1", "-1");
        return Combinators.combine(words, words).as(Field::new).list().ofMaxSize(6);
    }
}
