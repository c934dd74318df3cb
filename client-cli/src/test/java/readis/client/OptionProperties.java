package readis.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.RespVersion;

/// Options and URIs in any order and spelling. They are only parsed: nothing connects to the hosts that they name.
@StatisticsReport(onFailureOnly = true)
class OptionProperties {

    private static final String SECRET = "Q7v";

    /// Some words of the command line, and the settings that they make.
    record Phrase(List<String> words, Map<String, String> settings) {
        Phrase(String words, Map<String, String> settings) {
            this(Inputs.words(words), settings);
        }
    }

    @Property(tries = 300)
    @Law("CLI-14")
    void theLastSettingOfEachPartChoosesTheTarget(@ForAll("phrases") List<Phrase> phrases, @ForAll boolean hasVariable) {
        Optional<String> variable = hasVariable ? Optional.of("from-the-environment") : Optional.empty();
        Map<String, String> settings = settingsOf(phrases);
        Inputs.cover("two sources of a password", hasVariable && settings.containsKey("password"));
        variable.ifPresent(password -> settings.putIfAbsent("password", password));
        Arguments arguments = Arguments.parse(wordsOf(phrases).toArray(String[]::new), variable);
        assertThat(arguments.target()).isEqualTo(targetOf(settings));
    }

    @Property(tries = 60)
    @Law("CLI-14")
    void noLaterUriTurnsTlsOff(@ForAll("phrases") List<Phrase> phrases) {
        assertThat(parse(wordsOf(phrases)).usesTls()).isEqualTo(settingsOf(phrases).containsKey("tls"));
    }

    @Property(tries = 20)
    @Law("CLI-14")
    void theOptionsEndAtTheCommand(@ForAll("phrases") List<Phrase> before, @ForAll("phrases") List<Phrase> after,
            @ForAll boolean hasDashes) {
        List<String> options = Inputs.concat(wordsOf(before), hasDashes ? List.of("--") : List.of());
        List<String> command = Inputs.concat(List.of(hasDashes ? "-e" : "ECHO"), wordsOf(after));
        assertThat(parse(Inputs.concat(options, command)).command()).isEqualTo(command);
    }

    @Property
    @Law("CLI-14")
    void theLastUseOfAFlagWins(@ForAll @Size(min = 1, max = 3) List<Boolean> values) {
        List<String> flags = values.stream().map(value -> "--insecure=" + value).toList();
        assertThat(parse(Inputs.concat(List.of("--tls"), flags)).has("--insecure")).isEqualTo(values.getLast());
    }

    @Property(tries = 30)
    @Law("CLI-14")
    void anIntervalIsInSeconds(@ForAll @IntRange(max = 100_000) int millis) {
        assertThat(parse(List.of("-i", Double.toString(millis / 1000.0))).repetition().interval()).hasMillis(millis);
    }

    @Property
    @Law("CLI-14")
    void aMistakeIsRefusedWithoutShowingAPassword(@ForAll("mistakes") String mistake) {
        assertThatThrownBy(() -> parse(Inputs.words(mistake.replace("SECRET", SECRET))).repetition())
                .isInstanceOf(Failure.class).hasMessageNotContaining(SECRET);
    }

    private static Arguments parse(List<String> words) {
        return Arguments.parse(words.toArray(String[]::new), Optional.empty());
    }

    private static List<String> wordsOf(List<Phrase> phrases) {
        return phrases.stream().flatMap(phrase -> phrase.words().stream()).toList();
    }

    private static Map<String, String> settingsOf(List<Phrase> phrases) {
        Map<String, String> settings = new HashMap<>(Map.of("host", "127.0.0.1", "port", "6379", "database", "0"));
        phrases.forEach(phrase -> settings.putAll(phrase.settings()));
        return settings;
    }

    private static Target targetOf(Map<String, String> settings) {
        Address address = settings.containsKey("socket") ? new Address.UnixSocket(settings.get("socket"))
                : new Address.Tcp(settings.get("host"), Integer.parseInt(settings.get("port")));
        Optional<Target.Login> login = Optional.ofNullable(settings.get("password"))
                .map(password -> new Target.Login(Optional.ofNullable(settings.get("user")), password));
        boolean isResp3 = settings.containsKey("resp3") || (settings.containsKey("json") && !settings.containsKey("resp2"));
        return new Target(address, login, Integer.parseInt(settings.get("database")),
                isResp3 ? RespVersion.RESP3 : RespVersion.RESP2);
    }

