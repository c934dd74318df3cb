package readis.security;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Glob;

/// Which channels a client may subscribe to and publish to: `&news.*`.
///
/// @param all whether it may use every channel; then there are no patterns
record ChannelRules(boolean all, List<Bytes> patterns) {

    static final ChannelRules NONE = new ChannelRules(false, List.of());
    static final ChannelRules ALL = new ChannelRules(true, List.of());

    /// Returns a copy with `rule` added, which begins with `&`.
    ChannelRules with(String rule) {
        if (all) {
            throw new InvalidRuleException("Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid "
                    + "and does not have any effect. Try 'resetchannels' to start with an empty list of channels");
        }
        if (RuleText.hasSpaces(rule)) {
            throw new InvalidRuleException(InvalidRuleException.SYNTAX);
        }
        Bytes pattern = Bytes.ofLatin1(rule.substring(1));
        if (patterns.contains(pattern)) {
            return this;
        }
        List<Bytes> result = new ArrayList<>(patterns);
        result.add(pattern);
        return new ChannelRules(false, List.copyOf(result));
    }

    /// Whether a channel may be used.
    boolean allow(Bytes channel) {
        return all || patterns.stream().anyMatch(pattern -> Glob.of(pattern).matches(channel));
    }

    /// Whether a client may subscribe to `pattern`. As in Redis, a rule must have the identical pattern: matching one glob
    /// against another does not show that it covers a subset of the channels.
    boolean allowPattern(Bytes pattern) {
        return all || patterns.contains(pattern);
    }

    /// The rule text, without the leading `resetchannels`.
    @Override
    public String toString() {
        return all ? "&*" : patterns.stream().map(pattern -> "&" + pattern.toLatin1()).collect(Collectors.joining(" "));
    }
}
