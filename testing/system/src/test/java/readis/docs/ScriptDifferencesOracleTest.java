package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The differences of `docs/manual/differences.md` that concern scripts, shown on both servers.
class ScriptDifferencesOracleTest extends OnBothServers {

    private static Reply eval(WireClient client, String script) {
        return client.call(Request.of("EVAL", script, "0"));
    }

    @Test
    void whatAScriptChoosesForItsJsonEndsWithIt() {
        differences.named("script-json");
        for (WireClient client : new WireClient[] {toRedis, toReadis}) {
            eval(client, "cjson.encode_max_depth(7)");
        }
        assertThat(eval(toRedis, "return cjson.encode_max_depth()")).isEqualTo(Reply.integer(7));
        assertThat(eval(toReadis, "return cjson.encode_max_depth()")).isEqualTo(Reply.integer(1000));
    }

    @Test
    void theTablesOfTheHouseAreEmptyStandIns() {
        differences.named("script-stand-ins");
        assertThat(eval(toRedis, "return next(redis) ~= nil")).isEqualTo(Reply.integer(1));
        assertThat(eval(toReadis, "return next(redis) ~= nil")).isEqualTo(Reply.NULL);
    }

    @Test
    void aTailCallLosesItsLine() {
        differences.named("script-tail-call");
        assertThat(eval(toRedis, "return pairs(nil)").toString()).contains("on @user_script:1.");
        assertThat(eval(toReadis, "return pairs(nil)").toString()).contains("on =(tail call):-1.");
    }

    @Test
    void anErrorBehindAWrapperNamesTheSandbox() {
        differences.named("script-wrapper-line");
        for (String script : List.of("cjson.new().decode('{')", "collectgarbage('step', 'x')", "load(function() end, {})")) {
            assertThat(eval(toRedis, script).toString()).contains("ERR user_script:1: ");
            assertThat(eval(toReadis, script).toString()).containsPattern("ERR readis:\\d+: ")
                    .contains("on @user_script:1.");
        }
    }

    @Test
    void loadChecksItsSecondArgumentAfterReading() {
        differences.named("script-load-name");
        String withTable = "load(function() end, {})";
        String withFalse = "load(function() end, false)";
        String withFailingReader = "return select(2, load(function() error('unreadable', 0) end, {}))";
        for (String script : List.of(withTable, withFalse, withFailingReader)) {
            assertThat(eval(toRedis, script).toString()).contains("bad argument #2 to 'load'");
        }
        assertThat(eval(toReadis, withTable).toString()).contains("bad argument #2 to 'loadstring'");
        assertThat(eval(toReadis, withFalse)).isEqualTo(Reply.NULL);
        assertThat(eval(toReadis, withFailingReader)).isEqualTo(Reply.bulk("unreadable"));
    }

    @Test
    void theCollectorsSettingsIgnoreABadSecondArgument() {
        differences.named("script-collector");
        for (String option : List.of("stop", "restart", "setpause", "setstepmul")) {
            String script = "collectgarbage('%s', 'x')".formatted(option);
            assertThat(eval(toRedis, script).toString()).contains("bad argument #2");
            assertThat(eval(toReadis, script)).isEqualTo(Reply.NULL);
        }
    }

    @Test
    void wrappersTreatMissingArgumentsDifferently() {
        differences.named("script-wrapper-arguments");
        for (String script : List.of("rawget({})", "rawset({}, 1)", "xpcall(type)")) {
            assertThat(eval(toRedis, script).toString()).contains("value expected");
            assertThat(eval(toReadis, script)).isEqualTo(Reply.NULL);
        }
        assertThat(eval(toRedis, "return pcall() == false")).isEqualTo(Reply.integer(1));
        assertThat(eval(toReadis, "return pcall() == false").toString()).contains("value expected");
    }

    @Test
    @EnabledOnOs(architectures = {"amd64", "x86_64"}, disabledReason = "asserts what Redis does on x86-64")
    void aNanLosesItsSign() {
        differences.named("script-nan");
        for (String script : List.of("return redis.call('ECHO', 0/0)", "return tostring(cjson.decode('-nan'))")) {
            assertThat(eval(toRedis, script)).isEqualTo(Reply.bulk("-nan"));
            assertThat(eval(toReadis, script)).isEqualTo(Reply.bulk("nan"));
        }
    }

    @Test
    @EnabledOnOs(architectures = {"amd64", "x86_64"}, disabledReason = "asserts what Redis does on x86-64")
    void undefinedConversionsToIntegersDiffer() {
        differences.named("script-casts");
        assertThat(eval(toRedis, "return redis.log(0/0, 'text')").toString()).contains("Invalid debug level");
        assertThat(eval(toReadis, "return redis.log(0/0, 'text')")).isEqualTo(Reply.NULL);
        String emptyString = "return (struct.unpack('dc0', struct.pack('d', 1e30)))";
        assertThat(eval(toRedis, emptyString)).isEqualTo(Reply.bulk(""));
        assertThat(eval(toReadis, emptyString).toString()).contains("data string too short");
    }