    @Provide
    Arbitrary<List<Phrase>> phrases() {
        return Arbitraries.oneOf(options(), flags(), uris()).list().ofMaxSize(6).withoutEdgeCases();
    }

    private static Arbitrary<Phrase> options() {
        return Arbitraries.of(
                new Phrase("-h one.test", Map.of("host", "one.test")),
                new Phrase("-s redis.sock", Map.of("socket", "redis.sock")),
                new Phrase("-p 0", Map.of("port", "0")),
                new Phrase("-p 65535", Map.of("port", "65535")),
                new Phrase("-p6380", Map.of("port", "6380")),
                new Phrase("-n=0", Map.of("database", "0")),
                new Phrase("-c3n 300", Map.of("resp3", "on", "database", "300")),
                new Phrase("--user @Joe", Map.of("user", "@Joe")),
                new Phrase("--pass=a=B=", Map.of("password", "a=B=")),
                new Phrase("-a -h", Map.of("password", "-h")),
                new Phrase(List.of("-a", " %41 "), Map.of("password", " %41 ")));
    }

    private static Arbitrary<Phrase> flags() {
        return Arbitraries.of(new Phrase("-2", Map.of("resp2", "on")), new Phrase("-3", Map.of("resp3", "on")),
                new Phrase("--json", Map.of("json", "on")), new Phrase("--tls", Map.of("tls", "on")));
    }

    private static Arbitrary<Phrase> uris() {
        Arbitrary<Phrase> schemes = Arbitraries.of(new Phrase("redis://", Map.of()),
                new Phrase("rediss://", Map.of("tls", "on")), new Phrase("REDISS://", Map.of("tls", "on")));
        Arbitrary<Phrase> logins = absentOr(new Phrase(":@", Map.of()), new Phrase("Pw@", Map.of("password", "Pw")),
                new Phrase(":p+%2541%20@", Map.of("password", "p+%41 ")),
                new Phrase("a%3An:p@s:s/?@", Map.of("user", "a:n", "password", "p@s:s/?")));
        Arbitrary<Phrase> hosts = absentOr(new Phrase("two.test", Map.of("host", "two.test")),
                new Phrase("[2001:db8::1]", Map.of("host", "2001:db8::1")));
        Arbitrary<Phrase> ports = absentOr(new Phrase(":26379", Map.of("port", "26379")));
        Arbitrary<Phrase> paths = absentOr(new Phrase("/", Map.of()), new Phrase("/0", Map.of("database", "0")),
                new Phrase("?password=x", Map.of()), new Phrase("/12?db=3", Map.of("database", "12")));
        return Combinators.combine(List.of(schemes, logins, hosts, ports, paths)).as(OptionProperties::uriOf)
                .withoutEdgeCases();
    }

    private static Arbitrary<Phrase> absentOr(Phrase... parts) {
        return Arbitraries.oneOf(Arbitraries.just(new Phrase("", Map.of())), Arbitraries.of(parts));
    }

    private static Phrase uriOf(List<Phrase> parts) {
        Map<String, String> settings = new HashMap<>();
        parts.forEach(part -> settings.putAll(part.settings()));
        return new Phrase("-u " + String.join("", wordsOf(parts)), settings);
    }

    @Provide
    Arbitrary<String> mistakes() {
        return Arbitraries.of("--user -a -xSECRET", "--password=SECRET", "--SECRET", "--raw=SECRET", "--askpass", "-n",
                "-n SECRET", "-n 1x", "-r SECRET", "-i SECRET", "-p -1", "-p 65536",
                "-h redis://:SECRET@host", "-h ann:SECRET@host", "-s rediss://:SECRET@host", "redis://:SECRET@host PING",
                "-u redis://:%SECRET@host", "-u redis://ann:SECRET", "-u redis://:SECRET@host/two", "-u :SECRET@host",
                "--scan user:*", "--bigkeys user:*", "--pipe file", "--rdb a b", "-x", "-X v GET k", "-x -X v GET v",
                "--cacert file", "--cacertdir dir", "--cert file", "--insecure", "--sni host", "--tls --key file");
    }
}
