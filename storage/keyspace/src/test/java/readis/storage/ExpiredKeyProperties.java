package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.ReplyText;

/// The generic commands on an expired key. `AllCommandsProperties` in the module `storage` adds those of the data types.
class ExpiredKeyProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-6")
    void anExpiredKeyIsMissingAndItsDelComesFirst(@ForAll("commands") String command) {
        Outcome ifMissing = new TestDatabase(StubCommands.ALL).given("PUT live 1").execute(command);
        Outcome actual = new TestDatabase(StubCommands.ALL).given("PUT live 1", "PUT expired 2")
                .expireIn("expired", 5).advance(6).execute(command);

        assertThat(ReplyText.of(actual.reply())).as("the reply to %s", command).isEqualTo(ReplyText.of(ifMissing.reply()));
        assertThat(actual.effects()).as("the effects of %s", command)
                .isEqualTo(Stream.concat(Stream.of("DEL expired"), ifMissing.effects().stream()).toList());
    }

    @Provide
    Arbitrary<String> commands() {
        Combinations onTwoKeys = Combinations.of("DEL", "UNLINK", "EXISTS", "TOUCH", "RENAME", "RENAMENX", "COPY")
                .thenOneOf("expired live", "live expired");
        return Arbitraries.oneOf(Arbitraries.of(onTwoKeys.lines()), Arbitraries.of("TYPE expired", "MOVE expired 1",
                "RENAME expired expired", "COPY live expired REPLACE", "OBJECT ENCODING expired", "MEMORY USAGE expired",
                "SCAN 0"));
    }
}
