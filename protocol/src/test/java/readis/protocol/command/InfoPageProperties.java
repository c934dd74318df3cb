package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;

class InfoPageProperties {

    /// Small divisors give ties such as 0.125.
    @Property
    void decimalsAreThoseOfAFormat(@ForAll @LongRange(max = 1L << 50) long dividend,
            @ForAll @IntRange(min = 1, max = 16) int divisor, @ForAll @IntRange(min = 2, max = 6) int places) {
        double number = (double) dividend / divisor;
        assertThat(InfoPage.decimals(number, places)).isEqualTo(String.format(Locale.ROOT, "%." + places + "f", number));
    }
}
