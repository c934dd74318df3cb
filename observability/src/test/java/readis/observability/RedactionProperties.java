package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// Law OBS-4. Requests are generated from each command's grammar with the word `secret` for every credential, so the
/// expected output needs no parser.
class RedactionProperties {

    private final ObservedCommands commands = new ObservedCommands();

    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 2000)
    @Law("OBS-4")
    void exactlyTheCredentialsAreHidden(@ForAll("requests") String line) {
        commands.ask("monitor");
        commands.observe(line, 10_000);
        String expected = line.replace("secret", "(redacted)");
        assertThat(commands.items("slowlog get 1").getFirst()).contains("[" + expected + "]");
        assertThat(commands.sent.getLast().replace("\"", "")).endsWith("] " + expected);
    }

    /// Keys, client names and values that look like options are among them, and so are truncated requests.
    @Provide
    static Arbitrary<String> requests() {
        return Arbitraries.oneOf(
                Arbitraries.of("auth secret", "AUTH secret secret", "acl setuser secret secret secret", "acl deluser secret",
                        "mget auth a", "hello", "hello 3 auth", "hello 3 auth secret", "config set requirepass"),
                withOptions("hello 3", " AUTH secret secret", " SETNAME me", " SETNAME auth", " SETNAME keys"),
                Combinators.combine(withOptions("migrate auth 1 auth2 0 5", " COPY", " auth secret", " AUTH2 secret secret"),
                        Arbitraries.of("", " KEYS auth a")).as(String::concat),
                withOptions("config set", " RequirePass secret", " masterauth secret", " masteruser secret",
                        " admin-token secret", " dir requirepass"));
    }

    private static Arbitrary<String> withOptions(String start, String... options) {
        return Arbitraries.of(options).list().ofMaxSize(3).map(chosen -> start + String.join("", chosen));
    }
}
