package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.InfoPage;
import readis.storage.Conversation;

/// A client that also stores each key's tags in its value, one letter per tag. Values follow their keys, so they model the
/// expected tags.
final class TaggedScenario {

    static final List<String> TAGS = List.of("x", "y", "z");

    private final Tagging module;
    private final Conversation client;

    TaggedScenario(Tagging module) {
        this.module = module;
        client = new Conversation(TaggingHarness.rooms(() -> module));
    }

    Conversation client() {
        return client;
    }

    /// Runs `line`, and updates the values if it changed only tags.
    Reply run(String line) {
        if (line.equals("WAIT")) {
            client.pass(6);
            return Reply.OK;
        }
        String[] words = line.split(" ", -1);
        Reply reply = client.ask(line);
        assertThat(reply.toString()).as(line).doesNotContain("unknown", "arguments", "syntax");
        if (words[0].equals("TAG") && reply.equals(Reply.integer(1))) {
            client.ask("APPEND " + words[1] + " " + words[2]);
        } else if (words[0].equals("UNTAG") && reply.equals(Reply.integer(1))) {
            withoutLetter(words[1], words[2]);
        } else if (words[0].equals("TAGDEL")) {
            bulks(client.ask("KEYS *")).forEach(key -> withoutLetter(key, words[1]));
        }
        return reply;
    }

    private void withoutLetter(String key, String letter) {
        String value = ((Reply.Bulk) client.ask("GET " + key)).value().toString().replace(letter, "");
        client.ask(Request.of(List.of(Bytes.of("SET"), Bytes.of(key), Bytes.of(value), Bytes.of("KEEPTTL"))));
    }

    /// The expected tags of each key in the selected database, read from the values.
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        for (String key : bulks(client.ask("KEYS *"))) {
            String value = ((Reply.Bulk) client.ask("GET " + key)).value().toString();
            values.put(key, TAGS.stream().filter(value::contains).collect(Collectors.joining()));
        }
        return values;
    }

    /// The reply of TAGS for each key.
    Map<String, String> tags() {
        Map<String, String> tags = new TreeMap<>();
        bulks(client.ask("KEYS *")).forEach(key -> tags.put(key, String.join("", bulks(client.ask("TAGS " + key)))));
        return tags;
    }

    /// The index statistics that the module reports.
    String figures() {
        InfoPage page = new InfoPage();
        module.report(page);
        return page.sections().toString();
    }

    static List<String> bulks(Reply reply) {
        List<Reply> items = reply instanceof Reply.Set(List<Reply> members) ? members : ((Reply.Array) reply).items();
        List<String> words = new ArrayList<>();
        items.forEach(item -> words.add(((Reply.Bulk) item).value().toString()));
        return words;
    }

    static Arbitrary<List<String>> scenarios() {
        Arbitrary<String> keys = Arbitraries.of("a", "b", "c");
        Arbitrary<String> tags = Arbitraries.of(TAGS);
        Arbitrary<String> settings = Combinators.combine(keys, tags.set().ofMinSize(1),
                Arbitraries.of("", "", " PX 5", " KEEPTTL")).as((key, chosen, time) -> "SETTAG %s %s%s %s".formatted(
                        key, String.join("", new TreeSet<>(chosen)), time, String.join(" ", chosen)));
        Arbitrary<String> pairs = Combinators.combine(Arbitraries.of("RENAME %s %s", "RENAMENX %s %s", "COPY %s %s",
                "COPY %s %s REPLACE", "COPY %s %s DB 1 REPLACE"), keys, keys).as(String::formatted);
        Arbitrary<String> singles = Combinators.combine(Arbitraries.of("DEL %s", "GETDEL %s", "MOVE %s 1", "MOVE %s 0",
                "SETNX %s -", "GETEX %s PX 5"), keys).as(String::formatted);
        Arbitrary<String> changes = Combinators.combine(Arbitraries.of("TAG %s %s", "UNTAG %s %s"), keys, tags)
                .as(String::formatted);
        Arbitrary<String> all = Combinators.combine(Arbitraries.of("INVALIDATE %s", "INVALIDATE - %s", "TAGDEL %s"), tags)
                .as(String::formatted);
        Arbitrary<String> others = Arbitraries.of("SELECT 0", "SELECT 1", "SWAPDB 0 1", "FLUSHDB", "FLUSHALL", "WAIT",
                "WAIT", "INVALIDATE x y");
        return Arbitraries.frequencyOf(Tuple.of(4, settings), Tuple.of(3, pairs), Tuple.of(3, singles), Tuple.of(2, changes),
                Tuple.of(1, all), Tuple.of(2, others)).list().ofMinSize(2).ofMaxSize(14);
    }
}
