package readis.security;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.KeySpec;

/// Commands, and the keys and channels that may be used with them. Each user has one, and can have more: a request needs one
/// selector that allows all of it, so `(+get ~a*) (+set ~b*)` does not allow `SET a1 x` (law SEC-1).
///
/// Selectors are immutable: applying a rule returns a new one.
///
/// @param commands the allowed commands
/// @param keys glob patterns, each with read or write access, or both
/// @param channels glob patterns of the allowed channels
record Selector(CommandRules commands, KeyRules keys, ChannelRules channels) {

    static final Selector ALL = new Selector(CommandRules.ALL, KeyRules.ALL, ChannelRules.ALL);

    /// A selector that allows nothing, except every channel under `acl-pubsub-default allchannels`.
    static Selector initial(RuleContext context) {
        return new Selector(CommandRules.NONE, KeyRules.NONE, context.allChannels() ? ChannelRules.ALL : ChannelRules.NONE);
    }

    /// Parses a selector, including its parentheses.
    static Selector parse(String text, RuleContext context) {
        Selector selector = initial(context);
        Bytes inside = Bytes.ofLatin1(text.substring(1, text.length() - 1));
        for (Bytes rule : InlineWords.split(inside).orElse(List.of())) {
            selector = selector.with(rule.toLatin1(), context);
        }
        return selector;
    }

    /// This selector with one more rule.
    ///
    /// @throws InvalidRuleException when there is no such rule
    Selector with(String rule, RuleContext context) {
        return switch (rule.toLowerCase(Locale.ROOT)) {
            case "allkeys", "~*" -> new Selector(commands, KeyRules.ALL, channels);
            case "resetkeys" -> new Selector(commands, KeyRules.NONE, channels);
            case "allchannels", "&*" -> new Selector(commands, keys, ChannelRules.ALL);
            case "resetchannels" -> new Selector(commands, keys, ChannelRules.NONE);
            case "allcommands", "+@all" -> new Selector(CommandRules.ALL, keys, channels);
            case "nocommands", "-@all" -> new Selector(CommandRules.NONE, keys, channels);
            // Valkey writes this for every user. Here it always holds.
            case "alldbs" -> this;
            default -> withPattern(rule, context);
        };
    }

    Selector appliedTo(CommandTable table) {
        return new Selector(commands.appliedTo(table), keys, channels);
    }

    private Selector withPattern(String rule, RuleContext context) {
        if (rule.equalsIgnoreCase("resetdbs") || rule.toLowerCase(Locale.ROOT).startsWith("db=")) {
            throw InvalidRuleException.databaseRestriction();
        }
        return switch (rule.isEmpty() ? ' ' : rule.charAt(0)) {
            case '~', '%' -> new Selector(commands, keys.with(rule), channels);
            case '&' -> new Selector(commands, keys, channels.with(rule));
            case '+', '-' -> new Selector(commands.with(rule, context.table()), keys, channels);
            default -> throw new InvalidRuleException(InvalidRuleException.SYNTAX);
        };
    }

    /// Returns why this selector denies the request, or empty if it allows it.
    Optional<Denial> check(Command command, Request request) {
        if (!commands.allow(command, request)) {
            return Optional.of(new Denial(Denial.Reason.COMMAND, 0));
        }
        int key = keys.all() ? -1 : firstDeniedKey(command, request);
        if (key >= 0) {
            return Optional.of(new Denial(Denial.Reason.KEY, key));
        }
        int channel = channels.all() ? -1
                : ChannelArguments.of(command.name()).map(words -> words.firstDenied(request, channels)).orElse(-1);
        return channel < 0 ? Optional.empty() : Optional.of(new Denial(Denial.Reason.CHANNEL, channel));
    }

    /// A request that does not fit its key specifications has no keys; the command will reject it. The exception is
    /// PFMERGE without sources: it runs, so its destination is checked.
    private int firstDeniedKey(Command command, Request request) {
        if (command.keyPositions(request).isEmpty() && !command.fullName().equals("pfmerge")) {
            return -1;
        }
        for (KeySpec spec : command.keys()) {
            if (!spec.isNoKeyIn(request)) {
                KeyAccess wanted = KeyAccess.of(spec.flagsIn().apply(request));
                for (int position : positions(command, spec, request)) {
                    if (!keys.allow(request.word(position), wanted)) {
                        return position;
                    }
                }
            }
        }
        return -1;
    }

    /// GEORADIUS accepts several destinations and writes the last, but its specifications find the first. Both are checked.
    private static List<Integer> positions(Command command, KeySpec spec, Request request) {
        List<Integer> found = spec.positions(request).orElse(List.of());
        boolean isGeoradius = command.fullName().equals("georadius") || command.fullName().equals("georadiusbymember");
        if (isGeoradius && spec.begin() instanceof KeySpec.Begin.Keyword(String _, int firstOption)) {
            return Stream.concat(found.stream(), lastDestination(request, firstOption).stream()).toList();
        }
        return found;
    }

    /// Skips each destination, because a key may be named `store` (Redis: `georadiusGetKeys`).
    private static Optional<Integer> lastDestination(Request request, int firstOption) {
        Optional<Integer> last = Optional.empty();
        for (int i = firstOption; i + 1 < request.size(); i++) {
            if (request.word(i).equalsIgnoreCase("STORE") || request.word(i).equalsIgnoreCase("STOREDIST")) {
                last = Optional.of(++i);
            }
        }
        return last;
    }

    /// The rule text.
    @Override
    public String toString() {
        String keyRules = keys.toString();
        return (keyRules.isEmpty() ? "" : keyRules + " ") + (channels.all() ? "&* " : "resetchannels "
                + (channels.patterns().isEmpty() ? "" : channels + " ")) + commands;
    }
}
