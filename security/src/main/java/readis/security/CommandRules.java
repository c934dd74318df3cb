package readis.security;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.AclCategory;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.CommandTable;

/// Which commands may be run: all or none, and exceptions.
///
/// The exceptions are a bit set with one bit per command and subcommand, so a check is O(1). The rules are also kept as
/// text, in order, because `+@read -get` and `-get +@read` differ (Redis: `command_rules`).
///
/// @param all whether a command that no rule names is allowed
/// @param exceptions the [numbers][Command#number()] of the commands for which the opposite holds
/// @param firstArguments the allowed first arguments of otherwise denied commands, in lower case
/// @param rules the rules since the last `+@all` or `-@all`
record CommandRules(boolean all, BitSet exceptions, Map<Integer, Set<String>> firstArguments, List<String> rules) {

    static final CommandRules NONE = new CommandRules(false, new BitSet(), Map.of(), List.of());
    static final CommandRules ALL = new CommandRules(true, new BitSet(), Map.of(), List.of());

    /// Whether the command is allowed, ignoring keys and channels. Commands needed to authenticate always are.
    boolean allow(Command command, Request request) {
        return allow(command) || command.has(CommandFlag.NO_AUTH) || request.size() > 1
                && firstArguments.getOrDefault(command.number(), Set.of())
                        .contains(request.word(1).toLowerCase().toLatin1());
    }

    private boolean allow(Command command) {
        return all != exceptions.get(command.number());
    }

    /// Returns a copy with `rule` added, which begins with `+` or `-`.
    CommandRules with(String rule, CommandTable table) {
        boolean allowed = rule.startsWith("+");
        String name = rule.substring(1).toLowerCase(Locale.ROOT);
        if (name.startsWith("@")) {
            return withCategory(allowed, name, table);
        }
        int bar = name.lastIndexOf('|');
        if (allowed && bar >= 0) {
            return withArgument(name, bar, table);
        }
        return with(allowed, command(name, table));
    }

    /// Recomputes the bits for a changed `table` (Redis: `ACLRecomputeCommandBitsFromCommandRulesAllUsers`). A rule for a
    /// command of an unloaded module is kept, and applies again when the module is reloaded.
    CommandRules appliedTo(CommandTable table) {
        CommandRules result = all ? ALL : NONE;
        for (String rule : rules) {
            result = result.withKnown(rule, table);
        }
        return result;
    }

    private CommandRules withKnown(String rule, CommandTable table) {
        try {
            return with(rule, table);
        } catch (InvalidRuleException gone) {
            return new CommandRules(all, exceptions, firstArguments, rulesWith(rule.startsWith("+"), rule.substring(1)));
        }
    }

    private CommandRules with(boolean allowed, Command command) {
        return changed(allowed, command.fullName(), List.of(command));
    }

    /// A container command includes its subcommands, whatever their own categories are.
    private CommandRules withCategory(boolean allowed, String name, CommandTable table) {
        AclCategory category = Categories.named(name.substring(1)).orElseThrow(InvalidRuleException::unknownName);
        return changed(allowed, name, Categories.commands(category, table));
    }

    /// `+config|get` allows a subcommand, `+select|0` a command with that first argument.
    private CommandRules withArgument(String name, int bar, CommandTable table) {
        Command command = command(name.substring(0, bar), table);
        if (!command.fullName().equals(command.name())) {
            throw new InvalidRuleException("Allowing first-arg of a subcommand is not supported");
        }
        if (bar == name.length() - 1) {
            throw new InvalidRuleException(InvalidRuleException.SYNTAX);
        }
        if (command.isContainer()) {
            return with(true, command(name, table));
        }
        Map<Integer, Set<String>> arguments = new HashMap<>(firstArguments);
        arguments.merge(command.number(), Set.of(name.substring(bar + 1)), (before, added) ->
                Stream.concat(before.stream(), added.stream()).collect(Collectors.toUnmodifiableSet()));
        return new CommandRules(all, exceptions, Map.copyOf(arguments), rulesWith(true, name));
    }

    private static Command command(String name, CommandTable table) {
        return table.named(Bytes.ofLatin1(name)).orElseThrow(InvalidRuleException::unknownName);
    }

    private CommandRules changed(boolean allowed, String rule, List<Command> commands) {
        BitSet changed = (BitSet) exceptions.clone();
        Map<Integer, Set<String>> arguments = new HashMap<>(firstArguments);
        for (Command command : commands) {
            arguments.remove(command.number());
            changed.set(command.number(), allowed != all);
            command.subcommands().forEach(subcommand -> changed.set(subcommand.number(), allowed != all));
        }
        return new CommandRules(all, changed, Map.copyOf(arguments), rulesWith(allowed, rule));
    }

    /// A rule supersedes earlier rules for the same command and its subcommands.
    private List<String> rulesWith(boolean allowed, String added) {
        List<String> result = new ArrayList<>(rules);
        result.removeIf(rule -> rule.substring(1).equals(added) || rule.startsWith(added + "|", 1));
        result.add((allowed ? "+" : "-") + added);
        return List.copyOf(result);
    }

    /// The rule text, starting with `+@all` or `-@all`.
    @Override
    public String toString() {
        return String.join(" ", Stream.concat(Stream.of(all ? "+@all" : "-@all"), rules.stream()).toList());
    }
}
