package readis.storage.strings;

import static readis.protocol.command.AclCategory.STRING;
import static readis.protocol.command.CommandFlag.READONLY;

import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.KeySpec;
import readis.protocol.command.KeySpec.Begin;
import readis.protocol.command.KeySpec.Find;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;

/// STRALGO LCS: what [LCS][LcsCommand] was called in Redis 6, where it also took the strings themselves.
final class StralgoCommand {

    private static final Reply.Error TWICE = Reply.error("ERR Either use STRINGS or KEYS");
    private static final Reply.Error NONE = Reply.error(
            "ERR Please specify two strings: STRINGS or KEYS options are mandatory");
    private static final int OPTIONS = 2;
    private static final int STRINGS = 2;

    private final Keyspace keyspace;
    private final LcsCommand lcs;

    StralgoCommand(Keyspace keyspace, LcsCommand lcs) {
        this.keyspace = keyspace;
        this.lcs = lcs;
    }

    Command row() {
        return Command.named("stralgo").group("string").since("6.0.0").deprecated("7.0.0", "`LCS`")
                .summary("Finds the longest common subsequence of two keys' values, or of two given strings.")
                .complexity("O(N*M) where N and M are the lengths of s1 and s2, respectively")
                .syntax("LCS <strings=KEYS key1:key key2:key | STRINGS string1 string2> [LEN] [IDX] "
                        + "[MINMATCHLEN min-match-len:integer] [WITHMATCHLEN]").arity(-2)
                .keys(new KeySpec(new Begin.Unknown(StralgoCommand::firstKey), new Find.Range(1, 1, 0),
                        List.of("RO", "access")))
                .flags(READONLY).categories(STRING).runs(this::run);
    }

    /// The position after KEYS, unless STRINGS comes first and KEYS is one of the strings.
    private static int firstKey(Request request) {
        for (int i = 1; i < request.size() && !request.word(i).equalsIgnoreCase("strings"); i++) {
            if (request.word(i).equalsIgnoreCase("keys") && i + STRINGS < request.size()) {
                return i + 1;
            }
        }
        return -1;
    }

    private Reply run(Session session, Request request) {
        if (!request.word(1).equalsIgnoreCase("lcs")) {
            throw new CommandException(Errors.SYNTAX);
        }
        LcsCommand.Options options = new LcsCommand.Options();
        List<Bytes> strings = List.of();
        for (int i = OPTIONS; i < request.size();) {
            boolean areKeys = request.word(i).equalsIgnoreCase("keys");
            if (i + STRINGS < request.size() && (areKeys || request.word(i).equalsIgnoreCase("strings"))) {
                if (!strings.isEmpty()) {
                    throw new CommandException(TWICE);
                }
                strings = request.words().subList(i + 1, i + 1 + STRINGS);
                strings = areKeys ? values(keyspace.of(session), strings) : strings;
                i += 1 + STRINGS;
            } else {
                i = options.take(request, i);
            }
        }
        if (strings.isEmpty()) {
            throw new CommandException(NONE);
        }
        return lcs.answer(strings.getFirst(), strings.getLast(), options);
    }

    private static List<Bytes> values(Database database, List<Bytes> keys) {
        return keys.stream().map(key -> LcsCommand.string(database, key)).toList();
    }
}
