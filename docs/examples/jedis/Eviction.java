/// A cache fills the server's memory while a client holds a lock.
/// Left out: a random value for the lock, and its release. WholeLock.java has both.

import readis.testing.TestRedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

static final int LEASE_MS = 10_000;
static final int TTL_MS = 60_000;
static final int PAGES = 2_000;
static final String PAGE = "x".repeat(10_000);

final TestRedis cacheServer = start("volatile-lru");
final TestRedis noEvictionServer = start("noeviction");
final TestRedis lockServer = cacheServer;

static TestRedis start(String policy) {
    TestRedis server = TestRedis.builder().config("maxmemory", "2mb").config("maxmemory-policy", policy).start();
    server.freezeTime();
    return server;
}

void acquire(String owner) {
    try (RedisClient redis = RedisClient.create(lockServer.host(), lockServer.port())) {
        boolean isAcquired = redis.set("lock", owner, SetParams.setParams().nx().px(LEASE_MS)) != null;
        IO.println(owner + (isAcquired ? " gets the lock" : " is refused"));
    }
}

void fillCache() {
    try (RedisClient redis = RedisClient.create(cacheServer.host(), cacheServer.port())) {
        for (int page = 0; page < PAGES; page++) {
            redis.set("page:" + page, PAGE, SetParams.setParams().px(TTL_MS));
        }
    }
}

void main() {
    try (cacheServer; noEvictionServer) {
        acquire("ann");
        lockServer.advance(Duration.ofSeconds(2));
        fillCache();
        IO.println("2 s later, " + PAGES + " pages are written to the cache");
        acquire("bob");
    }
}
