package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.sentinel.ScriptedSentinel.id;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// An operator configures one sentinel, which must reply as [OperatorModel] does, and then act on the options.
@StatisticsReport(onFailureOnly = true)
class OperatorProperties {

    private static final Arbitrary<String> OPTIONS = inEitherCase("QUORUM 1", "QUORUM 3", "PARALLEL-SYNCS 2",
            "DOWN-AFTER-MILLISECONDS 2000", "FAILOVER-TIMEOUT 1", "FAILOVER-TIMEOUT 4294967296",
            "MASTER-REBOOT-DOWN-AFTER-PERIOD 500", "MASTER-REBOOT-DOWN-AFTER-PERIOD 0", "NOTIFICATION-SCRIPT n.sh",
            "NOTIFICATION-SCRIPT ''", "CLIENT-RECONFIG-SCRIPT c.sh", "AUTH-USER ann", "AUTH-PASS secret", "AUTH-PASS ''",
            "AUTH-PASS 'My secret'", "RENAME-COMMAND PUBLISH Say", "RENAME-COMMAND PUBLISH PUBLISH");
    private static final Arbitrary<String> BAD_OPTIONS = inEitherCase("QUORUM 0", "QUORUM", "SIZE 1", "PARALLEL-SYNCS 0",
            "DOWN-AFTER-MILLISECONDS 0", "FAILOVER-TIMEOUT 0", "MASTER-REBOOT-DOWN-AFTER-PERIOD -1", "QUORUM x",
            "NOTIFICATION-SCRIPT gone", "CLIENT-RECONFIG-SCRIPT gone", "RENAME-COMMAND PUBLISH ''", "RENAME-COMMAND PING");
    private static final Arbitrary<String> SETTINGS = inEitherCase("RESOLVE-HOSTNAMES YES", "RESOLVE-HOSTNAMES NO",
            "ANNOUNCE-HOSTNAMES YES", "ANNOUNCE-HOSTNAMES NO", "ANNOUNCE-IP Nat", "ANNOUNCE-PORT 65535", "ANNOUNCE-PORT 0",
            "SENTINEL-USER Bob", "SENTINEL-PASS 'Our secret'", "SENTINEL-PASS ''", "LOGLEVEL DEBUG", "LOGLEVEL NOTHING");
    private static final Arbitrary<String> BAD_SETTINGS =
            inEitherCase("SIZE 1", "ANNOUNCE-IP", "ANNOUNCE-PORT 65536", "LOGLEVEL X", "RESOLVE-HOSTNAMES X");

    /// A command, and what happens around it. After a full disk, FLUSHCONFIG must make up for the failed save.
    record Step(String command, boolean isDiskFull, boolean restarts) {
    }

    private ScriptedSentinel sentinel;
    private OperatorModel model;

    /// The master `m` on host `a` has the replica `b` and the peer `y`.
    @BeforeTry
    void start() {
        sentinel = new ScriptedSentinel(2, "deny-scripts-reconfig no", "known-replica m b 6379", ScriptedSentinel.peer("y"));
        sentinel.process.hosts.put("b.test", "b");
        sentinel.process.requirepass = "shared";
        model = new OperatorModel();
        model.run(List.of("MONITOR", "m", "a", "6379", "2"));
        model.masters.get("m").putAll(
                Map.of("down-after-milliseconds", "3000", "failover-timeout", "20000", "replicas", "1", "peers", "1"));
    }

    @Property(tries = 250)
    void aSentinelRepliesAsItsModel(@ForAll("steps") List<Step> steps, @ForAll boolean usesHostNames) {
        run(usesHostNames ? "CONFIG SET RESOLVE-HOSTNAMES YES ANNOUNCE-HOSTNAMES YES" : "FLUSHCONFIG");
        run("MONITOR host b.test 1 1");
        for (Step step : steps) {
            sentinel.process.isDiskFull = step.isDiskFull();
            Statistics.collect(run(step.command()).replaceAll("ERR (Failed|Duplicate|Missing|Unknown).*", "$1"));
            if (step.isDiskFull()) {
                sentinel.process.isDiskFull = false;
                run("FLUSHCONFIG");
            }
            restartIf(step.restarts());
            List.of("MASTERS", "CONFIG GET *").forEach(this::run);
            assertThat(sentinel.run("ROLE")).isEqualTo("sentinel " + String.join(" ", model.masters.keySet()));
        }
        Statistics.coverage(coverage -> List.of("OK", "2", "Failed", "Duplicate", "Missing", "Unknown")
                .forEach(event -> coverage.check(event).count(count -> count > 0)));
    }

    @Property(tries = 100)
    void noPasswordIsLogged(@ForAll("changes") List<String> changes, @ForAll boolean restarts) {
        configure(changes, restarts);
        assertThat(sentinel.log).noneMatch(line -> line.contains("secret"));
        cover("a password in capitals", changes.toString().matches(".*AUTH-PASS (secret|'My).*"));
    }

    /// Without `sentinel-pass`, a peer gets this sentinel's own `requirepass`.
    @Property(tries = 150)
    void everyConnectionUsesTheLatestCredentials(@ForAll("changes") List<String> changes, @ForAll boolean restarts) {
        configure(changes, restarts);
        List<String> atServers = login(option("auth-user", ""), option("auth-pass", ""));
        List<String> atPeers = login(setting("sentinel-user", ""), setting("sentinel-pass", ""));
        assertThat(sentinel.connections.values()).containsExactlyInAnyOrder("a", "a", "b", "b", "y");
        sentinel.connections.forEach((connection, host) -> assertThat(sentinel.actions(SentinelAction.Send.class))
                .filteredOn(send -> send.connection() == connection && send.request().name().equalsIgnoreCase("auth"))
                .flatMap(send -> send.request().words()).map(Object::toString).as("the login at %s", host)
                .isEqualTo(!host.equals("y") ? atServers : atPeers.isEmpty() ? login("", "shared") : atPeers));
        cover("a user and a password", atServers.size() == 3 || atPeers.size() == 3);
    }

