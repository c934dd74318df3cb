package readis.server.bench;

import java.io.IOException;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.nodes.BlockingClient;

/// Data of which a server under measurement is filled full.
///
/// @param name what the table calls it
/// @param count how many requests make it
/// @param request the request of each number
record Filling(String name, int count, IntFunction<Request> request) {

    private static final int BATCH = 1000;
    private static final int FIELDS = 10;
    private static final String VALUE = "x".repeat(32);
    private static final int PAGE = 1000;
    private static final String TWO_PAGES = "x".repeat(2 * PAGE);

    /// No data at all.
    static final Filling NOTHING = new Filling("an empty server", 0, _ -> Request.of("PING"));

    /// Strings of 32 bytes.
    static Filling strings(int count) {
        return new Filling(String.format(Locale.ROOT, "%,d strings of 32 bytes", count), count,
                number -> Request.of("SET", "key:" + number, VALUE));
    }

    /// Strings of 500 to 1500 bytes, such as pages that a cache keeps. They have another length each time.
    static Filling pages(int count) {
        RandomGenerator random = new SplittableRandom(count);
        return new Filling(String.format(Locale.ROOT, "%,d strings of 500 to 1500 bytes", count), count,
                number -> Request.of("SET", "key:" + number,
                        TWO_PAGES.substring(0, random.nextInt(PAGE / 2, PAGE + PAGE / 2))));
    }

    /// Strings of 32 bytes with the names that redis-benchmark gives its keys;
    /// they all die at `deadline`, a Unix time in ms.
    static Filling mortals(int count, long deadline) {
        String end = String.valueOf(deadline);
        return new Filling(String.format(Locale.ROOT, "%,d keys that die", count), count,
                number -> Request.of("SET", String.format(Locale.ROOT, "key:%012d", number), VALUE, "PXAT", end));
    }

    /// Hashes of ten small fields.
    static Filling hashes(int count) {
        return new Filling(String.format(Locale.ROOT, "%,d hashes of ten fields", count), count, Filling::hash);
    }

    /// Writes to all types. Each type of collection has many small values and one large one, and some strings have a TTL.
    static Filling mixed(int count) {
        return new Filling(String.format(Locale.ROOT, "%,d writes to all types", count), count, number -> {
            RandomGenerator random = new SplittableRandom(number);
            String key = random.nextInt(3) == 0 ? "large" : String.valueOf(random.nextInt(count / 100));
            String word = Long.toHexString(random.nextLong() >>> random.nextInt(40));
            return switch (random.nextInt(8)) {
                case 0 -> Request.of("SET", "string:" + number, word, "EX", "86400");
                case 1, 2 -> Request.of("SET", "string:" + random.nextInt(count / 10), word);
                case 3 -> Request.of("HSET", "hash:" + key, "field:" + number, word);
                case 4 -> Request.of("RPUSH", "list:" + key, word);
                case 5 -> Request.of("SADD", "set:" + key, word);
                case 6 -> Request.of("ZADD", "zset:" + key, String.valueOf(random.nextInt(1_000_000) / 100.0), word);
                default -> Request.of("XADD", "stream:" + key, "*", "field", word);
            };
        });
    }

    private static Request hash(int number) {
        String[] words = new String[2 + 2 * FIELDS];
        words[0] = "HSET";
        words[1] = "hash:" + number;
        for (int field = 0; field < FIELDS; field++) {
            words[2 + 2 * field] = "field" + field;
            words[3 + 2 * field] = "value" + number;
        }
        return Request.of(words);
    }

    /// Puts the data into the server at the other end of `client`.
    ///
    /// @throws IOException when the server refuses a request, or goes away
    void into(BlockingClient client) throws IOException {
        for (int first = 0; first < count; first += BATCH) {
            WireBuffer batch = new WireBuffer();
            int end = Math.min(count, first + BATCH);
            for (int number = first; number < end; number++) {
                RequestEncoder.encode(request.apply(number), batch);
            }
            client.send(batch);
            for (int number = first; number < end; number++) {
                client.reply();
            }
        }
    }
}
