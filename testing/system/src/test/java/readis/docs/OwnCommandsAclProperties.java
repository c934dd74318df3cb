package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.server.Server;
import readis.server.config.ConfigurationLine;
import readis.storage.HandClock;

/// Every command that Readis adds to Redis 7.2 obeys the ACL rules for each key that it reads, changes or lists.
///
/// Databases 0 and 1 hold a key of each type for each of two owners. The owner's name is part of each key, and of each
/// value except the number, so a leak shows in the text of a reply.
@Tag("ci")
class OwnCommandsAclProperties {

    /// Requests for each command that Redis 7.2 lacks; `OwnCommandsOracleTest` checks that none is missing. `@` is an owner,
    /// whose keys are `@:s` (string), `@:n` (number), `@:l` (list), `@:h` (hash), `@:m` (set), `@:z` (sorted set)
    /// and `@:x` (stream).
    static final List<String> TEMPLATES = List.of("invalidate t", "tagdel t", "tagkeys t", "tagkeys t 0 COUNT 100",
            "tagscan 0 COUNT 100",
            "tagcount t", "taginfo t", "settag @:s x u", "tag @:s u", "untag @:s t", "tags @:s", "namespaces", "nsuse one",
            "nsinfo one", "nskeys zero 0 COUNT 100", "nskeys one 0 COUNT 100", "nscreate two", "nslimit one MAXKEYS 1",
            "nsdel zero FLUSH", "nsdel one FLUSH", "hotkeys", "hotkeys count 64", "meminfo", "xray get @:s",
            "xray append @:s x", "xray mget @:s bob:s", "xray invalidate t", "xray tagdel t", "xray taginfo t",
            "xray nsuse one", "xray select 1", "lmpush 2 @:l bob:l x", "stralgo LCS KEYS @:s @:s",
            "hgetdel @:h FIELDS 1 f", "hgetex @:h EX 5 FIELDS 1 f", "hsetex @:h FIELDS 1 f x", "hexpire @:h 5 FIELDS 1 f",
            "hpexpire @:h 5 FIELDS 1 f", "hexpireat @:h 5 FIELDS 1 f", "hpexpireat @:h 5 FIELDS 1 f",
            "hpersist @:h FIELDS 1 f", "httl @:h FIELDS 1 f", "hpttl @:h FIELDS 1 f", "hexpiretime @:h FIELDS 1 f",
            "hpexpiretime @:h FIELDS 1 f", "msetex 2 @:s x bob:s x EX 5", "digest @:s", "delex @:s IFNE x", "delifeq @:s @",
            "xdelex @:x IDS 1 1-1", "xackdel @:x g IDS 1 1-1");
    private static final List<String> OWNERS = List.of("alice", "bob");

    /// What the user may do with one owner's keys.
    enum Access {
        NONE, R, W, RW;

        String rule(String owner) {
            return this == NONE ? "" : " %" + this + "~" + owner + ":*";
        }
    }

    private final Server server = new Server(new HandClock(), Seed.random());
    private final Session admin = server.newSession();

    OwnCommandsAclProperties() {
        server.configuration().load(ConfigurationLine.ofArguments(List.of("--enable-xray-command", "yes", "--save", "",
                "--hotkeys-tracking", "yes")));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 5000)
    void noCommandReachesAForbiddenKey(@ForAll("requests") String request, @ForAll Access alice, @ForAll Access bob,
            @ForAll boolean maySelect) {
        Session user = resetAndLogIn("+@all" + alice.rule("alice") + bob.rule("bob") + (maySelect ? "" : " -select"));
        Map<String, Access> access = Map.of("alice", alice, "bob", bob);
        List<String> before = state();
        String reply = ask(user, request).toString();
        List<String> after = state();
        List<String> changed = before.stream().filter(key -> !after.contains(key)).toList();
        for (String owner : OWNERS) {
            if (!access.get(owner).name().contains("R")) {
                assertThat(reply).doesNotContain(owner);
            }
            if (!access.get(owner).name().contains("W")) {
                assertThat(changed).noneMatch(key -> key.contains(owner));
            }
        }
        if (!maySelect) {
            assertThat(user.database()).isZero();
            assertThat(changed).noneMatch(key -> key.startsWith("1 "));
        }
        if (alice == Access.RW && bob == Access.RW && maySelect) {
            assertThat(reply).as("the request must succeed with full access: correct it in TEMPLATES, or create what it "
                    + "needs in resetAndLogIn").doesNotContain("Error[");
        }
        Statistics.label("changed").collect(!changed.isEmpty()).coverage(seen -> seen.check(true).count(n -> n > 200));
    }

