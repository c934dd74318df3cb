package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.storage.Conversation;
import readis.tagging.TagModel.Bearer;

/// After any sequence of commands, a key's tags match those recorded in its value.
class TaggingProperties {

    @Property(tries = 200)
    @Law("TAG-1")
    void tagsAreWhereTheirKeysAre(@ForAll("scenarios") List<String> lines) {
        TaggedScenario scenario = new TaggedScenario(new Tagging());
        for (String line : lines) {
            scenario.run(line);
            Reply.Array scan = (Reply.Array) scenario.client().ask("TAGSCAN 0 COUNT 100");
            Map<String, String> values = scenario.values();
            assertThat(TaggedScenario.bulks(scan.items().getLast())).as("TAGSCAN after %s of %s", line, lines)
                    .hasSameElementsAs(TaggedScenario.TAGS.stream().filter(values.values().toString()::contains).toList());
            assertThat(scenario.tags()).as("TAGS after %s of %s", line, lines).isEqualTo(values);
            for (String tag : TaggedScenario.TAGS) {
                List<String> bearers = values.keySet().stream().filter(key -> values.get(key).contains(tag)).toList();
                assertThat(TaggedScenario.bulks(scenario.client().ask("TAGKEYS " + tag)))
                        .as("TAGKEYS %s after %s of %s", tag, line, lines).containsExactlyInAnyOrderElementsOf(bearers);
            }
        }
        Statistics.label("a key gets another name").collect(lines.stream().anyMatch(line -> line.startsWith("RENAME")))
                .coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    @Property(tries = 200)
    @Law("TAG-2")
    void invalidateDeletesExactlyTheTaggedKeys(@ForAll("scenarios") List<String> lines) {
        TaggedScenario scenario = new TaggedScenario(new Tagging());
        lines.forEach(scenario::run);
        Map<String, String> left = new TreeMap<>(scenario.values());
        int before = left.size();
        left.values().removeIf(tags -> tags.contains("x") || tags.contains("y"));
        assertThat(scenario.run("INVALIDATE x y")).as("after %s", lines).isEqualTo(Reply.integer(before - left.size()));
        assertThat(scenario.values()).as("after %s", lines).isEqualTo(left);
    }

    @Property(tries = 200)
    @Law("TAG-3")
    void unusedTagsTakeNoMemory(@ForAll("scenarios") List<String> lines) {
        TaggedScenario scenario = new TaggedScenario(new Tagging());
        lines.forEach(scenario::run);
        long keys = 0;
        long tags = 0;
        for (int database = 0; database < 2; database++) {
            scenario.run("SELECT " + database);
            for (String key : List.of("a", "b", "c")) {
                scenario.client().ask("GET " + key);
            }
            Map<String, String> values = scenario.values();
            keys += values.values().stream().filter(current -> !current.isEmpty()).count();
            tags += String.join("", values.values()).chars().distinct().count();
        }
        assertThat(scenario.figures()).as("after %s", lines).startsWith("{={tags=%s, keys=%s, ".formatted(tags, keys))
                .matches(keys > 0 ? ".*memory=[1-9].*" : ".*");
    }

    @Property(tries = 200)
    @Law("TAG-4")
    void replicasHaveTheSameTags(@ForAll("scenarios") List<String> lines) {
        TaggedScenario master = new TaggedScenario(new Tagging());
        TaggedScenario replica = new TaggedScenario(new Tagging());
        lines.forEach(master::run);
        for (int database = 0; database < 2; database++) {
            master.run("SELECT " + database);
            Map<String, String> tags = master.tags();
            List.of("a", "b", "c").forEach(key -> master.client().ask("GET " + key));
            master.client().heardEffects().forEach(replica.client()::replay);
            replica.run("SELECT " + database);
            assertThat(replica.tags()).as("after %s", lines).isEqualTo(tags);
            assertThat(replica.values()).as("after %s", lines).isEqualTo(master.values());
        }
    }

    @Property(tries = 200)
    @Law("TAG-4")
    void rewrittenCommandsLeaveTheSameTagsOnAReplica(@ForAll("rewritten") List<String> lines) {
        Conversation master = new TaggedScenario(new Tagging()).client();
        Conversation replica = new TaggedScenario(new Tagging()).client();
        List.of("SET string 1", "ZADD zset 5 m", "SADD set m n").forEach(master::ask);
        for (String line : lines) {
            master.ask("TAG k t");
            master.ask(line);
            master.heardEffects().forEach(replica::replay);
            for (String query : List.of("TAGS k", "GET k", "ZRANGE k 0 -1 WITHSCORES")) {
                assertThat(replica.ask(query)).as("%s after %s of %s", query, line, lines).isEqualTo(master.ask(query));
            }
        }
    }

    /// Writes to `k` whose effects are other commands. An effect that deletes and recreates the key would drop its tags.
    @Provide
    static Arbitrary<List<String>> rewritten() {
        return Arbitraries.of("SET k 1 IFNE 2", "MSETEX 1 k 1 EX 9", "DELEX k IFEQ 1", "INCRBYFLOAT k 1",
                "BITOP DIFF k string none", "BITOP ONE k none", "ZUNIONSTORE k 2 zset set AGGREGATE COUNT",
                "ZINTERSTORE k 2 k zset WEIGHTS 2 3 AGGREGATE COUNT", "ZINTERSTORE k 1 none AGGREGATE COUNT",
                "SADD k m n", "SPOP k 2", "XADD k DELREF MAXLEN 1 * f v").list().ofMinSize(2).ofMaxSize(6);
    }

    @Provide
    static Arbitrary<List<String>> scenarios() {
        return TaggedScenario.scenarios();
    }

    @Property(tries = 100)
    @Law("TAG-1")
    void everyListingIsAFilterOnTheUsersKeys(@ForAll("keys") List<Bearer> keys, @ForAll boolean isRestricted) {
        TagNode node = TagNode.clusterOf(1).getFirst();
        keys.forEach(key -> node.ask("SETTAG %s v %s %s".formatted(key.name(), key.ttl(), String.join(" ", key.tags()))));
        node.ask("SET untagged v");
        long weight = node.keyspace().of(node.client).peek(Bytes.of("untagged")).orElseThrow().weight();
        node.storage.pass(6);
        if (isRestricted) {
            node.client.grant(new RestrictedUserTest.User(Bytes.of("app"), "a.*"));
        }
        TagModel model = new TagModel(keys.stream().filter(key -> !isRestricted || key.name().startsWith("a")).toList());

        assertThat(TaggedScenario.bulks(node.ask("TAGKEYS x"))).containsExactlyInAnyOrderElementsOf(model.tagKeys("x", ""));
        assertThat(scan(node, "TAGKEYS x %s COUNT 2")).containsExactlyInAnyOrderElementsOf(model.tagKeys("x", ""));
        assertThat(scan(node, "tagkeys x %s match *1")).containsExactlyInAnyOrderElementsOf(model.tagKeys("x", "1"));
        assertThat(scan(node, "tagscan %s count 1")).containsExactlyInAnyOrderElementsOf(model.tagScan(""));
        assertThat(scan(node, "TAGSCAN %s MATCH *y")).containsExactlyInAnyOrderElementsOf(model.tagScan("y"));
        assertThat(ReplyText.of(node.ask("taginfo x"))).isEqualTo(model.tagInfo("x", weight));
        assertThat(node.ask("tagcount x")).isEqualTo(Reply.integer(model.count("x")));
        assertThat(node.ask("tagdel x")).isEqualTo(Reply.integer(model.count("x")));
        Statistics.label("several pages").collect(!ReplyText.of(node.ask("TAGKEYS y 0 COUNT 2")).startsWith("[0 "))
                .coverage(seen -> seen.check(true).count(count -> count > 5));
    }

    /// Follows the cursor, which is `%s` in `line`, until it is 0 again.
    private static List<String> scan(TagNode node, String line) {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        do {
            List<Reply> page = ((Reply.Array) node.ask(line.formatted(cursor))).items();
            cursor = ReplyText.of(page.getFirst());
            found.addAll(TaggedScenario.bulks(page.getLast()));
        } while (!cursor.equals("0"));
        return found;
    }

    @Provide
    static Arbitrary<List<Bearer>> keys() {
        Arbitrary<String> names = Combinators.combine(Arbitraries.of("a", "b"), Arbitraries.integers().between(0, 99))
                .as("%s%s"::formatted);
        return Combinators.combine(names, Arbitraries.of(TaggedScenario.TAGS).set().ofMinSize(1),
                Arbitraries.of("KEEPTTL", "keepttl", "ex 60", "PX 5")).as(Bearer::new).list().uniqueElements(Bearer::name)
                .ofMaxSize(60);
    }
}
