package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Spelling;

/// Fuzzes everything that a sentinel parses. Inputs are valid messages with some fields replaced, so that they get past the
/// first check.
class InputProperties {

    private static final int TRIES = 150;

    @Provide
    Arbitrary<String> words() {
        return Arbitraries.frequencyOf(Tuple.of(1, Arbitraries.strings().ofMaxLength(6)),
                Tuple.of(5, Arbitraries.of("", "0", "-1", "65536", "4294973675", "9223372036854775807", "9".repeat(30),
                        "7x", "*", "a", "::1", "gone.test", "two words", "x\r\nport 1", "\"", "'", "\\", ",", "%s", "\0")));
    }

    private Arbitrary<String> mutated(String format, String... fields) {
        return Combinators.combine(Stream.of(fields).map(field -> Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.of(field.split("\\|", -1))), Tuple.of(1, words()))).toList())
                .as(values -> format.formatted(values.toArray()));
    }

    @Provide
    Arbitrary<List<String>> hellos() {
        return mutated("%s,%s,%s,%s,%s,%s,%s,%s", "y|z", "26379", "ann|bob", "1|2", "m", "a|b", "6379", "0|1|2")
                .list().ofMinSize(1).ofMaxSize(4);
    }

    @Provide
    Arbitrary<String> infos() {
        return mutated("run_id:%s\r\nrole:%s\r\nslave0:ip=%s,port=%s,state=online\r\nmaster_host:%s\r\nmaster_port:%s\r\n"
                + "master_link_down_since_seconds:%s\r\nslave_priority:%s\r\nslave_repl_offset:%s\r\n%s",
                "1".repeat(40), "master|slave", "b|gone.test", "6379", "a", "6379", "1", "100", "5", "slave1:c,6379,online");
    }

    @Property(tries = TRIES)
    @Law("SEN-9")
    void survivesAnyHello(@ForAll("hellos") List<String> hellos, @ForAll boolean resolvesNames) {
        ScriptedSentinel sentinel = started(resolvesNames);
        hellos.forEach(hello -> sentinel.push("a", SentinelProcess.encode(
                Reply.array(Reply.bulk("message"), Reply.bulk(HelloMessage.CHANNEL), Reply.bulk(hello)))));
        assertHealthy(sentinel);
        expectOften(sentinel, "+config-update-from");
    }

    @Property(tries = TRIES)
    @Law("SEN-9")
    void survivesAnyInfo(@ForAll("infos") String ofMaster, @ForAll("infos") String ofReplica,
            @ForAll boolean resolvesNames) {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "resolve-hostnames " + (resolvesNames ? "yes" : "no"));
        sentinel.stub("a").replies.put("INFO", Reply.bulk(ofMaster));
        sentinel.stub("b").replies.put("INFO", Reply.bulk(ofReplica));
        assertHealthy(sentinel);
        expectOften(sentinel, "+selected-slave");
    }

    @Provide
    Arbitrary<Reply> replies() {
        Arbitrary<Reply> elements = Arbitraries.oneOf(words().map(Reply::bulk), Arbitraries.longs().map(Reply::integer),
                Arbitraries.of(Reply.NULL, Reply.bulk("message"), Reply.error("ERR no")));
        return Arbitraries.oneOf(elements, elements.list().ofMinSize(2).ofMaxSize(3).map(Reply.Array::new));
    }

    @Property(tries = TRIES)
    @Law("SEN-9")
    void survivesAnyReplyAndAnyBytes(@ForAll("replies") Reply reply, @ForAll byte[] noise) {
        ScriptedSentinel sentinel = started(false);
        sentinel.hello("y", 0, "a", 0);
        Stream.of("PING", "PUBLISH", "SENTINEL").forEach(command -> sentinel.stub("y").replies.put(command, reply));
        sentinel.push("a", SentinelProcess.encode(reply));
        sentinel.push("a", ByteBuffer.wrap(noise));
        assertHealthy(sentinel);
    }

    @Property(tries = TRIES)
    @Law("SEN-9")
    void anyNameAndPasswordSurviveARestart(@ForAll("words") String name, @ForAll byte[] password) {
        ScriptedSentinel sentinel = started(false);
        sentinel.run(Request.of("SENTINEL", "MONITOR", name, "b", "6379", "2"));
        sentinel.run("SENTINEL SET m auth-pass " + Spelling.escaped(Bytes.owning(password)));
        String names = sentinel.run("ROLE");
        assertHealthy(sentinel);
        assertThat(sentinel.run("ROLE")).isEqualTo(names);
        assertThat(SurrogateEscape.encode(sentinel.master().password).toArray()).isEqualTo(password);
    }

    private static ScriptedSentinel started(boolean resolvesNames) {
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "resolve-hostnames " + (resolvesNames ? "yes" : "no"));
        sentinel.pass(100);
        return sentinel;
    }

    private static void expectOften(ScriptedSentinel sentinel, String event) {
        Statistics.label(event).collect(!sentinel.events(event).isEmpty())
                .coverage(coverage -> coverage.check(true).percentage(share -> share >= 5));
    }

    /// Goes through a failover attempt with whatever was learned, and then through a restart.
    private static void assertHealthy(ScriptedSentinel sentinel) {
        sentinel.pass(200);
        sentinel.kill("a");
        sentinel.pass(5000);
        assertThat(sentinel.actions(SentinelAction.Connect.class))
                .allMatch(connect -> !connect.ip().isEmpty() && connect.port() > 0 && connect.port() < 65_536);
        assertThat(sentinel.log).noneMatch(line -> line.contains("\n"));
        assertThat(sentinel.info()).doesNotContain("\nport");
        Set<String> before = Set.copyOf(sentinel.process.statements());
        sentinel.restart();
        assertThat(sentinel.process.statements()).hasSameElementsAs(before);
    }
}
