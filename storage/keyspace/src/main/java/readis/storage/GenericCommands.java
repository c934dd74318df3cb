package readis.storage;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import readis.protocol.command.Command;

/// The commands that work on keys of any type: DEL, SCAN, RENAME, SELECT, OBJECT, MEMORY and related commands.
public final class GenericCommands {

    private GenericCommands() {
    }

    public static List<Command> rows(Keyspace keyspace, RandomGenerator random, ProcessMemory memory) {
        return Stream.of(
                new KeyCommands(keyspace, random).rows(),
                new IterationCommands(keyspace).rows(),
                new RenamingCommands(keyspace).rows(),
                new DatabaseCommands(keyspace).rows(),
                List.of(new ObjectCommand(keyspace).row()),
                new MemoryCommand(keyspace, memory).rows()).flatMap(List::stream).toList();
    }
}
