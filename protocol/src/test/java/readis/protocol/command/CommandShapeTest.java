package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.protocol.Request;

/// What follows from the structure of a command's row: arity, keys and subcommands.
class CommandShapeTest {

    private static final CommandHandler NOTHING = (_, _) -> Reply.OK;

    @ParameterizedTest
    @CsvSource({"<pair=one other>, 3", "<pair=one [other]>, -2", "<pair=one other...>, -3"})
    void aRequiredGroupHasAFixedArityOnlyIfAllItsPartsDo(String syntax, int arity) {
        assertThat(Command.named("probe").syntax(syntax).runs(NOTHING).arity()).isEqualTo(arity);
    }

    @Test
    void zeroKeysAreAValidCountButANegativeNumberIsNot() {
        KeySpec keys = new KeySpec(new KeySpec.Begin.Index(2), new KeySpec.Find.Counted(0, 1, 1), List.of("RO"));

        assertThat(keys.positions(Request.of("EVAL", "script", "0"))).contains(List.of());
        assertThat(keys.positions(Request.of("EVAL", "script", "-1"))).isEmpty();
    }

    @Test
    void aTableListsEachCommandAndSubcommandOnce() {
        CommandTable table = new CommandTable(List.of(Command.named("ping").runs(NOTHING),
                Command.named("config").holds(Command.named("get").runs(NOTHING))));

        assertThat(table.all()).map(Command::fullName).containsExactlyInAnyOrder("ping", "config", "config|get");
    }
}
