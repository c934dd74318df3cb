package readis.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import readis.expiration.EvictionFigure;
import readis.replication.BacklogFigure;
import readis.storage.sortedsets.SkipListFigure;

/// Draws the book's step-through figures by running the real classes, and compares them with `docs/figures`.
/// `-Dregenerate=true` rewrites them. A figure of a package-private class is drawn in that class's package.
/// Only [EarlierTermFigure] runs no such class.
class StepFiguresTest {

    static Stream<Arguments> figures() {
        return Stream.of(
                arguments("rehashing.svg", new RehashingFigure().draw()),
                arguments("scan-cursor.svg", new ScanFigure().draw()),
                arguments("skip-list.svg", new SkipListFigure().draw()),
                arguments("listpack-bytes.svg", new ListpackFigure().draw()),
                arguments("eviction-sampling.svg", new EvictionFigure().draw()),
                arguments("snapshot.svg", new SnapshotFigure().draw()),
                arguments("backlog.svg", new BacklogFigure().draw()),
                arguments("earlier-term.svg", new EarlierTermFigure().draw()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("figures")
    void theFigureShowsWhatTheCodeDoes(String name, Figure figure) throws IOException {
        Path file = Path.of("../figures", name);
        if (Boolean.getBoolean("regenerate")) {
            Files.writeString(file, figure.svg());
        }
        assertThat(Files.readString(file))
                .as("%s has drifted from the code: run ./readis test docs/site -Dregenerate=true, "
                        + "and check that its captions hold", name)
                .isEqualTo(figure.svg());
    }
}
