package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.expiration.Plot;
import readis.seed.Seed;

/// Checks the figure of bus traffic against a simulation. `-Dregenerate=true` redraws it.
@Tag("ci")
@Tag("slow")
class GossipFigureTest {

    private static final List<Integer> SIZES = List.of(3, 10, 20, 40, 70, 100);
    private static final double TIMEOUT = 15;
    private static final int SECONDS = 40;
    private static final double TOLERANCE = 0.15;

    private record Traffic(double messages, double kilobytes) {
    }

    private static Traffic measured(int size) {
        BusSimulation run = BusSimulation.ofMasters(size, size, (long) (TIMEOUT * 1000), Seed.random().nextLong());
        run.network().pass(30_000);
        long messages = run.messages();
        long bytes = run.bytes();
        run.network().pass(SECONDS * 1000L);
        double share = 1.0 / SECONDS / size;
        return new Traffic((run.messages() - messages) * share, (run.bytes() - bytes) * share / 1000);
    }

    /// Each node pings each peer twice per timeout and a random one every second, and answers as many PINGs.
    private static Traffic byFormula(int size) {
        double messages = 2 * (2 * (size - 1) / TIMEOUT + 1);
        int entries = Math.min(size - 2, Math.max(3, size / 10));
        return new Traffic(messages, messages * (MessageFormat.HEADER + MessageFormat.EXTENSION_HEADER + MessageFormat.NAME
                + entries * MessageFormat.GOSSIP_ENTRY) / 1000);
    }

    @Test
    void thePictureIsTrue() throws IOException {
        Map<String, List<Double>> lines = new LinkedHashMap<>();
        for (int size : SIZES) {
            Traffic measured = measured(size);
            Traffic expected = byFormula(size);
            Map.of("messages", measured.messages(), "messages, formula", expected.messages(), "KB", measured.kilobytes(),
                    "KB, formula", expected.kilobytes())
                    .forEach((name, value) -> lines.computeIfAbsent(name, _ -> new ArrayList<>()).add(value));
        }
        Map<String, List<Double>> sorted = new LinkedHashMap<>();
        lines.keySet().stream().sorted().forEach(name -> sorted.put(name, lines.get(name)));
        Plot plot = new Plot("Bus traffic sent by one node, with a timeout of 15 seconds", "nodes", "per second",
                SIZES.stream().map(Integer::doubleValue).toList(), sorted, 0, 100);
        Path picture = root().resolve("docs/figures/gossip.svg");
        if (Boolean.getBoolean("regenerate")) {
            Files.writeString(picture, plot.svg());
        }
        Plot.linesOf(Files.readString(picture)).forEach((name, drawn) -> {
            for (int i = 0; i < drawn.size(); i++) {
                double now = sorted.get(name).get(i);
                assertThat(drawn.get(i)).as(name).isCloseTo(now, within(now * TOLERANCE + 1));
            }
        });
    }

    private static Path root() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("docs/pom.xml"))) {
            folder = folder.getParent();
        }
        return folder;
    }
}
