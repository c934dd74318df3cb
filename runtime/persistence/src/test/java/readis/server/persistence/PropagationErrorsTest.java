package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.persistence.UnrecoverableException;
import readis.protocol.Reply;
import readis.protocol.command.Directive;
import readis.server.statistics.Statistics;

class PropagationErrorsTest {

    @ParameterizedTest
    @CsvSource({"ignore, ''", "panic, AOF MASTER", "panic-on-replicas, MASTER"})
    void theSettingDecidesWhichErrorsAreFatal(String behavior, String fatalSources) {
        Statistics statistics = new Statistics(() -> 0);
        PropagationErrors errors = new PropagationErrors(Directive.text("behavior", behavior), statistics);
        for (PropagationErrors.Source source : PropagationErrors.Source.values()) {
            errors.note(source, Reply.error("ERR"), "incr", true);
            Throwable thrown = catchThrowable(() -> errors.note(source, Reply.error("ERR"), "incr", false));
            assertThat(thrown instanceof UnrecoverableException).isEqualTo(fatalSources.contains(source.name()));
        }
        assertThat(statistics.unexpectedErrors).isEqualTo(6);
    }
}
