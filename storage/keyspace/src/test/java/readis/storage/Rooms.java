package readis.storage;

import java.util.List;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.protocol.command.Command;

/// Which commands take part in a [Conversation].
@FunctionalInterface
public interface Rooms {

    /// How many bytes a string may have.
    long LONGEST_STRING = 512L << 20;

    /// The commands of this module.
    Rooms STORAGE = (keyspace, clock) -> Fixture.current().rows(keyspace, clock).commands();

    /// The commands of this module with settings of its own, each name before its value.
    static Rooms storageWith(List<String> settings) {
        return (keyspace, clock) -> {
            Fixture.Rows storage = Fixture.current().rows(keyspace, clock);
            set(storage, settings);
            return storage.commands();
        };
    }

    /// The same with a stand-in for CONFIG SET, so that a step can change the settings.
    static Rooms configurable(List<String> settings) {
        return (keyspace, clock) -> {
            Fixture.Rows storage = Fixture.current().rows(keyspace, clock);
            set(storage, settings);
            Command config = Command.named("config").syntax("set <data=name value>...").runs((_, request) -> {
                set(storage, Latin1Words.of(request).subList(2, request.size()));
                return Reply.OK;
            });
            return storage.and(List.of(config), List.of()).commands();
        };
    }

    private static void set(Fixture.Rows storage, List<String> settings) {
        for (int i = 0; i < settings.size(); i += 2) {
            String name = settings.get(i);
            storage.directives().stream().filter(directive -> directive.name().equals(name)).findFirst().orElseThrow()
                    .set(settings.get(i + 1));
        }
    }

    /// Makes the rows of these rooms for `keyspace`.
    List<Command> commands(Keyspace keyspace, HandClock clock);

    /// These rooms and more rooms.
    default Rooms and(Rooms others) {
        return (keyspace, clock) -> Stream.of(commands(keyspace, clock), others.commands(keyspace, clock))
                .flatMap(List::stream).toList();
    }

    /// The row called `name` of these rooms: what a planted row falls back on.
    default Command row(String name, Keyspace keyspace, HandClock clock) {
        return commands(keyspace, clock).stream().filter(row -> row.name().equals(name)).findFirst().orElseThrow();
    }
}
