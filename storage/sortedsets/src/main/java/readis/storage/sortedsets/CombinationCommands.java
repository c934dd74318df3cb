package readis.storage.sortedsets;

import static readis.protocol.command.AclCategory.SORTEDSET;
import static readis.protocol.command.CommandFlag.DENYOOM;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.util.List;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandHandler;
import readis.protocol.command.KeySpec;
import readis.protocol.command.Session;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.sortedsets.Combination.Operation;
import readis.storage.sortedsets.CombinationRequest.Form;

/// ZUNION, ZINTER, ZDIFF, those of them that store what comes out, and ZINTERCARD (Redis: `t_zset.c`).
final class CombinationCommands {

    private static final String UNION = "O(N)+O(M%slog(M)) with N being the sum of the sizes of the input sorted sets, "
            + "and M being the number of elements in the resulting sorted set.";
    private static final String INTERSECTION = "O(N*K)+O(M*log(M)) worst case with N being the smallest input sorted "
            + "set, K being the number of input sorted sets and M being the number of elements in the resulting sorted "
            + "set.";
    private static final String DIFFERENCE = "O(L + (N-K)log(N)) worst case where L is the total number of elements in "
            + "all the sets, N is the size of the first set, and K is the size of the result set.";
    private static final String KEYS = "numkeys:integer key... ";
    private static final String WEIGHTS =
            "[WEIGHTS weight:integer...] [AGGREGATE <aggregate=SUM | MIN | MAX | COUNT@8.8.0>] ";

    private final Keyspace keyspace;
    private final SortedSetEncodings encodings;

    CombinationCommands(Keyspace keyspace, SortedSetEncodings encodings) {
        this.keyspace = keyspace;
        this.encodings = encodings;
    }

    List<Command> rows() {
        return List.of(
                showing("zunion", "6.2.0", "Returns the union of multiple sorted sets.", UNION.formatted("*"),
                        KEYS + WEIGHTS + "[WITHSCORES]").runs(show(Form.WEIGHTED, Combination::union)),
                showing("zinter", "6.2.0", "Returns the intersect of multiple sorted sets.", INTERSECTION,
                        KEYS + WEIGHTS + "[WITHSCORES]").runs(show(Form.WEIGHTED, Combination::intersection)),
                showing("zdiff", "6.2.0", "Returns the difference between multiple sorted sets.", DIFFERENCE,
                        KEYS + "[WITHSCORES]")
                        .runs(show(Form.PLAIN, Combination::difference)),
                showing("zintercard", "7.0.0", "Returns the number of members of the intersect of multiple sorted "
                        + "sets.",
                        "O(N*K) worst case with N being the smallest input sorted set, K being the number of input "
                                + "sorted sets.", KEYS + "[LIMIT limit:integer]").runs(this::count),
                storing("zunionstore", "2.0.0", "Stores the union of multiple sorted sets in a key.",
                        UNION.formatted(" "), KEYS + WEIGHTS).runs(store(Form.STORED, Combination::union)),
                storing("zinterstore", "2.0.0",
                        "Stores the intersect of multiple sorted sets in a key.", INTERSECTION,
                        KEYS + WEIGHTS).runs(store(Form.STORED, Combination::intersection)),
                storing("zdiffstore", "6.2.0",
                        "Stores the difference of multiple sorted sets in a key.", DIFFERENCE, KEYS)
                        .runs(store(Form.STORED_PLAIN, Combination::difference)));
    }

    private static Command.Row showing(String name, String since, String summary, String complexity, String syntax) {
        return Command.named(name).group("sorted-set").since(since).summary(summary).complexity(complexity)
                .syntax(syntax).keys(inputs(1)).flags(READONLY).categories(SORTEDSET);
    }

    private static Command.Row storing(String name, String since, String summary, String complexity, String syntax) {
        return Command.named(name).group("sorted-set").since(since).summary(summary).complexity(complexity)
                .syntax("destination:key " + syntax).keys(KeySpec.at(1, "OW update"), inputs(2)).flags(WRITE, DENYOOM)
                .categories(SORTEDSET);
    }

    private static KeySpec inputs(int numberAt) {
        return new KeySpec(new KeySpec.Begin.Index(numberAt), new KeySpec.Find.Counted(0, 1, 1), List.of("RO", "access"));
    }

    private CommandHandler show(Form form, Operation operation) {
        return (session, request) -> {
            CombinationRequest asked = CombinationRequest.parse(request, form, keyspace.of(session));
            SortedSet result = encodings.largeSet();
            operation.apply(asked.combination(), result);
            MemberReplies members = MemberReplies.of(session, asked.withScores());
            result.forEach(result.ranks(), false, members);
            return members.reply();
        };
    }

    private CommandHandler store(Form form, Operation operation) {
        return (session, request) -> {
            Database database = keyspace.of(session);
            CombinationRequest asked = CombinationRequest.parse(request, form, database);
            SortedSet result = encodings.largeSet();
            operation.apply(asked.combination(), result);
            Stored.under(request.word(1), keyspace, session, result.compacted(), request.name().toLowerCase().toLatin1());
            if (asked.combination().aggregate() == Aggregate.COUNT && keyspace.effects().hasChanged()) {
                int endOfKeys = form.numberAt() + 1 + asked.combination().inputs().size();
                propagateCounts(database, Request.of(request.words().subList(0, endOfKeys)), result);
            }
            return Reply.integer(result.size());
        };
    }

    /// Redis 7.2 cannot replay AGGREGATE COUNT. The command without options stores the same members, and ZADD corrects
    /// their scores. DEL and ZADD would also do that, but would drop the key's tags.
    private void propagateCounts(Database database, Request withoutOptions, SortedSet result) {
        keyspace.effects().insteadOf(database.index(), withoutOptions);
        if (result.size() > 0) {
            keyspace.effects().insteadOf(database.index(), () -> Stored.asZadd(withoutOptions.word(1), result));
        }
    }

    private Reply count(Session session, Request request) {
        CombinationRequest asked = CombinationRequest.parse(request, Form.COUNTED, keyspace.of(session));
        return Reply.integer(asked.combination().intersectionSize(asked.limit()));
    }
}
