/// Cache-aside, with a write that falls between a reader's query and its fill.
/// Left out: handling errors of Redis, repeating a DEL that failed, and the hash tag that the two keys need in a cluster.
/// A query that throws keeps its lease until that expires.

import readis.testing.TestRedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

static final int TTL_MS = 60_000;
static final int LEASE_MS = 1_000;
/// Redis cannot store null, so a missing row is cached as this value.
static final String NO_ROW = "none";
static final String FILL = """
        if redis.call('GET', KEYS[2]) ~= ARGV[1] then return 0 end
        redis.call('SET', KEYS[1], ARGV[2], 'PX', ARGV[3])
        return redis.call('DEL', KEYS[2])""";

final TestRedis server = TestRedis.start();
final RedisClient redis = RedisClient.create(server.host(), server.port());
String database = "10";

String read() {
    String price = redis.get("price");
    if (price == null) {
        price = query();
        redis.set("price", price, SetParams.setParams().px(TTL_MS));
    }
    return price;
}

void write(String price) {
    database = price;
    redis.del("price", "price:lease");
}

String readWithLease() {
    String price = redis.get("price");
    if (price == null) {
        String lease = UUID.randomUUID().toString();
        redis.set("price:lease", lease, SetParams.setParams().nx().px(LEASE_MS));
        price = query();
        redis.eval(FILL, List.of("price", "price:lease"), List.of(lease, price, "" + TTL_MS));
    }
    return price;
}

/// Bob's write happens while the result of the first query is on its way.
String query() {
    String result = Objects.requireNonNullElse(database, NO_ROW);
    if (result.equals("10")) {
        write("12");
        IO.println("bob has written 12");
    }
    return result;
}

void show(String reader) {
    String price = read();
    IO.println(reader + " reads " + price + "; the cache has " + redis.get("price"));
}

void main() {
    try (server; redis) {
        server.freezeTime();
        show("ann");
        server.advance(Duration.ofSeconds(59));
        show("59 s later, eve");
    }
}
