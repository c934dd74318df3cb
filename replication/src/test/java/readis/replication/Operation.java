package readis.replication;

import java.util.List;
import java.util.stream.Stream;

/// What can happen to a server in a [Schedule]. Every master executes the writes.
enum Operation {
    WRITE(Kind.WRITE, "write"),
    WRITE_TO_DATABASE_0(Kind.WRITE, "write to database 0"),
    TRANSACTION(Kind.WRITE, "MULTI, write to database 0, write, EXEC"),
    LARGE_WRITE(Kind.WRITE, "write 10 KB"),

    WAIT_100_MS(Kind.TIME, "100 ms pass"),
    WAIT_2_SECONDS(Kind.TIME, "2 s pass"),
    WAIT_10_SECONDS(Kind.TIME, "10 s pass"),
    UNTIL_TRANSFERRING(Kind.TIME, "up to 5 s pass, until %s gets +FULLRESYNC"),
    UNTIL_RECEIVED(Kind.TIME, "up to 5 s pass, until %s has received a whole snapshot"),
    UNTIL_LOADING(Kind.TIME, "up to 5 s pass, until %s is loading a snapshot"),
    SETTLE(Kind.TIME, "the network heals, and the replicas get time to catch up"),

    CUT(Kind.FAULT, "the connections of %s break"),
    CUT_SOON(Kind.FAULT, "a connection will break within 200 bytes"),
    ISOLATE(Kind.FAULT, "%s is partitioned from the others"),
    PAUSE(Kind.FAULT, "%s> CLIENT PAUSE 3000"),
    REQUEST_ACKS(Kind.FAULT, "every master sends REPLCONF GETACK"),
    SHRINK_BACKLOG(Kind.FAULT, "%s> CONFIG SET repl-backlog-size 50"),
    EXHAUST_MEMORY(Kind.FAULT, "%s runs out of memory, and limits its backlog to 50 bytes"),
    BACK_UP(Kind.FAULT, "redis-cli -h %s --rdb backup.rdb"),
    BACK_UP_FUNCTIONS(Kind.FAULT, "redis-cli -h %s --functions-rdb backup.rdb"),
    SLOW_DOWN(Kind.FAULT, "from now on, %s needs 7 s longer to write or load a snapshot"),
    POSTPONE_SNAPSHOT(Kind.FAULT, "the next snapshot of %s will have to wait for another save"),
    REFUSE_SNAPSHOT(Kind.FAULT, "the next snapshot of %s will fail to start"),
    FAIL_SNAPSHOT(Kind.FAULT, "the next snapshot of %s will fail after it has started"),
    FAIL_STORE(Kind.FAULT, "%s will fail to store a snapshot"),
    FAIL_LOAD(Kind.FAULT, "%s will fail to load a snapshot"),

    RESTART_EMPTY(Kind.RESTART, "%s restarts without data"),
    SAVE_AND_RESTART(Kind.RESTART, "%s saves and restarts"),
    SAVE(Kind.RESTART, "%s> SAVE"),
    CRASH(Kind.RESTART, "%s crashes, and restarts from its last SAVE, if any"),

    FOLLOW_A(Kind.FOLLOW, "%s> REPLICAOF a 6379"),
    FOLLOW_B(Kind.FOLLOW, "%s> REPLICAOF b 6379"),
    FOLLOW_C(Kind.FOLLOW, "%s> REPLICAOF c 6379"),

    PROMOTE(Kind.PROMOTION, "%s> REPLICAOF NO ONE"),
    TAKE_OVER(Kind.PROMOTION, "%s> REPLICAOF NO ONE, and every other master becomes its replica"),
    FAILOVER(Kind.PROMOTION, "%s> FAILOVER TIMEOUT 2000");

    enum Kind { WRITE, TIME, FAULT, RESTART, FOLLOW, PROMOTION }

    private final Kind kind;
    private final String text;

    Operation(Kind kind, String text) {
        this.kind = kind;
        this.text = text;
    }

    /// An operation on one server.
    record Step(Operation operation, String server) {
        @Override
        public String toString() {
            return operation.text.replace("%s", server);
        }
    }

    Kind kind() {
        return kind;
    }

    Step on(String server) {
        return new Step(this, server);
    }

    /// One step for each server, or a single step if the operation names none.
    Stream<Step> steps() {
        return text.contains("%s") ? Schedule.SERVERS.stream().map(this::on) : Stream.of(on("a"));
    }

    static List<Step> stepsOf(Kind... kinds) {
        return Stream.of(values()).filter(operation -> List.of(kinds).contains(operation.kind))
                .flatMap(Operation::steps).toList();
    }
}
