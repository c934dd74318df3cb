package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Errors;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Permissions;
import readis.protocol.command.Session;

class NamespacesTest {

    private final Namespaces module = new Namespaces();
    private final NamespaceHarness server = new NamespaceHarness(module);

    @Test
    void usage() {
        assertThat(server.ask("NSCREATE shop MAXKEYS 2 TTL 60")).isEqualTo(Reply.integer(1));
        assertThat(server.ask("NSUSE shop")).isEqualTo(Reply.integer(1));
        assertThat(server.ask("MSET a 1 b 2")).isEqualTo(Reply.OK);
        assertThat(secondsOf("a")).isEqualTo(60);
        assertThat(text(server.ask("SET c 3"))).startsWith("NSFULL the namespace 'shop' has a key limit of 2:");
        assertThat(server.ask("NSLIMIT shop MAXKEYS 3")).isEqualTo(Reply.OK);
        assertThat(server.ask("SET c 3")).isEqualTo(Reply.OK);
    }

    private static String text(Reply reply) {
        return ((Reply.Error) reply).text().toString();
    }

    private long secondsOf(String key) {
        return (server.selected().deadline(Bytes.of(key)).orElseThrow() - server.clock().millis()) / 1000;
    }

    @Test
    void aNewNamespaceTakesADatabaseThatNobodyUses() {
        server.ask("SELECT 1");
        server.ask("SET a 1");
        assertThat(server.ask("NSCREATE one")).isEqualTo(Reply.integer(2));
        assertThat(server.ask("NSCREATE two DB 1")).isEqualTo(Reply.integer(1));
        assertThat(text(server.ask("NSCREATE three DB 1"))).contains("'two' exists already, as database 1");
        assertThat(text(server.ask("NSCREATE one"))).contains("'one' exists already, as database 2");
        for (int i = 3; i < 16; i++) {
            server.ask("NSCREATE n" + i);
        }
        assertThat(text(server.ask("NSCREATE more"))).startsWith("ERR no database is left");
        assertThat(server.ask("NSCREATE main DB 0")).isEqualTo(Reply.integer(0));
    }

    @Test
    void whatIsWrongChangesNothing() {
        server.ask("NSCREATE shop");
        server.heardEffects();
        assertThat(text(server.ask("NSCREATE 1st"))).startsWith("ERR a namespace name must be");
        assertThat(server.ask("NSCREATE a DB 99")).isEqualTo(Errors.NO_SUCH_DATABASE);
        assertThat(server.ask("NSCREATE a DB x")).isEqualTo(Errors.NOT_AN_INTEGER);
        assertThat(server.ask("NSCREATE a DB")).isEqualTo(Errors.SYNTAX);
        assertThat(server.ask("NSCREATE a MAXKEYS")).isEqualTo(Errors.SYNTAX);
        assertThat(server.ask("NSCREATE a MAXKEYS -1")).isEqualTo(Errors.OUT_OF_RANGE);
        assertThat(server.ask("NSCREATE a TTL 9223372036854775807")).isEqualTo(Errors.OUT_OF_RANGE);
        assertThat(text(server.ask("NSCREATE a MAXMEMORY much"))).contains("a number of bytes");
        assertThat(server.ask("NSLIMIT shop SIZE 1")).isEqualTo(Errors.SYNTAX);
        assertThat(text(server.ask("NSLIMIT a TTL 1"))).isEqualTo("ERR no such namespace: 'a'");
        assertThat(server.ask("NSDEL shop NOW")).isEqualTo(Errors.SYNTAX);
        assertThat(server.heardEffects()).isEmpty();
        assertThat(server.ask("NAMESPACES")).isEqualTo(Reply.array(Reply.bulk("shop")));
    }

    @Test
    void infoHasOneLinePerNamespace() {
        List.of("NSCREATE shop DB 3 MAXKEYS 5 MAXMEMORY 9000 TTL 60", "NSUSE shop", "MSET a 1 b 2").forEach(server::ask);
        InfoPage page = new InfoPage();
        module.report(page);
        assertThat(page.text("").lines().skip(1)).containsExactly(
                "shop:db=3,keys=2,memory=" + server.memoryUsage(server.selected()) + ",maxkeys=5,maxmemory=9000,ttl=60");
    }

    @Test
    void aNamespaceWithUsersStays() {
        server.ask("NSCREATE shop");
        server.userOf("shop");
        assertThat(text(server.ask("NSDEL shop"))).contains("users belong to the namespace 'shop', such as 'user of shop'");
    }

