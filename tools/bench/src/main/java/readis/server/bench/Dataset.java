package readis.server.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Request;
import readis.server.nodes.BlockingClient;

/// A section of `cases.txt` at one of its sizes: the data to store, and the cases to time on it. That file explains its
/// notation.
///
/// @param setup its `once`, `each` and `size` lines
record Dataset(String name, int size, List<String> setup, List<String> cases) {

    private static final String SEPARATOR = " ; ";

    static List<Dataset> all() throws IOException {
        try (InputStream file = Dataset.class.getResourceAsStream("cases.txt")) {
            return parse(new String(file.readAllBytes(), UTF_8));
        }
    }

    static List<Dataset> parse(String text) {
        List<Dataset> datasets = new ArrayList<>();
        for (String section : text.split("(?m)^\\[", -1)) {
            List<String> lines = section.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
            if (!lines.isEmpty()) {
                String[] header = lines.getFirst().split("]? ", -1);
                Map<Boolean, List<String>> isSetup = lines.stream().skip(1)
                        .collect(Collectors.partitioningBy(line -> line.matches("(once|each|size) = .*")));
                Arrays.stream(header).skip(1).map(Integer::parseInt)
                        .forEach(size -> datasets.add(new Dataset(header[0], size, isSetup.get(true), isSetup.get(false))));
            }
        }
        return datasets;
    }

    /// Keeps the cases that one of `tests` names, by their section or by a command.
    ///
    /// @throws IOException if a name matches no case
    static List<Dataset> select(List<Dataset> datasets, List<String> tests) throws IOException {
        for (String test : tests) {
            if (datasets.stream().allMatch(dataset -> dataset.only(List.of(test)).cases.isEmpty())) {
                throw new IOException("--wide has no case for '%s': expected a command, or one of %s".formatted(test,
                        String.join(", ", datasets.stream().map(Dataset::name).distinct().toList())));
            }
        }
        return datasets.stream().map(dataset -> dataset.only(tests)).filter(dataset -> !dataset.cases.isEmpty()).toList();
    }

    private Dataset only(List<String> tests) {
        Predicate<String> isNamed = word -> tests.stream().anyMatch(word::equalsIgnoreCase);
        return new Dataset(name, size, setup,
                cases.stream().filter(line -> isNamed.test(name) || commands(line).stream().anyMatch(isNamed)).toList());
    }

    /// The names of the commands in a case, in lower case.
    static List<String> commands(String line) {
        return Arrays.stream(line.split(SEPARATOR)).map(request -> request.split(" ", 2)[0].toLowerCase(Locale.ROOT))
                .toList();
    }

    /// Replaces all data of the server with this dataset.
    void into(BlockingClient client) throws IOException {
        client.ask("FLUSHALL");
        for (String line : setup) {
            if (!line.startsWith("size")) {
                String template = line.split(" = ", 2)[1];
                new Filling(name, line.startsWith("each") ? size : 1, number -> request(template, number)).into(client);
            }
        }
    }

    /// The requests whose replies must be the same before and after a case.
    List<Request> sizeRequests() {
        return setup.stream().filter(line -> line.startsWith("size"))
                .map(line -> request(line.split(" = ", 2)[1], 0)).toList();
    }

    /// @param dump what `<dump>` stands for
    List<Request> requests(String line, Bytes dump) {
        return Arrays.stream(line.split(SEPARATOR)).map(template -> Request.of(request(template, 0).words().stream()
                .map(word -> word.equalsIgnoreCase("<dump>") ? dump : word).toList())).toList();
    }

    private Request request(String template, int number) {
        String text = template.replace("<i>", String.valueOf(number))
                .replace("<random>", String.valueOf(new SplittableRandom(number).nextInt(100_000, 1_000_000)))
                .replace("<n>", String.valueOf(size)).replace("<half>", String.valueOf(size / 2));
        return Request.of(InlineWords.split(Bytes.of(text)).orElseThrow().stream()
                .map(word -> word.equalsIgnoreCase("<text>") ? Bytes.of("x".repeat(size)) : word).toList());
    }
}
