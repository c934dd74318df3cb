package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.kit.Task;

/// LATENCY DOCTOR names the command that dominated the last burst.
@Task(4)
class DoctorTest {

    private static final String ADVICE =
            "- Most of the last burst was '%s', %s times: ask for more with one command, or for less at a time.\n";

    private final Cycles cycles = new Cycles(10);

    @Test
    void itNamesTheCommandThatTookMostOfTheTime() {
        cycles.quick("hget", 3);
        cycles.run("lrange", 9000);
        cycles.quick("hget", 2);
        cycles.end();
        assertThat(cycles.doctor()).endsWith(ADVICE.formatted("lrange", 1));
        cycles.quick("hget", 6);
        cycles.run("lrange", 5500);
        cycles.end();
        assertThat(cycles.doctor()).as("the last burst counts").endsWith(ADVICE.formatted("hget", 6));
    }

    @Test
    void aCycleThatIsNoBurstChangesNothing() {
        cycles.quick("get", 12);
        cycles.end();
        cycles.quick("set", 9);
        cycles.end();
        cycles.end();
        assertThat(cycles.doctor()).endsWith(ADVICE.formatted("get", 12));
        cycles.quick("set", 4);
        cycles.quick("get", 6);
        cycles.end();
        assertThat(cycles.doctor()).as("the next burst, of exactly 10 ms").endsWith(ADVICE.formatted("get", 6));
    }

    @Test
    void onlyTheCallsOfTheBurstCount() {
        cycles.run("keys", 15_000);
        cycles.run("get", 10_000);
        cycles.run("exec", 4000, () -> cycles.quick("get", 3));
        cycles.quick("get", 7);
        cycles.end();
        assertThat(cycles.doctor()).as("without slow and nested calls").endsWith(ADVICE.formatted("get", 7));
    }

    @Test
    void callsOfLessThanAMillisecondAddUp() {
        cycles.run("lrange", 9000);
        for (int i = 0; i < 10_000; i++) {
            cycles.run("hget", 300);
        }
        cycles.end();
        assertThat(cycles.doctor()).endsWith(ADVICE.formatted("hget", 10_000));
    }

    @Test
    void withoutABurstItSaysNothing() {
        cycles.quick("get", 12);
        cycles.end();
        cycles.reset();
        assertThat(cycles.doctor()).doesNotContain("burst");
    }

    @Test
    void aSubcommandIsACommandOfItsOwn() {
        cycles.quick("get", 5);
        cycles.quick("config|get", 6);
        cycles.end();
        assertThat(cycles.doctor()).endsWith(ADVICE.formatted("config|get", 6));
    }
}
