package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.client.LoopbackServer.Script;
import readis.laws.Law;
import readis.protocol.Reply;

/// A script's UNSUBSCRIBE gets one confirmation per channel, and the next line must still get its own reply.
class UnsubscribeProperties {

    enum Command { UNSUBSCRIBE, PUNSUBSCRIBE, SUNSUBSCRIBE }

    @Property
    @Law("CLI-16")
    void everyConfirmationIsPrinted(@ForAll Command command, @ForAll @IntRange(max = 2) int channels,
            @ForAll boolean isResp3) throws IOException {
        String kind = command.name().toLowerCase(Locale.ROOT);
        List<Reply> items = List.of(Reply.bulk(kind), Reply.bulk("a"), Reply.integer(0));
        // A request without channels is confirmed once.
        int confirmations = Math.max(1, channels);
        List<Reply> replies = new ArrayList<>();
        if (isResp3) {
            replies.add(new Reply.Push(List.of(Reply.bulk("invalidate"), Reply.NULL)));
        }
        replies.addAll(Collections.nCopies(confirmations, isResp3 ? new Reply.Push(items) : new Reply.Array(items)));
        assertThat(printedWithPing(command + " a".repeat(channels), replies))
                .isEqualTo("\"%s\",\"a\",0\n".formatted(kind).repeat(confirmations) + "\"PONG\"\n");
    }

    @Property
    @Law("CLI-16")
    void aRequestThatDoesNotRunHasOneReply(@ForAll Command command, @ForAll boolean isQueued) throws IOException {
        Reply reply = isQueued ? Reply.simple("QUEUED") : Reply.error("NOPERM");
        assertThat(printedWithPing(command + " a b", List.of(reply)).lines())
                .containsExactly(isQueued ? "\"QUEUED\"" : "ERROR,\"NOPERM\"", "\"PONG\"");
    }

    /// Runs `line` and then PING.
    private static String printedWithPing(String line, List<Reply> replies) throws IOException {
        Script script = request -> request.contains("PING") ? List.of(Reply.PONG) : replies;
        return LoopbackServer.run(script, line + "\nPING\n", List.of("--csv")).out();
    }
}
