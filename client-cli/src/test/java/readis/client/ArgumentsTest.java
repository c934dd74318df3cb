package readis.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import readis.protocol.Request;
import readis.protocol.RespVersion;

class ArgumentsTest {

    @Test
    void usage() {
        Arguments arguments = parse("-h example.org -p 6380 -n 2 -3 SET k v");
        assertThat(arguments.target()).isEqualTo(
                new Target(new Address.Tcp("example.org", 6380), Optional.empty(), 2, RespVersion.RESP3));
        assertThat(arguments.command()).containsExactly("SET", "k", "v");
    }

    @Test
    void withoutWordsItIsTheServerNextDoor() {
        Arguments arguments = parse();
        assertThat(arguments.target()).isEqualTo(Target.DEFAULT);
        assertThat(arguments.command()).isEmpty();
    }

    @Test
    void onlyAPasswordThatOthersCanSeeIsWarnedOf() {
        assertThat(parse("-a x").showPassword()).isTrue();
        assertThat(parse("-u redis://:x@h").showPassword()).isTrue();
        assertThat(parse("-a x --no-auth-warning").showPassword()).isFalse();
        assertThat(parse("-u redis://h").showPassword()).isFalse();
    }

    @Test
    void theFormOfRepliesDependsOnTheOutputUnlessItIsNamed() {
        assertThat(parse("PING").form(true)).isSameAs(ReplyFormatter.TERMINAL);
        assertThat(parse("PING").form(false)).isSameAs(ReplyFormatter.RAW);
        assertThat(parse("--no-raw").form(false)).isSameAs(ReplyFormatter.TERMINAL);
        assertThat(parse("--raw").form(true)).isSameAs(ReplyFormatter.RAW);
        assertThat(parse("--json").form(true)).isSameAs(ReplyFormatter.JSON);
        assertThat(parse("--json").target().version()).isEqualTo(RespVersion.RESP3);
    }

    @Test
    void nonsenseIsRefusedWithAReason() {
        assertThatExceptionOfType(Failure.class).isThrownBy(() -> parse("--bogus"))
                .withMessageContaining("--bogus");
        assertThatExceptionOfType(Failure.class).isThrownBy(() -> parse("-p 70000"))
                .withMessage("Invalid server port.");
        assertThatExceptionOfType(Failure.class).isThrownBy(() -> parse("-u http://h"))
                .withMessage("Invalid URI scheme");
    }

    @Test
    void anArgumentCanComeFromTheStandardInput() throws IOException {
        assertThat(parse("-x SET k").request(input())).isEqualTo(Request.of("SET", "k", "a b\n"));
        assertThat(parse("-X V SET V V").request(input())).isEqualTo(Request.of("SET", "a b\n", "V"));
        assertThat(parse("SET k v").request(input())).isEqualTo(Request.of("SET", "k", "v"));
        Map.of("-x -X V SET k V", "Options -x and -X are mutually exclusive.", "-x", "Options -x and -X need a command.",
                "-X V SET k v", "Using -X option but stdin tag not match.").forEach((words, reason) ->
                assertThatExceptionOfType(Failure.class).isThrownBy(() -> parse(words)).withMessage(reason));
    }

    private static InputStream input() {
        return new ByteArrayInputStream("a b\n".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void helpIsTheLongOptionOrALastH() {
        assertThat(parse("-h").has("--help")).isTrue();
        assertThat(parse("--help").has("--help")).isTrue();
        assertThat(Option.usage()).contains("-h HOST", "[COMMAND");
    }

    @Test
    void versionIsAskedForAsInRedisCli() {
        assertThat(parse("-v").has("-v")).isTrue();
        assertThat(parse("--version").has("-v")).isTrue();
        assertThat(parse("GET -v").has("-v")).isFalse();
    }

    private static Arguments parse(String... words) {
        return Arguments.parse(words.length == 0 ? words : words[0].split(" "), Optional.empty());
    }
}
