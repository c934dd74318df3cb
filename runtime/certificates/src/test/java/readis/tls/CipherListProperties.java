package readis.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import readis.laws.Law;

@Tag("ci")
class CipherListProperties {

    private static final List<CipherSuite> ENABLED =
            TlsPolicy.parse("", "", "").suites().stream().flatMap(name -> CipherSuite.of(name).stream()).toList();

    /// Only OpenSSL 3.2 and later know the JDK's names, and OpenSSL ignores `+` after the name of a suite.
    @Provide
    Arbitrary<String> lists() {
        Arbitrary<String> keyword = Arbitraries.of(Stream.concat(Stream.of("aNULL", "kRSA", "MEDIUM", "COMPLEMENTOFDEFAULT"),
                ENABLED.stream().flatMap(suite -> suite.words().stream())).filter(word -> word.matches("[^-_]*"))
                .distinct().toList());
        Arbitrary<String> words = Arbitraries.oneOf(keyword, keyword.map(word -> word + "+AES128"),
                Arbitraries.of(ENABLED).map(CipherSuite::openSslName));
        Arbitrary<String> rule = Combinators.combine(Arbitraries.of("", "!", "-", "+"), words).as(String::concat);
        return Combinators.combine(Arbitraries.of("DEFAULT:", "AESGCM:"), rule.list().ofMinSize(1).ofMaxSize(5))
                .as((first, rules) -> first + String.join(":", rules));
    }

    @Property(tries = 200)
    @Law("SRV-20")
    void aListSelectsWhatOpenSslSelects(@ForAll("lists") String list) {
        List<String> allowed = List.of(OpenSsl.run(Path.of("."), "ciphers " + list).split(":", -1));

        assertThat(CipherList.select(list, ENABLED)).containsExactlyInAnyOrderElementsOf(
                ENABLED.stream().filter(suite -> allowed.contains(suite.openSslName())).toList());
    }
}
