/// The core of Redlock, on five independent servers with a clock each. Ann reaches the first three, and Bob the last three.
/// Left out: a random value, short timeouts, the margin for clock drift, and releasing, even after a failed attempt.

import readis.testing.TestRedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

static final int LEASE_MS = 10_000;
static final int CLOCK_JUMP_MS = 0;

final List<TestRedis> servers = Stream.generate(TestRedis::start).limit(5).toList();

void acquire(String owner) {
    // Unlike the wall clock, nanoTime cannot be set.
    long start = System.nanoTime();
    long granted = servers.stream().filter(server -> lock(server, owner)).count();
    long msLeft = LEASE_MS - Duration.ofNanos(System.nanoTime() - start).toMillis();
    boolean isAcquired = granted > servers.size() / 2 && msLeft > 0;
    IO.println(owner + " locks " + granted + " of 5, and " + (isAcquired ? "holds the lock" : "gives up"));
}

boolean lock(TestRedis server, String owner) {
    try (RedisClient redis = RedisClient.create(server.host(), server.port())) {
        return redis.set("lock", owner, SetParams.setParams().nx().px(LEASE_MS)) != null;
    } catch (JedisException failed) {
        // A server that is down or replies with an error counts as a refusal.
        return false;
    }
}

void acquireWithout(String owner, List<TestRedis> unreachable) {
    unreachable.forEach(server -> server.faults().refuseConnections());
    acquire(owner);
    unreachable.forEach(server -> server.faults().end());
}

void main() {
    servers.forEach(TestRedis::freezeTime);
    acquireWithout("ann", servers.subList(3, 5));
    servers.get(2).advance(Duration.ofMillis(CLOCK_JUMP_MS));
    acquireWithout("bob", servers.subList(0, 2));
    servers.forEach(TestRedis::close);
}
