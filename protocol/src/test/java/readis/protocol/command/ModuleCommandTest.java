package readis.protocol.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The commands and subcommands that a module adds to a [CommandTable].
class ModuleCommandTest {

    private final Session session = new Session(1, true);
    private final List<Command> rows = List.of(Command.named("plain").runs((_, _) -> Reply.OK),
            Command.named("container").holds(Command.named("inner").runs((_, _) -> Reply.OK)));
    private final CommandTable table = new CommandTable(List.of());

    @BeforeEach
    void addTheModule() {
        table.add("probe", rows, handler -> (client, request) -> Reply.array(handler.handle(client, request)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "CONTAINER INNER"})
    void aCommandBelongsToItsModuleAndRunsInsideTheGuard(String line) {
        Request request = Request.of(line.split(" ", -1));
        Command command = table.find(request).orElseThrow();

        assertThat(command.module()).contains("probe");
        assertThat(command.has(CommandFlag.MODULE)).isTrue();
        assertThat(command.handler().orElseThrow().handle(session, request)).isEqualTo(Reply.array(Reply.OK));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "CONTAINER INNER"})
    void aQueuedCommandIsUnknownOnceItsModuleIsRemoved(String line) {
        Request request = Request.of(line.split(" ", -1));
        Command queued = table.find(request).orElseThrow();

        table.remove(rows);

        assertThat(queued.handler().orElseThrow().handle(session, request)).isEqualTo(Errors.unknownCommand(request));
    }
}
