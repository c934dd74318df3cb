package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.command.Directive;

/// `notify-keyspace-events`, with real commands as the source of events.
class NotificationSettingTest {

    private final Studio server = new KeyStudio();
    private final Directive<String> setting = server.messages().notifications().classes();

    /// All letters are tried on one server, because the setting can change at any time.
    @Test
    @Law("PUB-5")
    void eachLetterEnablesOnlyItsOwnEvents() {
        Map<String, String> events = Map.of("g", "expire del", "$", "set", "l", "rpush", "s", "sadd", "h", "hset",
                "z", "zadd", "t", "xadd xgroup-create", "x", "expired", "m", "keymiss",
                "A", "set expire expired rpush sadd hset zadd xadd xgroup-create del");
        server.ask(1, "PSUBSCRIBE __keyevent@0__:*");
        events.forEach((letter, names) -> {
            setting.set("E" + letter);
            assertThat(publishedEvents()).as(letter).isEqualTo(names);
        });
        setting.set("");
        assertThat(publishedEvents()).isEmpty();
    }

    private String publishedEvents() {
        server.ask(2, "SET k v PX 1");
        server.clock().advance(Duration.ofMillis(2));
        Stream.of("GET k", "RPUSH l x", "SADD s x", "HSET h f x", "ZADD z 1 x", "XADD t * f x", "XGROUP CREATE t g 0",
                "DEL l", "FLUSHALL").forEach(line -> server.ask(2, line));
        return server.heard(1).stream().map(push -> ReplyText.of(((Reply.Push) push).items().get(2)))
                .map(channel -> channel.replace("__keyevent@0__:", "")).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({"KEA, AKE", "mEnKA, AKEm", "g$lshzxetdK, AK", "g$lshzxet, g$lshzxet", "Endxg, gxdnE", "KK, K"})
    void theLettersAreShownInTheOrderOfRedis(String letters, String shown) {
        setting.set(letters);
        assertThat(setting.text()).isEqualTo(shown);
    }

    @Test
    void anUnknownLetterIsRefused() {
        assertThatThrownBy(() -> setting.set("KEa")).hasMessage("Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }
}
