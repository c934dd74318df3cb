package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryDoctorTest {

    private static final long MEGABYTE = 1 << 20;

    @Test
    void theDoctorSeesWhatIsWrong() {
        assertThat(diagnosis(MEGABYTE, MEGABYTE, 0, 0)).startsWith("Hi Sam, this instance is empty");
        assertThat(diagnosis(100 * MEGABYTE, 100 * MEGABYTE, 0, 0)).startsWith("Hi Sam, I can't find any memory issue");
        assertThat(diagnosis(100 * MEGABYTE, 151 * MEGABYTE, 0, 0))
                .contains(" * Peak memory:").doesNotContain(" * Garbage:");
        assertThat(diagnosis(100 * MEGABYTE, 100 * MEGABYTE, 50 * MEGABYTE, 0)).contains(" * Big client buffers:");
        assertThat(diagnosis(100 * MEGABYTE, 100 * MEGABYTE, 0, 900 * MEGABYTE)).contains(" * High limit:");
        assertThat(diagnosis(900 * MEGABYTE, 900 * MEGABYTE, 0, 0)).contains(" * Crowded heap:");
        assertThat(new MemoryDoctor(100 * MEGABYTE, 100 * MEGABYTE, 0, 1, 0, 201 * MEGABYTE, 1000 * MEGABYTE).diagnosis())
                .contains(" * Garbage:");
    }

    private static String diagnosis(long used, long peak, long buffers, long limit) {
        return new MemoryDoctor(used, peak, buffers, 10, limit, used, 1000 * MEGABYTE).diagnosis();
    }
}