    /// Redis's result depends on which key `next` returns last, so the small key is tried in several positions.
    @Test
    @EnabledOnOs(architectures = {"amd64", "x86_64"}, disabledReason = "asserts what Redis does on x86-64")
    void aTableWithAHugeIntegerKeyIsAlwaysAJsonObject() {
        differences.named("script-json-keys");
        String firstCharacters = "local all = '' for key = 1, 10 do "
                + "all = all .. cjson.encode({[2^40] = 0, [key] = 0}):sub(1, 1) end return all";
        assertThat(eval(toRedis, firstCharacters).toString()).contains("[[");
        assertThat(eval(toReadis, firstCharacters)).isEqualTo(Reply.bulk("{".repeat(10)));
    }

    @Test
    void scriptsMayAskForTheTimeTheyTake() {
        differences.named("script-clock");
        assertThat(eval(toRedis, "return os.clock() >= 0").toString()).contains("nonexistent global variable 'os'");
        assertThat(eval(toReadis, "return os.clock() >= 0")).isEqualTo(Reply.integer(1));
        assertThat(eval(toReadis, "return os.time")).isEqualTo(Reply.NULL);
        assertThat(eval(toReadis, "os.time = 1").toString()).contains("Attempt to modify a readonly table");
    }

    @Test
    void scriptsHaveAllGlobalsOfLua() {
        differences.named("script-globals");
        for (String name : new String[] {"getfenv", "setfenv", "newproxy"}) {
            assertThat(eval(toRedis, "return type(" + name + ")").toString()).contains("nonexistent global variable");
            assertThat(eval(toReadis, "return type(" + name + ")")).isEqualTo(Reply.bulk("function"));
        }
    }

    @Test
    void aPfcountThatUpdatesItsCacheLetsTheScriptWrite() {
        differences.named("script-pfcount");
        for (WireClient client : new WireClient[] {toRedis, toReadis}) {
            client.call("PFADD visitors ann");
            client.call("CONFIG SET min-replicas-to-write 1");
        }
        String script = "redis.call('PFCOUNT', 'visitors') return redis.call('SET', 'k', 'v')";
        assertThat(eval(toRedis, script).toString()).contains("NOREPLICAS");
        assertThat(eval(toReadis, script)).isEqualTo(Reply.OK);
        assertThat(eval(toReadis, script).toString()).as("the count is cached now").contains("NOREPLICAS");
    }

    @Test
    void thereIsNoDebugger() {
        differences.named("script-debug");
        for (String request : new String[] {"SCRIPT DEBUG NO", "SCRIPT DEBUG MAYBE"}) {
            assertThat(toReadis.call(request)).isEqualTo(toRedis.call(request));
        }
        assertThat(toRedis.call("SCRIPT DEBUG YES")).isEqualTo(Reply.OK);
        toRedis.call("SCRIPT DEBUG NO");
        assertThat(toReadis.call("SCRIPT DEBUG YES").toString()).contains("this server has no debugger for scripts");
        assertThat(eval(toReadis, "return redis.call('SET', 'k', 'v')").toString()).contains("<endsession>");
        assertThat(toReadis.reply().toString()).contains("The script was not run");
        assertThat(toReadis.call("EXISTS k")).isEqualTo(Reply.integer(0));
        assertThat(eval(toReadis, "return 1")).isEqualTo(Reply.integer(1));
    }

    @Test
    void twoSpellingsOfAFunctionAreOneName() {
        differences.named("function-case");
        Request load = Request.of("FUNCTION", "LOAD", "#!lua name=l\nlocal function f() return 1 end\n"
                + "redis.register_function('f', f) redis.register_function('F', f)");
        assertThat(toRedis.call(load)).isEqualTo(Reply.bulk("l"));
        assertThat(toReadis.call(load).toString()).contains("Function already exists in the library");
    }

    @Test
    void thereIsALimitForTheMemoryOfScripts() {
        differences.named("script-memory");
        String script = "return #string.rep('x', 5000000)";
        assertThat(toReadis.call("CONFIG SET lua-memory-limit 4mb")).isEqualTo(Reply.OK);
        assertThat(toRedis.call("CONFIG SET lua-memory-limit 4mb")).isInstanceOf(Reply.Error.class);
        assertThat(eval(toRedis, script)).isEqualTo(Reply.integer(5_000_000));
        assertThat(eval(toReadis, script).toString()).contains("not enough memory");
    }

    @Test
    void theCollectorIsNotForScripts() {
        differences.named("script-collector");
        for (WireClient client : new WireClient[] {toRedis, toReadis}) {
            assertThat(eval(client, "return collectgarbage('setpause', 300)")).isEqualTo(Reply.integer(200));
        }
        assertThat(eval(toRedis, "return collectgarbage('setpause', 300)")).isEqualTo(Reply.integer(300));
        assertThat(eval(toReadis, "return collectgarbage('setpause', 300)")).isEqualTo(Reply.integer(200));
    }
}
