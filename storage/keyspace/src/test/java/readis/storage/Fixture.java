package readis.storage;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;

/// Supplies the command rows behind [Rooms#STORAGE], so that a data type can be tested without the other types.
///
/// Each storage module registers one fixture in `src/test/resources/META-INF/services`.
public interface Fixture {

    /// In class path order, which puts the module under test first.
    List<Fixture> ALL = ServiceLoader.load(Fixture.class, Fixture.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get).toList();

    /// Command rows and the settings that they read.
    record Rows(List<Command> commands, List<Directive<?>> directives) {

        public Rows and(List<Command> moreCommands, List<Directive<?>> moreDirectives) {
            return new Rows(Stream.concat(commands.stream(), moreCommands.stream()).toList(),
                    Stream.concat(directives.stream(), moreDirectives.stream()).toList());
        }
    }

    Rows rows(Keyspace keyspace, HandClock clock);

    /// Whether the rows cover every data type.
    default boolean isComplete() {
        return false;
    }

    /// The content of a value of this module's type, for types of which tests need more than a fingerprint.
    default Optional<Bytes> content(Value value) {
        return Optional.empty();
    }

    /// The complete fixture if it is on the class path, otherwise that of the module under test.
    static Fixture current() {
        return ALL.stream().filter(Fixture::isComplete).findFirst().orElseGet(ALL::getFirst);
    }
}
