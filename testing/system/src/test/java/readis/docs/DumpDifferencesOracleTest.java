package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.persistence.rdb.Crc64;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The differences of `docs/manual/differences.md` that concern DUMP and RESTORE, shown on both servers.
class DumpDifferencesOracleTest extends OnBothServers {

    private static final int FOOTER = 10;

    DumpDifferencesOracleTest() {
        super("--enable-debug-command", "yes");
    }

    @Test
    void theLatestExpiryTimeLoadsOneMillisecondEarlier() {
        differences.named("latest-expiry");
        for (WireClient client : List.of(toRedis, toReadis)) {
            client.call("SET k v PXAT " + Long.MAX_VALUE);
            assertThat(client.call("DEBUG RELOAD")).isEqualTo(Reply.OK);
        }
        assertThat(toRedis.call("PEXPIRETIME k")).isEqualTo(Reply.integer(Long.MAX_VALUE));
        assertThat(toReadis.call("PEXPIRETIME k")).isEqualTo(Reply.integer(Long.MAX_VALUE - 1));
    }

    @Test
    void deadlinesOfFieldsNeedANewerVersion() {
        differences.named("dump-version");
        List.of(toRedis, toReadis).forEach(client -> client.call("HSET k f v"));
        assertThat(List.of(version(dump(toRedis)), version(dump(toReadis)))).containsExactly(11, 11);
        toReadis.call("HEXPIRE k 100 FIELDS 1 f");
        assertThat(version(dump(toReadis))).isEqualTo(12);
    }

    private static Bytes dump(WireClient client) {
        return ((Reply.Bulk) client.call("DUMP k")).value();
    }

    private static int version(Bytes payload) {
        return payload.at(payload.length() - FOOTER);
    }

    @Test
    void compressedBytes() {
        differences.named("dump-compression");
        for (WireClient client : List.of(toRedis, toReadis)) {
            client.call("SET k " + "ab".repeat(30));
        }
        Bytes theirs = dump(toRedis);
        Bytes ours = dump(toReadis);
        assertThat(ours).isNotEqualTo(theirs);
        assertThat(restore(toRedis, ours)).isEqualTo(toRedis.call("GET k"));
        assertThat(restore(toReadis, theirs)).isEqualTo(toReadis.call("GET k"));
    }

    private static Reply restore(WireClient client, Bytes payload) {
        Request restore = Request.of(List.of(Bytes.of("RESTORE"), Bytes.of("copy"), Bytes.of("0"), payload));
        assertThat(client.call(restore)).isEqualTo(Reply.OK);
        return client.call("GET copy");
    }

    /// A sorted set with one member twice, in a listpack, under a checksum that is right.
    @Test
    void brokenContentUnderARightChecksum() {
        differences.named("payload-check");
        byte[] payload = HexFormat.of().parseHex("11" + "11" + "110000000400" + "816102" + "0101" + "816102" + "0201" + "ff"
                + "0a00" + "0000000000000000");
        long sum = Crc64.update(0, payload, 0, payload.length - Long.BYTES);
        for (int i = 0; i < Long.BYTES; i++) {
            payload[payload.length - Long.BYTES + i] = (byte) (sum >>> i * Byte.SIZE);
        }
        Request restore = Request.of(List.of(Bytes.of("RESTORE"), Bytes.of("k"), Bytes.of("0"), Bytes.owning(payload)));
        assertThat(toRedis.call(restore)).isEqualTo(Reply.OK);
        assertThat(toReadis.call(restore)).isEqualTo(Reply.error("ERR Bad data format"));
    }
}
