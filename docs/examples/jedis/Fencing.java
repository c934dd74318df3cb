/// Two clients deposit into one account under a lock. The argument chooses the fault: `pause` or `failover`.
/// Left out: a random value for the lock, and its release, so it stays taken until it expires. WholeLock.java has both.

import readis.testing.TestRedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

static final int LEASE_MS = 10_000;
static final boolean IS_FENCED = false;

/// The resource that the lock protects. It stands for a database, in which each method is one transaction.
static class Account {
    private int balance = 100;
    private long highestToken;

    int read(long token) {
        check(token);
        return balance;
    }

    void write(long token, int newBalance) {
        check(token);
        balance = newBalance;
    }

    private void check(long token) {
        if (IS_FENCED && token < highestToken) {
            throw new IllegalStateException("token " + token + " is below " + highestToken);
        }
        highestToken = Math.max(highestToken, token);
    }

    long nextToken() {
        return ++highestToken;
    }
}

final Account account = new Account();

void deposit(String owner, TestRedis server, int amount, Runnable meanwhile) {
    try (RedisClient redis = RedisClient.create(server.host(), server.port())) {
        if (redis.set("lock", owner, SetParams.setParams().nx().px(LEASE_MS)) == null) {
            throw new IllegalStateException("the lock is taken");
        }
        long token = redis.incr("token");
        int balance = account.read(token);
        IO.println(owner + " has the lock and token " + token + ", and reads " + balance);
        meanwhile.run();
        account.write(token, balance + amount);
        IO.println(owner + " writes " + (balance + amount));
    } catch (IllegalStateException refused) {
        IO.println(owner + " is refused: " + refused.getMessage());
    }
}

void main(String[] arguments) {
    try (TestRedis master = TestRedis.builder().replicas(1).start()) {
        master.freezeTime();
        if (List.of(arguments).contains("failover")) {
            // The replica is promoted, but the old master does not know it, and Ann still uses that one.
            TestRedis promoted = master.replicas().getFirst();
            promoted.call("REPLICAOF", "NO", "ONE");
            deposit("ann", master, 10, () -> deposit("bob", promoted, 20, () -> { }));
        } else {
            deposit("ann", master, 10, () -> {
                IO.println("ann pauses for 11 s");
                master.advance(Duration.ofSeconds(11));
                deposit("bob", master, 20, () -> { });
            });
        }
        IO.println("the balance is " + account.balance);
    }
}
