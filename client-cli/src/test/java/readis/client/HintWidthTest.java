package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HintWidthTest {

    private static final String SET = "[NX | XX | IFEQ value | IFNE value] [GET] [EX seconds | PX milliseconds | KEEPTTL]";

    @Test
    void usage() {
        assertThat(HintWidth.fit(SET, SET.length())).isEqualTo(SET);
        assertThat(HintWidth.fit(SET, 60)).isEqualTo("[NX | XX | ...] [GET] [EX seconds | PX milliseconds | ...]");
        assertThat(HintWidth.fit(SET, 40)).isEqualTo("[NX | XX | ...] [GET] [EX seconds | ...]");
    }

    @Test
    void whatCannotBeAbbreviatedIsCutOff() {
        assertThat(HintWidth.fit("[NX | XX] [key ...] score", 21)).isEqualTo("[NX | XX] [key ...] s");
        assertThat(HintWidth.fit(SET, -3)).isEmpty();
    }
}
