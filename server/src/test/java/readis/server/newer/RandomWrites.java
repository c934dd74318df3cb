package readis.server.newer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.seed.Seed;

/// Generates command lines from the templates in `writes.txt`.
final class RandomWrites {

    private static final Pattern CHOICE = Pattern.compile("\\{([^}]*)}");

    private final RandomGenerator random = Seed.random();
    private final List<String> templates = new ArrayList<>();

    RandomWrites(String... sections) throws IOException {
        boolean isWanted = false;
        for (String line : Files.readAllLines(Path.of("src/test/resources/newer/writes.txt"))) {
            if (line.startsWith("[")) {
                isWanted = List.of(sections).contains(line.substring(1, line.length() - 1));
            } else if (isWanted) {
                templates.add(line);
            }
        }
    }

    List<String> next(int count) {
        return Stream.generate(() -> CHOICE.matcher(pick(templates))
                .replaceAll(choice -> pick(List.of(choice.group(1).split("\\|", -1))))).limit(count).toList();
    }

    private String pick(List<String> options) {
        return options.get(random.nextInt(options.size()));
    }
}
