package readis.security;

import java.util.Map;
import java.util.Optional;
import readis.protocol.Request;

/// The arguments of a request that are channels, which key specifications do not describe (Redis:
/// `commands_with_channels`). Unsubscribing needs no permission.
///
/// @param last the index of the last channel, or -1 if all remaining arguments are channels
/// @param patterns whether they are channel patterns
record ChannelArguments(int last, boolean patterns) {

    private static final ChannelArguments SEVERAL = new ChannelArguments(-1, false);
    private static final ChannelArguments ONE = new ChannelArguments(1, false);

    private static final Map<String, ChannelArguments> BY_COMMAND = Map.of(
            "subscribe", SEVERAL, "ssubscribe", SEVERAL, "psubscribe", new ChannelArguments(-1, true),
            "publish", ONE, "spublish", ONE);

    static Optional<ChannelArguments> of(String command) {
        return Optional.ofNullable(BY_COMMAND.get(command));
    }

    /// The index of the first word of `request` that `rules` do not allow, or -1; channels begin at 1.
    int firstDenied(Request request, ChannelRules rules) {
        int end = last < 0 ? request.size() : Math.min(last + 1, request.size());
        for (int i = 1; i < end; i++) {
            if (!(patterns ? rules.allowPattern(request.word(i)) : rules.allow(request.word(i)))) {
                return i;
            }
        }
        return -1;
    }
}
