package readis.storage;

import java.util.List;
import readis.protocol.Reply;

/// All that one command shows to the rest of the server. A model computes the same record, so one assertion compares it all.
///
/// @param events the keyspace events in order: the letter of `notify-keyspace-events`, the name and the key, as in
///     `$ set a`; outside database 0 the key is written `1:a`
/// @param effects what the AOF and replicas receive, as in `DEL a`; outside database 0 it is written `1:DEL a`
/// @param changes how much the command added to the dirty counter
public record Outcome(Reply reply, List<String> events, List<String> effects, long changes) {

    /// The outcome of a command that only replies.
    public static Outcome unchanged(Reply reply) {
        return new Outcome(reply, List.of(), List.of(), 0);
    }

    /// The outcome of a command that is refused with this error, code first: `ERR syntax error`.
    public static Outcome error(String text) {
        return unchanged(Reply.error(text));
    }
}
