package readis.docs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.command.AclCategory;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Syntax;

/// The page `docs/manual/commands.md`: the command table, written for people.
final class CommandReference {

    private final Map<String, List<Command>> groups = new TreeMap<>();

    /// @param sentinel the table of a sentinel, of which the page lists the commands that `table` lacks
    CommandReference(CommandTable table, CommandTable sentinel) {
        addAll(table.commands());
        Set<String> names = table.commands().stream().map(Command::name).collect(Collectors.toSet());
        addAll(sentinel.commands().stream().filter(command -> !names.contains(command.name())).toList());
        groups.values().forEach(commands -> commands.sort(Comparator.comparing(Command::fullName)));
    }

    private void addAll(Collection<Command> commands) {
        for (Command command : commands) {
            if (command.handler().isPresent() && !command.fullName().endsWith("|help")) {
                groups.computeIfAbsent(command.group(), _ -> new ArrayList<>()).add(command);
            }
            addAll(command.subcommands());
        }
    }

    String page() {
        StringBuilder page = new StringBuilder(GeneratedPage.NOTE + """


                # Commands

                This page lists all supported commands.
                Each has its syntax and complexity, followed by its flags and ACL categories, which begin with `@`.
                A command with subcommands lists them with HELP, as in `CLIENT HELP`. `COMMAND DOCS` comes from the same
                command table as this page, and adds the version of Redis that introduced each option. Only a
                [sentinel](../08-replication-sentinel.md) has the commands of the group `sentinel`.
                """);
        groups.forEach((group, commands) -> {
            page.append("\n## ").append(group).append('\n');
            commands.forEach(command -> page.append(entry(command)));
        });
        return page.toString();
    }

    private static String entry(Command command) {
        return """

                ### %s

                `%s`

                %s. %s.%s

                %s
                """.formatted(name(command), usage(command), sentence(command.summary()),
                command.module().map(module -> "In the module " + module).orElse("Since " + command.since()),
                command.complexity().isEmpty() ? "" : " Complexity: %s.".formatted(sentence(command.complexity())),
                labels(command));
    }

    private static String name(Command command) {
        return command.fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
    }

    private static String usage(Command command) {
        return (name(command) + " " + Syntax.display(command.arguments())).strip();
    }

    private static String sentence(String text) {
        return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }

    private static String labels(Command command) {
        return Stream.concat(command.flags().stream().filter(CommandFlag::isTold).map(CommandFlag::wireName),
                command.categories().stream().map(AclCategory::wireName))
                .map(name -> "`" + name + "`").collect(Collectors.joining(" "));
    }
}
