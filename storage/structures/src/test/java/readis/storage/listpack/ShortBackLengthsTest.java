package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;

class ShortBackLengthsTest {

    @ParameterizedTest
    @CsvSource({"16378, 7fff, 7fff", "16378, 00ffff, 7fff", "16378, 7fff, 00ffff", "2097146, 7fffff, 7fffff"})
    void bothFormsAreReadAsThatOfRedis72(int length, String first, String second) {
        Listpack expected = ListpackStep.packOf(Collections.nCopies(2, Bytes.owning(new byte[length])));
        assertThat(Listpack.read(Bytes.owning(twoStrings(length, first, second))).map(Listpack::bytes))
                .withFailMessage("refused, or converted to other bytes").contains(expected.bytes());
    }

    @ParameterizedTest
    @CsvSource({"16378, 7ffe", "16378, 7eff", "16378, 7f", "16378, 7fffff", "16379, 7fff"})
    void aWrongBackLengthIsRefused(int length, String back) {
        assertThat(Listpack.read(Bytes.owning(twoStrings(length, "7fff", back)))).isEmpty();
    }

    @Test
    void theConversionRepairsNoOtherFault() {
        byte[] pack = twoStrings(16_378, "7fff", "7fff");
        for (int length = 16_385; length < 16_400; length++) {
            assertThat(Listpack.read(Bytes.copyOf(pack, 0, length))).isEmpty();
        }
        pack[0]++;
        assertThat(Listpack.read(Bytes.owning(pack))).as("a wrong size in the header").isEmpty();
    }

    /// Two strings of `length` zeros, with these back-lengths in hexadecimal.
    private static byte[] twoStrings(int length, String first, String second) {
        ByteBuffer pack = ByteBuffer.allocate(3 * length).order(ByteOrder.LITTLE_ENDIAN).putInt(0).putShort((short) 2);
        for (String back : new String[] {first, second}) {
            pack.put((byte) 0xF0).putInt(length).put(new byte[length]).put(HexFormat.of().parseHex(back));
        }
        pack.put((byte) 0xFF);
        return Arrays.copyOf(pack.putInt(0, pack.position()).array(), pack.position());
    }
}
