package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.SteppedServer;
import readis.server.process.Log;

/// What a server does when a command in its AOF fails.
class ReplayErrorProperties {

    @Property
    @Law("SRV-53")
    void aReplayedCommandThatFailsIsReported(@ForAll boolean isInTransaction, @ForAll boolean panics) {
        SteppedServer server = new SteppedServer(isInTransaction
                ? aofOf("MULTI", "SET a 1", "EXEC", "MULTI", "SET k x", "INCR k", "SET b 1", "EXEC")
                : aofOf("SET k x", "INCR k", "SET b 1"));
        server.set("appendonly", "yes");
        server.set("propagation-error-behavior", panics ? "panic" : "ignore");
        server.files.start(false, () -> { });
        List<String> log = new ArrayList<>();

        Throwable exit = catchThrowable(() -> Log.capture((_, values) -> log.add(Arrays.toString(values)), server::round));

        assertThat(exit instanceof UnrecoverableException).isEqualTo(panics);
        assertThat(server.data().containsKey("0:b")).isEqualTo(!panics || isInTransaction);
        assertThat(server.statistics.unexpectedErrors).isOne();
        assertThat(server.statistics.lastUnexpectedError).contains("incr");
        assertThat(log).anyMatch(line -> line.contains("AOF-loading-client") && line.endsWith("incr,  on key 'k']"));
    }

    @Example
    @Law("SRV-53")
    void aCommandThatCannotBeReplayedStopsTheStart() {
        for (String line : List.of("NOSUCH k", "SET k")) {
            assertThatThrownBy(() -> SteppedServer.on(aofOf(line), "appendonly yes"))
                    .isInstanceOf(UnrecoverableException.class).hasMessageStartingWith("Unknown command");
        }
    }

    private static LosingDisk aofOf(String... lines) {
        LosingDisk machine = SteppedServer.on(new LosingDisk(), "appendonly yes").machine;
        WireBuffer bytes = new WireBuffer();
        Stream.of(lines).forEach(line -> RequestEncoder.encode(Request.of(line.split(" ")), bytes));
        machine.put(AofWritingProperties.INCREMENT, bytes.takeAll());
        return machine;
    }
}