    @Example
    void aRestrictedUserStillWorksWithItsOwnKeys() {
        Session user = resetAndLogIn("+@all ~alice:*");
        for (String request : List.of("tagkeys t", "tagkeys t 0", "nskeys one", "hotkeys", "xray get alice:s")) {
            assertThat(ask(user, request).toString()).as(request).contains("alice:s");
        }
        assertThat(ask(user, "tagcount t")).isEqualTo(Reply.integer(3));
        assertThat(((Reply.Map) ask(user, "taginfo t")).entries()).contains(Reply.entry("keys", Reply.integer(3)));
        assertThat(ask(user, "invalidate t")).isEqualTo(Reply.integer(3));
        assertThat(ask(admin, "tagcount t")).isEqualTo(Reply.integer(3));
    }

    @Example
    void aNamespaceNeedsSelectForItsDatabase() {
        assertThat(ask(resetAndLogIn("+@all ~* -select"), "nskeys one").toString()).contains("NOPERM", "'select'");
        assertThat(ask(resetAndLogIn("+nsuse +select|1"), "nsuse one")).isEqualTo(Reply.integer(1));
    }

    @Example
    void xrayHidesAKeyOfAForbiddenCommand() {
        assertThat(ask(resetAndLogIn("+xray ~*"), "xray get bob:s").toString()).contains("NOPERM").doesNotContain("bob");
    }

    private Session resetAndLogIn(String rules) {
        Stream.of("FLUSHALL", "NSDEL zero", "NSDEL one", "NSDEL two", "NSCREATE zero DB 0", "NSCREATE one DB 1")
                .forEach(line -> ask(admin, line));
        for (int database = 1; database >= 0; database--) {
            admin.select(database);
            for (String owner : OWNERS) {
                Stream.of("SETTAG @:s @ t", "RPUSH @:l @", "TAG @:l t", "HSETEX @:h EX 100 FIELDS 1 f @", "TAG @:h t @",
                                "XADD @:x 1-1 f @", "XGROUP CREATE @:x g 0", "XREADGROUP GROUP g c STREAMS @:x >",
                                "SET @:n 1", "SADD @:m @", "ZADD @:z 1 @")
                        .forEach(line -> ask(admin, line.replace("@", owner)));
            }
        }
        assertThat(ask(admin, "ACL SETUSER app reset on nopass " + rules)).isEqualTo(Reply.OK);
        Session user = server.newSession();
        assertThat(ask(user, "AUTH app x")).isEqualTo(Reply.OK);
        return user;
    }

    /// One line per fact about a key, beginning with its database.
    private List<String> state() {
        List<String> facts = new ArrayList<>();
        for (int database = 1; database >= 0; database--) {
            admin.select(database);
            for (String owner : OWNERS) {
                Stream.of("GET @:s", "PTTL @:s", "TAGS @:s", "LLEN @:l", "HGET @:h f", "HPTTL @:h FIELDS 1 f", "XLEN @:x",
                                "GET @:n", "SMEMBERS @:m", "ZRANGE @:z 0 -1 WITHSCORES")
                        .map(line -> line.replace("@", owner))
                        .forEach(line -> facts.add(admin.database() + " " + line + " " + ask(admin, line)));
            }
        }
        return facts;
    }

    private Reply ask(Session session, String line) {
        return server.dispatch(session, Request.of(line.split(" ")));
    }

    @Provide
    static Arbitrary<String> requests() {
        return Arbitraries.of(TEMPLATES.stream().map(template -> template.replace("@", "alice")).toList());
    }
}
