package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// The whole server, with a real socket, ranks a thousand players in your skip list.
@Task(7)
class LeaderboardTest {

    private static final int PLAYERS = 1000;
    private static final int SCORES = 300;

    private final Map<String, Integer> scores = new HashMap<>();
    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @BeforeEach
    void begin() {
        for (int i = 0; i < PLAYERS; i++) {
            scores.put(String.format(Locale.ROOT, "p%03d", i), i * 7919 % SCORES);
        }
        String pairs = scores.entrySet().stream().map(player -> player.getValue() + " " + player.getKey())
                .collect(Collectors.joining(" "));
        assertThat(client.call("ZADD board " + pairs)).isEqualTo(Reply.integer(PLAYERS));
        assertThat(client.call("OBJECT ENCODING board")).isEqualTo(Reply.bulk("skiplist"));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void everybodyKnowsTheirPlace() {
        List<String> order = order();
        for (int rank = 0; rank < PLAYERS; rank += 7) {
            assertThat(client.call("ZRANK board " + order.get(rank))).as("ZRANK board %s", order.get(rank))
                    .isEqualTo(Reply.integer(rank));
        }
        assertThat(client.call("ZREVRANK board " + order.getLast())).isEqualTo(Reply.integer(0));
    }

    @Test
    void everyPlaceKnowsItsPlayer() {
        List<String> order = order();
        for (int rank = 0; rank < PLAYERS; rank += 50) {
            range("ZRANGE board %s %s".formatted(rank, rank + 9), order.subList(rank, rank + 10));
        }
        range("ZREVRANGE board 0 2", order.reversed().subList(0, 3));
        range("ZRANGE board 100 100 BYSCORE", order.stream().filter(player -> scores.get(player) == 100).toList());
        assertThat(client.call("ZCOUNT board 10 (20")).isEqualTo(Reply.integer(
                scores.values().stream().filter(score -> score >= 10 && score < 20).count()));
    }

    @Test
    void theBoardIsRightWhoeverRisesAndLeaves() {
        for (int i = 0; i < PLAYERS; i += 11) {
            String player = String.format(Locale.ROOT, "p%03d", i);
            if (i % 2 == 0) {
                client.call("ZINCRBY board 150 " + player);
                scores.merge(player, 150, Integer::sum);
            } else {
                assertThat(client.call("ZREM board " + player)).as("ZREM board %s", player).isEqualTo(Reply.integer(1));
                scores.remove(player);
            }
        }
        client.call("ZREMRANGEBYRANK board 100 299");
        order().subList(100, 300).forEach(scores::remove);
        client.call("ZPOPMIN board 3");
        order().subList(0, 3).forEach(scores::remove);
        List<String> order = order();
        range("ZRANGE board 0 -1", order);
        IntStream.range(0, order.size()).filter(rank -> rank % 10 == 0).forEach(rank -> assertThat(
                client.call("ZRANK board " + order.get(rank))).as("ZRANK board %s", order.get(rank))
                .isEqualTo(Reply.integer(rank)));
    }

    private void range(String request, List<String> players) {
        assertThat(client.call(request)).as(request).isEqualTo(Reply.array(
                players.stream().map(Reply::bulk).toArray(Reply[]::new)));
    }

    private List<String> order() {
        List<String> players = new ArrayList<>(scores.keySet());
        players.sort(Comparator.<String>comparingInt(scores::get).thenComparing(Comparator.naturalOrder()));
        return players;
    }
}
