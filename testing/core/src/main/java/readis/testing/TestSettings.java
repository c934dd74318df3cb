package readis.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.server.config.ConfigurationLine;

/// A test server's settings: the defaults for tests, followed by the test's overrides.
record TestSettings(List<ConfigurationLine> wanted) {

    private static final String PLACE = "Reading the settings of a TestRedis";

    /// In seconds. Advancing the clock must not trigger timeouts between servers.
    private static final String FOR_EVER = String.valueOf(Integer.MAX_VALUE);

    static final TestSettings NONE = new TestSettings(List.of());

    /// A copy with one more setting.
    TestSettings with(String name, List<String> values) {
        List<ConfigurationLine> all = new ArrayList<>(wanted);
        all.add(line(name, values));
        return new TestSettings(List.copyOf(all));
    }

    private static ConfigurationLine line(String name, List<String> values) {
        return new ConfigurationLine(PLACE, (name + " " + String.join(" ", values)).strip(), name, values);
    }

    /// The effective value, which is the last one set.
    Optional<String> value(String name) {
        return wanted.stream().filter(line -> line.name().equalsIgnoreCase(name)).reduce((_, later) -> later)
                .map(line -> String.join(" ", line.values()));
    }

    /// @param folder for files
    List<ConfigurationLine> lines(Path folder) {
        List<ConfigurationLine> all = new ArrayList<>(List.of(
                line("port", List.of("0")),
                line("dir", List.of(folder.toString())),
                line("save", List.of("")),
                line("repl-diskless-sync-delay", List.of("0")),
                line("repl-timeout", List.of(FOR_EVER)),
                line("loglevel", List.of("warning"))));
        value("requirepass").ifPresent(password -> all.add(line("masterauth", List.of(password))));
        all.addAll(wanted);
        return all;
    }
}
