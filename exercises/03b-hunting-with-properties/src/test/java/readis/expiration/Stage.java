package readis.expiration;

import java.util.List;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.storage.Conversation;
import readis.storage.Rooms;
import readis.storage.strings.StringValue;

/// Test fixture with the TTL commands and a manual clock. Do not modify it.
///
/// `SET a` creates a key without a deadline, and `EXISTS a` returns 1 or 0. The other commands are EXPIRE, PEXPIRE,
/// EXPIREAT, PEXPIREAT, TTL, PTTL, EXPIRETIME, PEXPIRETIME and PERSIST. `pass(10)` advances the clock by 10 ms.
final class Stage {

    private static final Rooms KEYS = (keyspace, clock) -> List.of(
            Command.named("set").syntax("key").runs((session, request) -> {
                keyspace.of(session).set(request.word(1), StringValue.of(request.word(1)));
                return Reply.OK;
            }),
            Command.named("exists").syntax("key").runs((session, request) ->
                    Reply.flag(keyspace.of(session).find(request.word(1)).isPresent())));

    private static final Rooms ROOMS = KEYS.and(Mortality.EXPIRATION);

    private Stage() {
    }

    /// Returns a new session on an empty keyspace.
    static Conversation conversation() {
        return Mortality.conversation(ROOMS);
    }
}
