package readis.testing.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import org.junit.jupiter.api.Test;
import readis.build.PublicApi;

class ReleasedApiTest {

    @Test
    void everyReleasedTypeAndMemberIsStillThere() {
        assertThat(PublicApi.missing(linesOf(getClass().getResource("/released-api.txt")))).isEmpty();
    }
}
