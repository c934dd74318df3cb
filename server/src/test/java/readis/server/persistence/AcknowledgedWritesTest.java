package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NeedsLua;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.seed.Seed;
import readis.server.ServerProcess;
import readis.server.WireClient;

/// A server with an AOF is repeatedly killed, or runs out of memory or disk, during writes and rewrites. Every acknowledged
/// write must survive the restart.
///
/// It uses `appendfsync always`. Otherwise, as in Redis, writes acknowledged while the disk is full stay buffered and are
/// lost with the process.
@Tag("ci")
@NeedsLua
class AcknowledgedWritesTest {

    private static final int FEW = 3;
    private static final int MANY = 200;
    private static final int KEYS = 2000;
    private static final int LONGEST_VALUE = 4000;

    private enum Fault { KILL, NO_MEMORY, NO_DISK }

    @TempDir
    private Path directory;
    private final RandomGenerator random = Seed.random();
    /// The number of the last write to each key that was acknowledged; 0 before the first.
    private final long[] acknowledged = new long[KEYS];
    private long writes;
    private int unanswered;

    @Test
    void nothingAcknowledgedIsLost() {
        survives(FEW);
    }

    @Test
    @Tag("long")
    void nothingAcknowledgedIsLostInALongTime() {
        survives(MANY);
    }

    private void survives(int rounds) {
        try (ServerProcess server = new ServerProcess(ServerProcess.Kind.READIS, directory, "--appendonly", "yes",
                "--appendfsync", "always", "--auto-aof-rewrite-min-size", "1mb", "--auto-aof-rewrite-percentage", "50")) {
            for (int round = 0; round < rounds; round++) {
                Fault fault = Fault.values()[round % Fault.values().length];
                if (fault == Fault.NO_DISK) {
                    server.kill();
                    server.startWithFilesUpTo(random.nextInt(300, 900));
                }
                write(server, fault);
                server.kill();
                server.start();
                check(server, fault);
            }
        }
    }

    /// Writes until the fault occurs, or for a while if the fault is a kill.
    private void write(ServerProcess server, Fault fault) {
        long end = writes + (fault == Fault.KILL ? random.nextInt(1, 10_000) : 100_000);
        Thread allocator = Thread.ofPlatform().unstarted(() -> exhaust(server));
        if (fault == Fault.NO_MEMORY) {
            allocator.start();
        }
        try (WireClient client = WireClient.to(server.port())) {
            boolean isTaken = true;
            while (isTaken && writes < end) {
                unanswered = random.nextInt(KEYS);
                writes++;
                isTaken = client.call(Request.of("SET", "key:" + unanswered, value())).equals(Reply.OK);
                acknowledged[unanswered] = isTaken ? writes : acknowledged[unanswered];
            }
            assertThat(isTaken).isEqualTo(fault == Fault.KILL);
        } catch (UncheckedIOException | IllegalStateException gone) {
            assertThat(fault).isNotEqualTo(Fault.KILL);
        }
        join(allocator);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private String value() {
        return writes + ":" + "x".repeat(random.nextInt(LONGEST_VALUE));
    }

    /// Asks for more than the heap can hold, in a script that has already written. A read would fail alone.
    private static void exhaust(ServerProcess server) {
        try (WireClient client = WireClient.to(server.port())) {
            client.call(Request.of("EVAL", "redis.call('SET', 'half', 'done') local copies, text = {}, string.rep('x', 1e6) "
                    + "for i = 1, 1000 do copies[i] = text end return copies", "0"));
        } catch (UncheckedIOException | IllegalStateException gone) {
            // the server has exited, as expected
        }
    }

    /// The last write may have been applied without being acknowledged.
    private void check(ServerProcess server, Fault fault) {
        Request everything = Request.of(Stream.concat(Stream.of(Bytes.of("MGET")),
                IntStream.range(0, KEYS).mapToObj(key -> Bytes.of("key:" + key))).toList());
        try (WireClient client = WireClient.to(server.port())) {
            List<Reply> values = ((Reply.Array) client.call(everything)).items();
            long[] found = values.stream().mapToLong(AcknowledgedWritesTest::number).toArray();
            if (found[unanswered] == writes) {
                acknowledged[unanswered] = writes;
            }
            assertThat(found).as("after %s, %d writes:%n%s", fault, writes, server.log()).isEqualTo(acknowledged);
        }
    }

    private static long number(Reply value) {
        return value instanceof Reply.Bulk(Bytes text) ? Long.parseLong(text.toString().replaceFirst(":.*", "")) : 0;
    }
}
