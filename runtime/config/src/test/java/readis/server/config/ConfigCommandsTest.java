package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.protocol.command.Session;
import readis.server.client.Clients;
import readis.server.client.ProtectedAction;

/// CONFIG, on one setting of each kind.
class ConfigCommandsTest {

    private static final String FAILED = "ERR CONFIG SET failed (possibly related to argument ";

    private final List<String> applied = new ArrayList<>();
    private final Configuration configuration = new Configuration(List.of(
            Directive.integer("size", 1, 0, 9).formerly("length").onChange(_ -> applied.add("size")),
            setting("certificate").alwaysApplied(), setting("fixed").immutable(), setting("guarded").guarded(),
            setting("folder").fixedWhileLoading(), setting("secret").hidden(), setting("statement").onlyInFiles()));
    private final Directive<String> permission = ProtectedAction.directive("enable-protected-configs");
    private Optional<Reply.Error> loading = Optional.empty();
    private final CommandTable table = new CommandTable(List.of(new ConfigCommands(() -> configuration,
            new ProtectedAction(permission, new Clients()), () -> loading, () -> applied.add("reset")).row()));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SIZE           | {SIZE=1}
            length         | {length=1}
            S*             | {size=1}
            l?ngth         | {length=1}
            [f]ixed size   | {fixed=a size=1}
            SIZE size si*  | {SIZE=1}
            secret         | {secret=a}
            statement nope | {}
            """)
    void getFindsEachVisibleSettingOnce(String names, String reply) {
        assertThat(config("GET " + names)).isEqualTo(reply);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            folder           | ERR syntax error
            nope 1           | ERR Unknown option or number of arguments for CONFIG SET - 'nope'
            statement 1      | ERR Unknown option or number of arguments for CONFIG SET - 'statement'
            fixed b          | 'fixed') - can't set immutable config
            guarded b        | 'guarded') - can't set protected config
            CERTIFICATE c    | 'CERTIFICATE') - duplicate parameter
            SIZE 10          | 'size') - argument must be between 0 and 9 inclusive
            """)
    void aRefusalNamesItsSettingAndChangesNothing(String rest, String error) {
        assertThat(config("SET certificate b " + rest).replace(FAILED, "")).isEqualTo(error);
        assertThat(configuration.directives()).allMatch(Directive::isDefault);
        assertThat(applied).isEmpty();
    }

    @Test
    void aProtectedSettingNeedsItsPermission() {
        permission.set("yes");

        assertThat(config("SET guarded b")).isEqualTo("OK");
    }

    @Test
    void loadingFixesOnlyTheSettingsThatItDependsOn() {
        assertThat(config("SET folder b")).isEqualTo("OK");
        loading = Optional.of(Reply.error("LOADING data"));

        assertThat(config("SET size 2 folder c")).isEqualTo("LOADING data");
        assertThat(config("SET size 2")).isEqualTo("OK");
    }

    @Test
    void anUnchangedValueIsAppliedOnlyIfTheSettingAsksForThat() {
        config("SET size 1 certificate a");
        config("SET size 2");

        assertThat(applied).containsExactly("certificate", "size");
    }

    @Test
    void resetstatResetsTheStatistics() {
        assertThat(config("RESETSTAT")).isEqualTo("OK");
        assertThat(applied).containsExactly("reset");
    }

    @Test
    void rewriteNeedsAFileAndConfirmsOnlyWhatARestartKeeps() {
        assertThat(config("REWRITE")).isEqualTo("ERR The server is running without a config file");
        LosingDisk disk = new LosingDisk();
        Path file = LosingDisk.root().resolve("redis.conf");
        configuration.readFrom(disk, file);
        config("SET size 2");
        configuration.generatedFrom(Path.of("group.yaml"));

        assertThat(config("REWRITE")).isEqualTo("OK");
        assertThat(disk.contents().get(file).toString()).contains("size 2\n");

        config("SET size 3");
        assertThat(config("REWRITE")).contains("a restart discards the changes to: size.", "group.yaml");
    }

    private Directive<String> setting(String name) {
        return Directive.text(name, "a").onChange(_ -> applied.add(name));
    }

    private String config(String arguments) {
        Request request = Request.of(("CONFIG " + arguments).split(" ", -1));
        try {
            return ReplyText.of(table.find(request).flatMap(Command::handler).orElseThrow()
                    .handle(new Session(1, true), request));
        } catch (CommandException refused) {
            return ReplyText.of(refused.error());
        }
    }
}
