package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.Request;
import readis.protocol.WireBuffer;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.server.Server;
import readis.workload.Workload;

/// A request that touches a few elements allocates about as much on a value of 100,000 elements as on one of 10,000.
///
/// Allocation stands in for time, because it does not depend on the machine's load. A walk that allocates nothing is missed.
@Tag("ci")
@Tag("slow")
class CostTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int SMALL = 10_000;
    private static final int LARGE = 100_000;
    private static final int REQUESTS = 400;
    /// Less than one byte for each additional element.
    private static final long SLACK = 32 * 1024;
    /// A request has touched many elements if its reply, or its change of the memory usage, exceeds this many bytes.
    private static final long MANY = 4096;

    /// Commands that examine a whole value by definition, whatever they reply.
    private static final Set<String> LINEAR = Set.of("dump", "copy", "sort", "sort_ro", "digest", "lcs", "stralgo", "bitop",
            "bitcount", "bitpos", "delifeq", "incrbyfloat", "sinter", "sintercard", "sinterstore", "sunion", "sunionstore",
            "sdiff", "sdiffstore", "zinter", "zintercard", "zinterstore", "zunion", "zunionstore", "zdiff", "zdiffstore");
    /// Options that compare a whole string, or trim past all entries that a group still needs.
    private static final Set<String> LINEAR_OPTIONS = Set.of("ifeq", "ifne", "ifdeq", "ifdne", "acked");
    /// These would change the original keys.
    private static final Set<String> OTHER_DATABASES = Set.of("swapdb", "flushall", "move");
    /// A search examines all places in its area, so the area is far from those of [Shape#PLACES].
    private static final String SMALL_AREAS = "[geo]\nradius = 0, 1, 20, 200\nlongitude = 15, 15.0001, 13.361389";

    /// The key `a` gets one element from each request.
    enum Shape {
        STRING("string", _ -> "APPEND a x"),
        BITMAP("bitmap", i -> "SETBIT a " + 8 * i + " 1"),
        LIST_OF_NUMBERS("list", i -> "RPUSH a " + (1000 + i)),
        LIST_OF_WORDS("list", i -> "RPUSH a " + name(i)),
        SET_OF_NUMBERS("set", i -> "SADD a " + (1000 + i)),
        SET_OF_WORDS("set", i -> "SADD a " + name(i)),
        HASH("hash", i -> "HSET a " + name(i) + " v"),
        HASH_WITH_TTLS("hash", i -> "HSETEX a EX " + (1_000_000 + i) + " FIELDS 1 " + name(i) + " v"),
        DIFFERENT_SCORES("sorted-set", i -> "ZADD a " + (10 + i) + " " + name(i)),
        NAMES_WITH_EQUAL_SCORES("lex", i -> "ZADD a 0 " + name(i)),
        NAMES_WITH_RISING_SCORES("lex", i -> "ZADD a " + (-LARGE + i) + " " + name(i)),
        PLACES("geo", i -> "GEOADD a -100." + i + " -50." + i + " " + name(i)),
        STREAM("stream", i -> "XADD a 100-" + i + " f v"),
        PENDING_STREAM("stream", i -> "XADD a 100-" + i + " f v; XREADGROUP GROUP g p STREAMS a >");

        private final String topic;
        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final IntFunction<String> element;

        Shape(String topic, IntFunction<String> element) {
            this.topic = topic;
            this.element = element;
        }

        /// Before the workload's names, in byte order.
        private static String name(int number) {
            return "0:" + (1_000_000 + number);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSmallRequestCostsTheSameOnALargeValue(Shape shape) {
        RandomGenerator random = Seed.random();
        Workload workload = Workload.of(newServer().table()).with(SMALL_AREAS)
                .without(command -> LINEAR.contains(command.name()) || OTHER_DATABASES.contains(command.name()));
        List<Request> setup = workload.setup(shape.topic, random);
        Subject small = new Subject(setup, shape, SMALL);
        Subject large = new Subject(setup, shape, LARGE);
        Map<String, String> expensive = new TreeMap<>();
        int compared = 0;

        for (int i = 0; i < REQUESTS; i++) {
            Request request = workload.request(shape.topic, random);
            Optional<Long> base = isLinear(request, shape) ? Optional.empty() : small.cost(request);
            if (base.isPresent()) {
                compared++;
                long limit = 2 * base.get() + SLACK;
                // A first attempt may also load classes, or grow a table.
                large.cost(request).filter(bytes -> bytes > limit).flatMap(_ -> large.costAgain(request))
                        .filter(bytes -> bytes > limit).ifPresent(bytes -> expensive.put(
                                request.name().toString(), "%s: %s bytes, not %s".formatted(request, bytes, base.get())));
            }
        }

        assertThat(expensive.values()).as("if a command must examine the whole value, add it to LINEAR in CostTest.java")
                .isEmpty();
        assertThat(compared).isGreaterThan(REQUESTS / 2);
    }

    /// A write by member walks a set whose scores differ (`lex-range` in differences.md). A range that replaces its source
    /// may be as large as the source, which the memory usage would not show.
    private static boolean isLinear(Request request, Shape shape) {
        List<String> words = request.words().stream().map(word -> word.toLowerCase().toLatin1()).toList();
        boolean storesRange = words.getFirst().equals("zrangestore") && words.size() > 2;
        boolean writesByMember = words.getFirst().equals("zremrangebylex") || (storesRange && words.contains("bylex"));
        return words.stream().anyMatch(LINEAR_OPTIONS::contains) || (storesRange && words.get(1).equals(words.get(2)))
                || (writesByMember && shape != Shape.NAMES_WITH_EQUAL_SCORES);
    }

    private static Server newServer() {
        return new Server(InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z")), new SplittableRandom(1));
    }

    /// A server with the large value. Database 1 keeps the original keys, to undo a request that has touched many elements.
    private static final class Subject {

        private final Server server = newServer();
        private final Session session = server.newSession();

        Subject(List<Request> setup, Shape shape, int elements) {
            ask("SELECT 1");
            setup.forEach(request -> server.dispatch(session, request));
            IntStream.range(0, elements).mapToObj(shape.element).forEach(this::ask);
            restore();
        }

        /// The bytes that `request` allocates; empty if it has touched many elements.
        Optional<Long> cost(Request request) {
            List<Long> usage = memoryUsage();
            long before = THREADS.getCurrentThreadAllocatedBytes();
            Reply reply = server.dispatch(session, request);
            long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
            List<Long> after = memoryUsage();
            if (IntStream.range(0, usage.size()).anyMatch(i -> Math.abs(after.get(i) - usage.get(i)) > MANY)) {
                restore();
                return Optional.empty();
            }
            WireBuffer encoded = new WireBuffer();
            ReplyEncoder.encode(reply, session.version(), encoded);
            return encoded.size() > MANY ? Optional.empty() : Optional.of(bytes);
        }

        Optional<Long> costAgain(Request request) {
            restore();
            return cost(request);
        }

        private List<Long> memoryUsage() {
            List<Long> usage = new ArrayList<>();
            for (String key : List.of("a", "b", "c")) {
                usage.add(server.dispatch(session, Request.of("MEMORY", "USAGE", key)) instanceof Reply.Int(long bytes)
                        ? bytes : 0L);
            }
            return usage;
        }

        private void restore() {
            ask("SELECT 0; FLUSHDB; SELECT 1; COPY a a DB 0; COPY b b DB 0; SELECT 0");
        }

        private void ask(String pipeline) {
            for (String line : pipeline.split("; ", -1)) {
                if (server.dispatch(session, Request.of(line.split(" ", -1))) instanceof Reply.Error error) {
                    throw new AssertionError(line + ": " + error);
                }
            }
        }
    }
}
