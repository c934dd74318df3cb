package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Permissions;

class HotKeysTest {

    private final ObservedCommands commands = new ObservedCommands();

    @Test
    void usage() {
        commands.set("hotkeys-tracking", "yes");
        for (int i = 0; i < 300; i++) {
            commands.observe(i % 3 == 0 ? "get cart" : "get product", 1);
        }
        assertThat(commands.ask("hotkeys")).isEqualTo(Reply.array(hot("product", 200, 66.7), hot("cart", 100, 33.3)));
        assertThat(commands.ask("hotkeys count 1")).isEqualTo(Reply.array(hot("product", 200, 66.7)));
    }

    private static Reply hot(String key, double rate, double percent) {
        return new Reply.Map(List.of(Reply.entry("key", Reply.bulk(key)), Reply.entry("database", Reply.integer(0)),
                Reply.entry("requests-per-second", new Reply.Double(rate)),
                Reply.entry("percent", new Reply.Double(percent))));
    }

    @Test
    void aRateIsThatOfTheLastMinute() {
        commands.set("hotkeys-tracking", "yes");
        for (int second = 0; second < 600; second++) {
            commands.observe(second < 300 ? "get yesterday" : "get today", 1);
            commands.clock.advance(Duration.ofSeconds(1));
            commands.observability.tick();
        }
        assertThat(commands.ask("hotkeys")).isEqualTo(Reply.array(hot("today", 1, 99.9)));
        commands.ask("hotkeys reset");
        commands.observe("get today", 1);
        assertThat(commands.ask("hotkeys")).as("after a reset").isEqualTo(Reply.array(hot("today", 1, 100)));
    }

    /// A million requests a second: an eighth of them is looked at, and what that says is still right.
    @Test
    void inABusySecondTheRatesAreNearlyRight() {
        commands.set("hotkeys-tracking", "yes");
        for (int i = 0; i < 1_000_000; i++) {
            if (i % 100_000 == 0) {
                commands.clock.advance(Duration.ofMillis(100));
                commands.observability.tick();
            }
            commands.observe(i % 4 == 0 ? "get product" : "get cart:" + i, 1);
        }
        Reply.Map hottest = (Reply.Map) ((Reply.Array) commands.ask("hotkeys count 1")).items().getFirst();
        assertThat(hottest.entries().getFirst()).isEqualTo(Reply.entry("key", Reply.bulk("product")));
        Reply.Double percent = (Reply.Double) hottest.entries().getLast().value();
        assertThat(percent.value()).isBetween(24.0, 26.0);
    }

    @Test
    void whatIsOffCountsNothingAndSaysHowToBegin() {
        commands.observe("get k", 1);
        assertThatThrownBy(() -> commands.ask("hotkeys")).hasMessageContaining("CONFIG SET hotkeys-tracking yes");
        commands.set("hotkeys-tracking", "yes");
        assertThat(commands.ask("hotkeys")).isEqualTo(Reply.EMPTY_ARRAY);
        commands.observe("get k", 1);
        commands.set("hotkeys-tracking", "no");
        commands.set("hotkeys-tracking", "yes");
        assertThat(commands.ask("hotkeys")).isEqualTo(Reply.EMPTY_ARRAY);
        commands.observe("get k", 1);
        assertThat(commands.ask("hotkeys reset")).isEqualTo(Reply.OK);
        assertThat(commands.ask("hotkeys")).isEqualTo(Reply.EMPTY_ARRAY);
    }

    @Test
    void everyKeyOfARequestCountsAndAScriptDoesNot() {
        commands.set("hotkeys-tracking", "yes");
        commands.observe("mget a b", 1);
        commands.observe("eval script 1 c", 1);
        assertThat(((Reply.Array) commands.ask("hotkeys")).items()).hasSize(2);
    }

    @Test
    void ofALongKeyOnlyTheBeginningIsKept() {
        commands.set("hotkeys-tracking", "yes");
        commands.observe("get " + "k".repeat(5000), 1);
        assertThat(commands.ask("hotkeys")).isEqualTo(
                Reply.array(hot("k".repeat(1024) + "... (3976 more bytes)", 1, 100)));
    }

    @Test
    void aUserSeesTheHottestOfTheKeysThatItMayRead() {
        commands.set("hotkeys-tracking", "yes");
        String longest = "a".repeat(1024);
        commands.observe("mget b b b %1$sa %1$sa %1$s".formatted(longest), 1);
        Permissions user = mock();
        when(user.readableKeys(any())).thenReturn(key -> key.startsWith(Bytes.of("a")));
        commands.session.grant(user);
        assertThat(commands.ask("hotkeys count 1")).isEqualTo(Reply.array(hot(longest, 1, 16.7)));
    }

    @Test
    void databasesCountSeparatelyAndARetryDoesNotCount() {
        commands.set("hotkeys-tracking", "yes");
        commands.observe("mget k k k", 1);
        commands.session.select(1);
        commands.observe("get k", 1);
        commands.observe(commands.session, "get k", 1, true);
        assertThat(commands.items("hotkeys count 64")).containsExactly(
                "{key=k database=0 requests-per-second=3.0 percent=75.0}",
                "{key=k database=1 requests-per-second=1.0 percent=25.0}");
    }

    @Test
    void aCountOutOfRangeIsRefused() {
        commands.set("hotkeys-tracking", "yes");
        for (String count : List.of("0", "65", "many")) {
            assertThatThrownBy(() -> commands.ask("hotkeys count " + count))
                    .hasMessageContaining("ERR COUNT must be between 1 and 64");
        }
    }
}
