package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import readis.protocol.Request;
import readis.protocol.command.CommandTable;
import readis.server.TestServer;

/// Checks that the commands on the page for users of other servers exist. [BookTest] checks its links.
class PromisesTest {

    /// What the three READMEs call commands.
    private static final List<String> PROMISED = List.of("""
            SET GET DEL EXISTS MSET MGET INCR DECR INCRBY DECRBY INCRBYFLOAT APPEND STRLEN GETRANGE SETRANGE SETNX
            GETSET GETEX GETDEL SUBSTR LCS HSET HGET HMSET HMGET HGETALL HDEL HEXISTS HLEN HKEYS HVALS HINCRBY
            HINCRBYFLOAT HSETNX HSTRLEN HRANDFIELD HGETDEL HGETEX HSCAN LPUSH RPUSH LPUSHX RPUSHX LPOP RPOP LLEN LRANGE
            LINDEX LSET LREM LTRIM RPOPLPUSH LINSERT LMOVE BLPOP BRPOP BRPOPLPUSH LPOS LMPOP LMPUSH SADD SREM SMEMBERS
            SISMEMBER SCARD SPOP SRANDMEMBER SMOVE SUNION SINTER SDIFF SUNIONSTORE SINTERSTORE SDIFFSTORE SSCAN ZADD
            ZCARD ZCOUNT ZRANGE ZRANGEBYSCORE ZRANK ZREM ZSCORE ZINCRBY ZREVRANGE ZREVRANK ZREMRANGEBYRANK
            ZREMRANGEBYSCORE ZPOPMIN ZPOPMAX ZRANDMEMBER ZMSCORE ZUNIONSTORE ZINTERSTORE ZDIFFSTORE ZSCAN XADD XLEN
            XRANGE XREVRANGE XREAD XDEL XTRIM XINFO XGROUP XREADGROUP XACK XPENDING XCLAIM GEOADD GEODIST GEOHASH GEOPOS
            GEORADIUS GEORADIUSBYMEMBER SETBIT GETBIT BITCOUNT BITPOS BITOP BITFIELD PFADD PFCOUNT PFMERGE EXPIRE
            PEXPIRE EXPIREAT PEXPIREAT TTL PTTL PERSIST TYPE RENAME RENAMENX KEYS SCAN RANDOMKEY UNLINK TOUCH DUMP
            RESTORE COPY PING ECHO QUIT COMMAND INFO DBSIZE FLUSHDB FLUSHALL TIME AUTH HOTKEYS MEMINFO SORT SORT_RO
            SLOWLOG WAIT ROLE LASTSAVE LOLWUT SHUTDOWN SAVE BGSAVE BGREWRITEAOF SLAVEOF REPLICAOF LATENCY STRALGO MODULE
            ACL MONITOR SWAPDB SYNC PSYNC MULTI EXEC DISCARD WATCH UNWATCH SUBSCRIBE UNSUBSCRIBE PUBLISH PSUBSCRIBE
            PUNSUBSCRIBE PUBSUB EVAL EVALSHA SCRIPT|LOAD SCRIPT|EXISTS SCRIPT|FLUSH SETTAG TAGKEYS TAGCOUNT TAGDEL
            TAGINFO INVALIDATE NAMESPACES NSCREATE NSDEL NSINFO NSKEYS CLUSTER|INFO CLUSTER|NODES CLUSTER|SLOTS MIGRATE
            ASKING READONLY READWRITE DEBUG OBJECT MEMORY CONFIG""".split("\\s+"));

    /// What is written as code and in capitals, without options.
    private static final Pattern COMMAND = Pattern.compile("`([A-Z_]{2,}(?: [A-Z]+)?)`");
    private static final Set<String> ERRORS = Set.of("MOVED");

    private final String page = Repository.read(Repository.here().docs().resolve("promises.md"));

    @Test
    void everyPromisedCommandIsHere() {
        Set<String> named = COMMAND.matcher(page).results().map(found -> found.group(1)).collect(Collectors.toSet());
        named.removeAll(ERRORS);
        try (TestServer server = TestServer.start()) {
            CommandTable table = server.server().table();
            assertThat(PROMISED).allMatch(name -> isKnown(table, name));
            assertThat(named).isNotEmpty().allMatch(name -> isKnown(table, name));
        }
    }

    private static boolean isKnown(CommandTable table, String name) {
        return table.find(Request.of(name.split("[ |]"))).isPresent();
    }
}