    @Test
    void aUserIsInItsNamespaceAndSeesNoOther() {
        server.ask("NSCREATE blog");
        server.ask("NSCREATE shop");
        Session user = server.userOf("shop");
        assertThat(server.ask(user, Request.of("SET", "a", "1"))).isEqualTo(Reply.OK);
        assertThat(server.ask(user, Request.of("SELECT", "0"))).isEqualTo(Reply.OK);
        assertThat(server.ask(user, Request.of("SELECT", "2"))).isEqualTo(Errors.NO_SUCH_DATABASE);
        assertThat(server.ask(user, Request.of("DBSIZE"))).isEqualTo(Reply.integer(1));
        assertThat(server.ask(user, Request.of("NAMESPACES"))).isEqualTo(Reply.array(Reply.bulk("shop")));
        assertThat(text(server.ask(user, Request.of("NSINFO", "blog")))).isEqualTo("ERR no such namespace: 'blog'");
        assertThat(text(server.ask(user, Request.of("FLUSHALL")))).isEqualTo("NOPERM");
    }

    @Test
    void aClientLeavesItsNamespaceWithItsUser() {
        server.ask("NSCREATE shop");
        Session tenant = server.userOf("shop");
        server.ask(tenant, Request.of("DBSIZE"));
        assertThat(tenant.isConfined()).isTrue();
        server.ask("NSCREATE blog DB 5");
        tenant.grant(server.userOf("blog").permissions());
        server.ask(tenant, Request.of("DBSIZE"));
        assertThat(tenant.database()).isEqualTo(5);

        tenant.grant(Permissions.ALL);
        server.ask(tenant, Request.of("DBSIZE"));

        assertThat(tenant.isConfined()).isFalse();
    }

    @Test
    void aUserWithoutItsNamespaceIsToldSo() {
        Session user = server.userOf("shop");
        assertThat(text(server.ask(user, Request.of("GET", "a")))).contains("'shop', which does not exist");
        server.ask("NSCREATE shop");
        assertThat(server.ask(user, Request.of("GET", "a"))).isEqualTo(Reply.NULL);
    }

    @Test
    void keysFromElsewhereNeedRoomAsWell() {
        server.ask("NSCREATE shop MAXKEYS 1");
        server.ask("MSET a 1 b 2");
        assertThat(server.ask("MOVE a 1")).isEqualTo(Reply.integer(1));
        assertThat(text(server.ask("MOVE b 1"))).startsWith("NSFULL");
        assertThat(text(server.ask("COPY b c DB 1"))).startsWith("NSFULL");
        assertThat(server.ask("COPY b a DB 1 REPLACE")).isEqualTo(Reply.integer(1));
        assertThat(server.ask("EXISTS b")).isEqualTo(Reply.integer(1));
    }

    @Test
    void theTtlIsForKeysOfWhichNothingWasSaid() {
        server.ask("NSCREATE shop DB 0 TTL 60");
        server.ask("SET a 1 EX 5");
        assertThat(secondsOf("a")).isEqualTo(5);
        server.ask("SET a 2");
        assertThat(secondsOf("a")).isEqualTo(60);
        server.ask("GETEX a PERSIST");
        server.ask("APPEND a x");
        assertThat(server.selected().deadline(Bytes.of("a"))).isEmpty();
    }

    @Test
    void aNodeOfAClusterHasNoDatabaseForThem() {
        server.keyspace().keepOnlyFirst();
        assertThat(text(server.ask("NSCREATE shop"))).contains("only database 0", "not possible in cluster mode");
        assertThat(server.ask("NAMESPACES")).isEqualTo(Reply.EMPTY_ARRAY);
    }

    @Test
    void nskeysWalksInSteps() {
        server.ask("NSCREATE shop");
        server.ask("NSUSE shop");
        for (int i = 0; i < 100; i++) {
            server.ask("SET k%s v".formatted(i));
        }
        server.ask("SELECT 0");
        Reply.Array step = (Reply.Array) server.ask("NSKEYS shop");
        assertThat(step.items().getFirst()).isNotEqualTo(Reply.bulk("0"));
        assertThat(((Reply.Array) step.items().getLast()).items()).hasSizeLessThan(30);
        assertThat(server.ask("NSKEYS shop 0 COUNT 1000 MATCH k7")).isEqualTo(
                new Reply.Array(List.of(Reply.bulk("0"), Reply.array(Reply.bulk("k7")))));
        assertThat(server.ask("DBSIZE")).isEqualTo(Reply.integer(0));
    }

    @Test
    void aNamespaceOverALoweredLimitCanStillBeReadAndEmptied() {
        NamespaceHarness over = new NamespaceHarness(new Namespaces());
        over.ask("MSET a 1 b 2 c 3");
        over.ask("NSCREATE full DB 0 MAXKEYS 1");
        assertThat(over.ask("GET a")).isEqualTo(Reply.bulk("1"));
        assertThat(over.ask("DEL a")).isEqualTo(Reply.integer(1));
        assertThat(over.ask("SET a 1")).isInstanceOf(Reply.Error.class);
    }
}
