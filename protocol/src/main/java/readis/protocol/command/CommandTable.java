package readis.protocol.command;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Request;

/// All commands of this server, by name.
///
/// Names are found in any case. Nearly every client sends all small or all capital letters, so both spellings are in the
/// table and only a `GeT` has to be made small first.
public final class CommandTable {

    private final Map<String, Command> commands;
    private final Map<String, Command> called;
    private final Map<Bytes, Optional<Command>> spellings;

    /// The table of these rows.
    ///
    /// @throws IllegalArgumentException when two rows have one name
    public CommandTable(List<Command> rows) {
        commands = LinkedHashMap.newLinkedHashMap(rows.size());
        called = LinkedHashMap.newLinkedHashMap(rows.size());
        spellings = HashMap.newHashMap(2 * rows.size());
        int number = 0;
        for (Command row : rows) {
            number = row.numberFrom(number);
            if (commands.put(row.name(), row) != null) {
                throw new IllegalArgumentException("duplicate command: " + row.name());
            }
            call(row.name(), row);
        }
    }

    private void call(String name, Command command) {
        called.put(name, command);
        spellings.put(Bytes.ofLatin1(name), Optional.of(command));
        spellings.put(Bytes.ofLatin1(name.toUpperCase(Locale.ROOT)), Optional.of(command));
    }

    /// From now on clients call a command by another name, or by none when `other` is empty (`rename-command`). The rules of
    /// users name it as before.
    ///
    /// @throws IllegalArgumentException when there is no such command, or another one has that name
    public void rename(Bytes name, Bytes other) {
        Bytes before = name.toLowerCase();
        Command command = called.remove(before.toLatin1());
        if (command == null) {
            throw new IllegalArgumentException("No such command in rename-command");
        }
        spellings.keySet().removeIf(spelling -> spelling.toLowerCase().equals(before));
        String after = other.toLowerCase().toLatin1();
        if (called.containsKey(after)) {
            throw new IllegalArgumentException("Target command name already exists");
        }
        if (!after.isEmpty()) {
            call(after, command);
        }
    }

    /// Adds the commands of a module.
    ///
    /// @param guard stands before what they do
    /// @throws IllegalArgumentException with the reason when one of them cannot join; then nothing has changed
    public void add(String module, List<Command> rows, UnaryOperator<CommandHandler> guard) {
        Set<String> names = new HashSet<>();
        for (Command row : rows) {
            if (!row.name().matches("[!-~&&[^A-Z|]]+")) {
                throw new IllegalArgumentException("no command can be called '" + row.name()
                        + "': a name must be lowercase printable ASCII, without spaces or '|'");
            }
            if (commands.containsKey(row.name()) || called.containsKey(row.name()) || !names.add(row.name())) {
                throw new IllegalArgumentException("the command '" + row.name() + "' exists already");
            }
            row.withSubcommands().forEach(Command::arguments);
        }
        int number = 1 + all().mapToInt(Command::number).max().orElse(-1);
        for (Command row : rows) {
            row.joinModule(module, guard);
            number = row.numberFrom(number);
            commands.put(row.name(), row);
            call(row.name(), row);
        }
    }

    /// Removes the commands of a module.
    public void remove(List<Command> rows) {
        for (Command row : rows) {
            commands.remove(row.name());
            called.remove(row.name());
            spellings.values().removeIf(command -> command.filter(row::equals).isPresent());
            row.retire();
        }
    }

    /// All commands with their subcommands.
    public Stream<Command> all() {
        return commands.values().stream().mapMulti((command, all) -> {
            all.accept(command);
            command.subcommands().forEach(all);
        });
    }

    /// All commands, in the order of their rows; subcommands stand inside their containers.
    public Collection<Command> commands() {
        return Collections.unmodifiableCollection(commands.values());
    }

    /// The commands that clients can call.
    public Collection<Command> callable() {
        return Collections.unmodifiableCollection(called.values());
    }

    /// The command of that name in any case; `container|sub` names a subcommand.
    public Optional<Command> named(Bytes name) {
        return named(name, commands);
    }

    /// The same by the name that clients use.
    public Optional<Command> called(Bytes name) {
        return named(name, called);
    }

    private static Optional<Command> named(Bytes name, Map<String, Command> commands) {
        String[] parts = name.toLowerCase().toLatin1().split("\\|", 2);
        Optional<Command> command = Optional.ofNullable(commands.get(parts[0]));
        return parts.length == 1 ? command : command.flatMap(container -> container.subcommand(Bytes.ofLatin1(parts[1])));
    }

    /// What `request` asks for: the command, or the subcommand when its second word names one.
    public Optional<Command> find(Request request) {
        return find(request, spelled(request.name()));
    }

    /// What a change asks for that was written down or sent by a master: it may have the name that the command had at first.
    public Optional<Command> findReplayed(Request request) {
        Optional<Command> found = find(request);
        return found.isPresent() ? found : findOriginal(request);
    }

    /// Like [#findReplayed], but empty if the subcommand is unknown or the arity is wrong.
    public Optional<Command> findReplayable(Request request) {
        return findReplayed(request).filter(command -> command.accepts(request.size()))
                .filter(command -> !command.isContainer() || request.size() == 1);
    }

    /// Like [#find], by the name that the command had before any `rename-command`.
    public Optional<Command> findOriginal(Request request) {
        return find(request, named(request.name(), commands));
    }

    private static Optional<Command> find(Request request, Optional<Command> command) {
        if (command.isPresent() && command.get().isContainer() && request.size() > 1) {
            Optional<Command> subcommand = command.get().subcommand(request.word(1));
            return subcommand.isPresent() ? subcommand : command;
        }
        return command;
    }

    private Optional<Command> spelled(Bytes name) {
        Optional<Command> command = spellings.get(name);
        return command != null ? command : spellings.getOrDefault(name.toLowerCase(), Optional.empty());
    }
}
