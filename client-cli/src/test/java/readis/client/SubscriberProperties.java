package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.Reply;

/// The REPL takes commands while it is subscribed, so it has to tell replies from messages and count confirmations.
class SubscriberProperties {

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private PubSubModel server;
    private ReplSession repl;

    @BeforeTry
    void start() {
        screen.reset();
        server = new PubSubModel();
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream());
        repl = new ReplSession(Target.DEFAULT, new ScriptedServer(server::answer), false, ReplyFormatter.JSON,
                new Screen(new PrintStream(screen), ignored), () -> 0);
    }

    @Property(tries = 200)
    @Law("CLI-16")
    void aCommandShowsItsRepliesAndTheMessagesBeforeThem(@ForAll("lines") List<String> lines) {
        for (String line : lines) {
            screen.reset();
            repl.run(line);
            assertThat(screen).as("after %s", line).hasToString(server.lastSent.stream()
                    .map(reply -> ReplyFormatter.JSON.format(reply).toString()).collect(Collectors.joining()));
        }
    }

    @Property(tries = 200)
    void thePromptShowsWhetherTheReplIsSubscribed(@ForAll("lines") List<String> lines) {
        for (String line : lines) {
            repl.run(line);
            assertThat(repl.nextPrompt()).as("after %s", line)
                    .endsWith(server.subscriptions.isEmpty() ? ":6379> " : "(subscribed mode)> ");
        }
    }

    /// Before it sends a command, the REPL reads only a limited number of the messages that are waiting.
    @Property(tries = 20)
    @Law("CLI-16")
    void noMessageOfABacklogIsLost(@ForAll @IntRange(max = 300) int backlog, @ForAll boolean waitsAtThePrompt) {
        server.backlog = backlog;
        repl.run("subscribe a");
        server.backlog = 0;
        if (waitsAtThePrompt) {
            repl.printingMessages(lines -> screen.writeBytes(lines.getBytes(StandardCharsets.UTF_8)), () -> "unsubscribe");
        }
        repl.run("unsubscribe");
        assertThat(screen.toString(StandardCharsets.UTF_8).lines()).filteredOn(line -> line.contains("backlog"))
                .hasSize(backlog);
    }

    @Provide
    Arbitrary<List<String>> lines() {
        Arbitrary<String> changes = Combinators.combine(Arbitraries.of("", "p", "s"),
                Arbitraries.of("subscribe a", "subscribe a b a", "unsubscribe", "unsubscribe a c")).as(String::concat);
        return Arbitraries.oneOf(changes, Arbitraries.of("hello 2", "hello 3", "reset", "lrange", "subscribe forbidden"))
                .list().ofMinSize(1).ofMaxSize(12);
    }

    /// A server that sends a message on every subscription before each reply.
    private static final class PubSubModel {
        /// @param prefix that of its commands: none, `p` or `s`
        private record Subscription(String prefix, String channel) {
        }

        private final Set<Subscription> subscriptions = new LinkedHashSet<>();
        private final List<Reply> lastSent = new ArrayList<>();
        private boolean isResp3;
        /// The number of messages that follow each reply.
        private int backlog;

        List<Reply> answer(String line) {
            lastSent.clear();
            subscriptions.forEach(each -> push(each.prefix() + "message", Reply.bulk(each.channel()), Reply.bulk("hi")));
            List<String> words = Inputs.words(line);
            if (words.getFirst().endsWith("subscribe") && !words.contains("forbidden")) {
                change(words.getFirst(), words.subList(1, words.size()));
            } else {
                lastSent.add(replyTo(line));
            }
            IntStream.range(0, backlog).forEach(_ -> push("message", Reply.bulk("a"), Reply.bulk("backlog")));
            return lastSent;
        }

        private Reply replyTo(String line) {
            if (line.equals("reset")) {
                subscriptions.clear();
                isResp3 = false;
                return Reply.simple("RESET");
            }
            if (line.endsWith("forbidden") || (!isResp3 && !subscriptions.isEmpty())) {
                return Reply.error("ERR refused");
            }
            if (line.startsWith("hello")) {
                isResp3 = line.endsWith("3");
                return isResp3 ? new Reply.Map(List.of()) : Reply.EMPTY_ARRAY;
            }
            // A list that looks like a message.
            return Reply.array(Reply.bulk("message"), Reply.bulk("a"), Reply.bulk("hi"));
        }

        private void change(String command, List<String> named) {
            String prefix = command.replaceFirst("(un)?subscribe$", "");
            List<String> current = subscriptions.stream().filter(each -> each.prefix().equals(prefix))
                    .map(Subscription::channel).toList();
            List<String> channels = named.isEmpty() ? current : named;
            for (String channel : channels) {
                if (command.endsWith("unsubscribe")) {
                    subscriptions.remove(new Subscription(prefix, channel));
                } else {
                    subscriptions.add(new Subscription(prefix, channel));
                }
                push(command, Reply.bulk(channel), Reply.integer(subscriptions.size()));
            }
            if (channels.isEmpty()) {
                push(command, Reply.NULL, Reply.integer(subscriptions.size()));
            }
        }

        private void push(String kind, Reply channel, Reply detail) {
            List<Reply> items = List.of(Reply.bulk(kind), channel, detail);
            lastSent.add(isResp3 ? new Reply.Push(items) : new Reply.Array(items));
        }
    }
}
