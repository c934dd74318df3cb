/// A hot key expires. One request arrives in each millisecond of the following second.
/// Left out: the database, writers, and the second attempt of a client that is told to wait.

import readis.testing.TestRedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

static final int TTL_MS = 60_000;
static final int QUERY_MS = 200;
static final int LEASE_MS = 1_000;
static final boolean QUERY_NEEDS_LEASE = false;
static final String FILL = """
        if redis.call('GET', KEYS[2]) ~= ARGV[1] then return 0 end
        redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3])
        return redis.call('DEL', KEYS[2])""";

final TestRedis server = TestRedis.start();
final RedisClient redis = RedisClient.create(server.host(), server.port());
/// The lease that each query's client has asked for, by the time at which the query ends.
final Map<Integer, String> queries = new HashMap<>();
int hits;
int toldToWait;

void request(int now) {
    if (redis.get("price") != null) {
        hits++;
        return;
    }
    String lease = UUID.randomUUID().toString();
    boolean hasLease = redis.set("price:lease", lease, SetParams.setParams().nx().px(LEASE_MS)) != null;
    if (hasLease || !QUERY_NEEDS_LEASE) {
        queries.put(now + QUERY_MS, lease);
    } else {
        toldToWait++;
    }
}

void main() {
    try (server; redis) {
        server.freezeTime();
        redis.set("price", "10", SetParams.setParams().px(TTL_MS));
        server.advance(Duration.ofMillis(TTL_MS + 1));
        for (int now = 0; now < 1_000; now++) {
            if (queries.containsKey(now)) {
                redis.eval(FILL, List.of("price", "price:lease"), List.of(queries.get(now), "10", "" + TTL_MS));
            }
            request(now);
            server.advance(Duration.ofMillis(1));
        }
        IO.println("hits: " + hits + ", database calls: " + queries.size() + ", told to wait: " + toldToWait);
    }
}
