package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.RespVersion;

/// Ann (client 1) and Bob (client 2) follow a shop (client 3). First the shop publishes its news. Then the server itself
/// reports changes of the key `price`.
class PubSubExampleTest {

    private static final int ANN = 1;
    private static final int BOB = 2;
    private static final int SHOP = 3;

    private final Studio server = new KeyStudio();

    @Test
    void messagesReachTheCurrentSubscribers() {
        clientsSubscribe();
        aMessageFansOut();
        server.ask(BOB, "PUNSUBSCRIBE");
        aMessageIsLost();
        server.ask(SHOP, "SET price 3");
        server.messages().notifications().classes().set("$KE");
        server.ask(BOB, "SUBSCRIBE __keyspace@0__:price");
        server.ask(ANN, "SUBSCRIBE __keyevent@0__:set");
        aWriteBecomesAMessage();
        server.messages().notifications().classes().set("");
        server.speak(ANN, RespVersion.RESP3);
        server.ask(ANN, "CLIENT TRACKING ON");
        aCachedKeyIsInvalidated();
    }

    /// **Clients subscribe.** Ann subscribes to a channel, and Bob to three patterns. Channels and patterns are kept in
    /// separate maps.
    private void clientsSubscribe() {
        server.ask(ANN, "SUBSCRIBE news.tea");
        server.ask(BOB, "PSUBSCRIBE news.* jobs.* *.tea");
        assertThat(topics(Subject.CHANNEL)).containsExactly("news.tea");
        assertThat(topics(Subject.PATTERN)).containsExactly("news.*", "jobs.*", "*.tea");
    }

    /// **A message fans out.** One lookup finds Ann. Then every pattern is tested, and Bob gets a copy for each of the two
    /// that match. PUBLISH returns the number of copies.
    private void aMessageFansOut() {
        assertThat(server.ask(SHOP, "PUBLISH news.tea fresh")).isEqualTo(Reply.integer(3));
        assertThat(server.heard(ANN)).containsExactly(push("message", "news.tea", "fresh"));
        assertThat(server.heard(BOB)).containsExactly(
                push("pmessage", "news.*", "news.tea", "fresh"), push("pmessage", "*.tea", "news.tea", "fresh"));
    }

    /// **A message is lost.** Bob has dropped his patterns. Ann unsubscribes too, and the channel disappears. She returns
    /// after the next message, and never receives it.
    private void aMessageIsLost() {
        server.ask(ANN, "UNSUBSCRIBE news.tea");
        assertThat(topics(Subject.CHANNEL)).isEmpty();
        assertThat(server.ask(SHOP, "PUBLISH news.tea sale")).isEqualTo(Reply.integer(0));
        server.ask(ANN, "SUBSCRIBE news.tea");
        assertThat(server.heard(ANN)).isEmpty();
    }

    /// **A write becomes a message.** `notify-keyspace-events` is now `$KE`, so a SET is published on the key's channel and
    /// on the event's. Bob follows the first, and Ann the second. They learn what happened, but not the new value.
    private void aWriteBecomesAMessage() {
        server.ask(SHOP, "SET price 4");
        assertThat(server.heard(BOB)).containsExactly(push("message", "__keyspace@0__:price", "set"));
        assertThat(server.heard(ANN)).containsExactly(push("message", "__keyevent@0__:set", "price"));
    }

    /// **A cached key is invalidated.** Notifications are off again. Ann has switched to RESP3 and sent CLIENT TRACKING ON,
    /// so the server records her read. The first change sends her an invalidation and drops the record, so the second
    /// sends nothing: no listener needs its event, so none is raised.
    private void aCachedKeyIsInvalidated() {
        assertThat(server.ask(ANN, "GET price")).isEqualTo(Reply.bulk("4"));
        server.ask(SHOP, "SET price 5");
        assertThat(server.heard(ANN)).containsExactly(
                new Reply.Push(List.of(Reply.bulk("invalidate"), Reply.array(Reply.bulk("price")))));
        assertThat(server.messages().tracking().listens()).isFalse();
        server.ask(SHOP, "SET price 6");
        assertThat(server.heard(ANN)).isEmpty();
    }

    private List<String> topics(Subject subject) {
        return server.messages().to(subject).topics().stream().map(Object::toString).toList();
    }

    private static Reply push(String... words) {
        return new Reply.Push(Stream.of(words).<Reply>map(Reply::bulk).toList());
    }
}