    private static List<String> login(String user, String password) {
        return password.isEmpty() ? List.of() : user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password);
    }

    @Property(tries = 100)
    void helloMessagesFollowTheOptions(@ForAll("changes") List<String> changes, @ForAll boolean restarts) {
        configure(changes, restarts);
        sentinel.pass(2100);
        String port = setting("announce-port", "0");
        String command = option("rename-command publish", "PUBLISH").replace("publish", "PUBLISH");
        assertThat(sentinel.stub("a").requests).filteredOn(request -> request.contains(",")).last()
                .isEqualTo("%s __sentinel__:hello %s,%s,%s,0,m,a,6379,0".formatted(command, setting("announce-ip", "x"),
                        port.equals("0") ? "26379" : port, ScriptedSentinel.ID));
        cover("a renamed command", command.equalsIgnoreCase("say"));
    }

    /// A master that answers LOADING is alive, unless it has rebooted and the option sets a limit for that.
    @Property(tries = 100)
    void aRebootedMasterIsDownOnceItHasLoadedForTooLong(@ForAll("changes") List<String> changes, @ForAll boolean restarts) {
        configure(changes, restarts);
        sentinel.stub("a").replies.put("PING", Reply.error("LOADING"));
        sentinel.stub("a").info("role:master run_id:" + id("2"));
        sentinel.await("+reboot");
        boolean hasLimit = option("master-reboot-down-after-period", "0").equals("500");
        sentinel.pass(500);
        assertThat(sentinel.events("+sdown")).as("within the limit").isEmpty();
        sentinel.pass(100);
        assertThat(sentinel.run("SENTINEL MASTER m")).containsPattern(hasLimit ? "s_down.*master_reboot" : "flags=master ");
        sentinel.stub("a").replies.put("PING", Reply.PONG);
        sentinel.pass(1200);
        assertThat(sentinel.events("-sdown")).as("after it has loaded").hasSize(hasLimit ? 1 : 0);
        cover("a limit", hasLimit);
    }

    /// The sentinel is connected before each change, and has time to reconnect after the last.
    private void configure(List<String> changes, boolean restarts) {
        sentinel.stub("a").info("role:master run_id:" + id("1"));
        for (String change : changes) {
            sentinel.pass(1000);
            run(change);
        }
        restartIf(restarts);
        sentinel.pass(1000);
    }

    private String run(String command) {
        sentinel.events.clear();
        model.isDiskFull = sentinel.process.isDiskFull;
        String reply = model.run(SentinelProcess.words(command).stream().map(Bytes::toString).toList());
        assertThat(sentinel.describe("SENTINEL " + command)).as(command).isEqualTo(reply);
        assertThat(sentinel.events).as("the events of %s", command).isEqualTo(model.events);
        return reply;
    }

    private void restartIf(boolean restarts) {
        if (restarts) {
            sentinel.actions.clear(); // The new process reuses the numbers of connections.
            sentinel.restart();
            model.restart();
        }
    }

    private String option(String name, String initial) {
        return model.masters.get("m").getOrDefault(name, initial);
    }

    private String setting(String name, String initial) {
        return model.settings.getOrDefault(name, initial);
    }

    private static void cover(String event, boolean hasOccurred) {
        Statistics.label(event).collect(hasOccurred).coverage(coverage -> coverage.check(true).count(count -> count > 1));
    }

    @Provide
    Arbitrary<List<String>> changes() {
        return Arbitraries.oneOf(line(inEitherCase("SET m"), OPTIONS, OPTIONS), line(inEitherCase("CONFIG SET"), SETTINGS))
                .list().ofMinSize(4).ofMaxSize(12).withoutEdgeCases();
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<String> names = Arbitraries.of("m", "m", "n", "M");
        Arbitrary<String> set = line(inEitherCase("SET"), names, OPTIONS);
        Arbitrary<String> configSet = line(inEitherCase("CONFIG SET"), SETTINGS);
        Arbitrary<String> commands = Arbitraries.oneOf(set, line(set, OPTIONS), line(set, BAD_OPTIONS),
                configSet, line(configSet, Arbitraries.oneOf(SETTINGS, BAD_SETTINGS)),
                line(inEitherCase("MONITOR"), names, Arbitraries.of("a 6379 1", "b 0 2", "b.test 65535 3")),
                line(inEitherCase("MONITOR n"), Arbitraries.of("a 1 0", "a 1 x", "a x 1", "a 65536 1", "gone.test 1 1")),
                line(inEitherCase("REMOVE", "RESET", "MASTER"), names),
                inEitherCase("RESET *", "FLUSHCONFIG", "CONFIG GET *-HOSTNAMES RESOLVE* SIZE"));
        Arbitrary<Boolean> sometimes = Arbitraries.of(0, 1, 2, 3).map(number -> number == 3);
        return Combinators.combine(commands, sometimes, sometimes).as(Step::new).list().ofMaxSize(25).withoutEdgeCases();
    }

    private static Arbitrary<String> inEitherCase(String... texts) {
        return Arbitraries.of(texts).flatMap(text -> Arbitraries.of(text, OperatorModel.lower(text)));
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static Arbitrary<String> line(Arbitrary<String>... parts) {
        return Combinators.combine(List.of(parts)).as(words -> String.join(" ", words));
    }
}
