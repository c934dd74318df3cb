package readis.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import readis.protocol.command.Directive;

/// The lines that are not applied where they stand: those of modules, users and a sentinel.
class LoadOrderTest {

    private final List<String> applied = new ArrayList<>();
    private final Directive<Long> size = Directive.integer("notes.size", 1, 0, 9);
    private final Configuration configuration = new Configuration(List.of(recorded("port"), recorded("user"),
            recorded("module-dir"), Directive.text("loadmodule", "").onChange(this::loadModule)));

    @Test
    void settingsPrecedeModulesUsersAndThenStatementsByRank() {
        configuration.understand(new RankedStatements());

        load("--sentinel 2 --user ann --SENTINEL 1 --loadmodule notes --module-dir d --port 1");

        assertThat(applied).containsExactly("port", "module-dir", "loadmodule", "user", "sentinel 1", "sentinel 2");
        assertThatThrownBy(() -> load("--sentinel 0")).hasMessageContaining("there is no rank 0");
    }

    @Test
    void aModulesSettingTakesItsLastLineOnlyOnce() {
        load("--notes.size 2 --loadmodule notes --NOTES.SIZE 3");
        assertThat(size.value()).isEqualTo(3);

        configuration.remove(List.of(size));
        assertThat(configuration.named("notes.size")).isEmpty();
        assertThat(configuration.directives()).doesNotContain(size);

        size.set("4");
        loadModule("notes");
        assertThat(size.value()).isEqualTo(4);
    }

    @Test
    void aNameMustBeFreeAndInLowerCase() {
        assertThatThrownBy(() -> new Configuration(List.of(size, size))).hasMessage("two directives named notes.size");
        assertThatThrownBy(() -> configuration.add("notes", List.of(size, size), Map.of())).hasMessageContaining("exists");
        assertThatThrownBy(() -> configuration.add("notes", List.of(recorded("notes.Size")), Map.of()))
                .hasMessageContaining("must be lower case");
        assertThatThrownBy(() -> configuration.add("notes", List.of(size), Map.of("notes.other", "1")))
                .hasMessage("the module has no setting 'notes.other'");
    }

    private Directive<String> recorded(String name) {
        return Directive.text(name, "").onChange(_ -> applied.add(name));
    }

    private void loadModule(String name) {
        applied.add("loadmodule");
        configuration.add(name, List.of(size), Map.of());
    }

    private void load(String arguments) {
        configuration.load(ConfigurationLine.ofArguments(List.of(arguments.split(" ", -1))));
    }

    /// A statement's one word is its rank.
    private final class RankedStatements implements Configuration.Statements {

        @Override
        public String word() {
            return "sentinel";
        }

        @Override
        public int rank(List<String> words) {
            return Integer.parseInt(words.getFirst());
        }

        @Override
        public void apply(List<String> words) {
            if (rank(words) == 0) {
                throw new IllegalArgumentException("there is no rank 0");
            }
            applied.add("sentinel " + words.getFirst());
        }
    }
}
