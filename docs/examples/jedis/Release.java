/// A client releases a lock that has expired and now belongs to another.
/// Left out: a random value for the lock, and a release when the work throws. WholeLock.java has both.

import readis.testing.TestRedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

static final int LEASE_MS = 10_000;
static final String RELEASE = """
        if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
        return redis.call('DEL', KEYS[1])""";

final TestRedis server = TestRedis.start();
final RedisClient redis = RedisClient.create(server.host(), server.port());

void acquire(String owner) {
    boolean isAcquired = redis.set("lock", owner, SetParams.setParams().nx().px(LEASE_MS)) != null;
    IO.println(owner + (isAcquired ? " gets the lock" : " is refused"));
}

void release(String owner) {
    redis.del("lock");
    IO.println(owner + " releases; the lock's owner is " + redis.get("lock"));
}

void main() {
    try (server; redis) {
        server.freezeTime();
        acquire("ann");
        acquire("bob");
        server.advance(Duration.ofSeconds(11));
        IO.println("11 s pass");
        acquire("bob");
        release("ann");
        acquire("eve");
    }
}
