package readis.storage.sortedsets;

import static readis.storage.KeyModel.require;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.CommandException;
import readis.storage.Latin1Words;
import readis.storage.Outcome;

/// A sorted set is a map from members to scores. Sorting the members by score, and by their bytes within a score, gives
/// each its rank. A missing key is an empty set.
///
/// The model predicts the [Outcome] of the commands that add, look up, remove and pop members, for a client that may not
/// block. [RangeProperties] and [CombinationProperties] have models of the other commands.
final class SortedSetModel {

    private static final List<String> ZADD_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");

    private final Map<String, Map<String, Double>> sets = new TreeMap<>();
    private final String stringKey;
    private final RespVersion version;
    private final List<String> events = new ArrayList<>();
    private String effect = "";
    private int changes;

    /// @param stringKey a key that holds another type
    SortedSetModel(String stringKey, RespVersion version) {
        this.stringKey = stringKey;
        this.version = version;
    }

    Outcome execute(Request request) {
        events.clear();
        effect = request.toString();
        changes = 0;
        try {
            Reply reply = run(Latin1Words.of(request));
            return new Outcome(reply, List.copyOf(events), changes > 0 ? List.of(effect) : List.of(), changes);
        } catch (CommandException refused) {
            return Outcome.unchanged(refused.error());
        }
    }

    private Reply run(List<String> words) {
        String command = words.getFirst();
        String key = words.get(1);
        List<String> rest = words.subList(2, words.size());
        boolean fromHighest = command.matches("ZREVRANK|B?ZPOPMAX") || words.contains("MAX");
        return switch (command) {
            case "ZADD" -> add(key, rest.stream().takeWhile(ZADD_OPTIONS::contains).toList(),
                    rest.stream().dropWhile(ZADD_OPTIONS::contains).toList());
            case "ZINCRBY" -> add(key, List.of("INCR"), rest);
            case "ZREM" -> Reply.integer(remove(key, rest, "zrem"));
            case "ZCARD" -> Reply.integer(scores(key).size());
            case "ZSCORE" -> score(key, rest.getFirst());
            case "ZMSCORE" -> new Reply.Array(rest.stream().map(member -> score(key, member)).toList());
            case "ZRANK", "ZREVRANK" -> rank(key, rest.getFirst(), fromHighest, rest.contains("WITHSCORE"));
            case "ZPOPMIN", "ZPOPMAX" -> rest.isEmpty() ? flat(pop(key, fromHighest, 1))
                    : withScores(pop(key, fromHighest, Long.parseLong(rest.getFirst())));
            case "BZPOPMIN", "BZPOPMAX" -> popOne(words.subList(1, words.size() - 1), fromHighest);
            case "ZMPOP" -> popSeveral(words.subList(1, words.size()), fromHighest);
            case "BZMPOP" -> popSeveral(rest, fromHighest);
            default -> throw new IllegalArgumentException("the model has no command " + command);
        };
    }

    Map<String, Double> scores(String key) {
        require(!key.equals(stringKey), "WRONGTYPE Operation against a key holding the wrong kind of value");
        return sets.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    /// The reply to `ZRANGE key 0 -1 WITHSCORES`.
    Reply wholeRange(String key) {
        return withScores(pairs(key, ranked(key, false)));
    }

    private List<String> ranked(String key, boolean fromHighest) {
        Map<String, Double> scores = scores(key);
        Comparator<String> order = Comparator.<String>comparingDouble(scores::get).thenComparing(Comparator.naturalOrder());
        return scores.keySet().stream().sorted(fromHighest ? order.reversed() : order).toList();
    }

    private Reply score(String key, String member) {
        return scores(key).containsKey(member) ? new Reply.Double(scores(key).get(member)) : Reply.NULL;
    }

    private Reply rank(String key, String member, boolean fromHighest, boolean withScore) {
        int rank = ranked(key, fromHighest).indexOf(member);
        if (rank < 0) {
            return withScore ? Reply.NULL_ARRAY : Reply.NULL;
        }
        return withScore ? Reply.array(Reply.integer(rank), score(key, member)) : Reply.integer(rank);
    }

    /// NX and XX choose the members. GT and LT restrict updates, but do not prevent additions.
    private Reply add(String key, List<String> options, List<String> pairs) {
        checkZadd(options, pairs);
        Map<String, Double> scores = scores(key);
        int sizeBefore = scores.size();
        Reply newScore = Reply.NULL;
        for (int i = 0; i < pairs.size(); i += 2) {
            String member = pairs.get(i + 1);
            boolean exists = scores.containsKey(member);
            if (options.contains(exists ? "NX" : "XX")) {
                continue;
            }
            double old = scores.getOrDefault(member, 0.0);
            double score = Double.parseDouble(pairs.get(i)) + (options.contains("INCR") ? old : 0);
            require(!Double.isNaN(score), "ERR resulting score is not a number (NaN)");
            if (exists && ((options.contains("GT") && score <= old) || (options.contains("LT") && score >= old))) {
                continue;
            }
            scores.put(member, score);
            changes += !exists || score != old ? 1 : 0;
            newScore = new Reply.Double(score);
        }
        if (changes > 0) {
            events.addAll(sizeBefore == 0 ? List.of("n new " + key) : List.of());
            events.add((options.contains("INCR") ? "z zincr " : "z zadd ") + key);
        }
        int count = options.contains("CH") ? changes : scores.size() - sizeBefore;
        return options.contains("INCR") ? newScore : Reply.integer(count);
    }

    private static void checkZadd(List<String> options, List<String> pairs) {
        require(options.size() + pairs.size() >= 2, "ERR wrong number of arguments for 'zadd' command");
        require(!pairs.isEmpty() && pairs.size() % 2 == 0, "ERR syntax error");
        require(!options.containsAll(List.of("NX", "XX")), "ERR XX and NX options at the same time are not compatible");
        require(Stream.of("NX", "GT", "LT").filter(options::contains).count() <= 1,
                "ERR GT, LT, and/or NX options at the same time are not compatible");
        require(!options.contains("INCR") || pairs.size() == 2, "ERR INCR option supports a single increment-element pair");
        require(!pairs.contains("NaN"), "ERR value is not a valid float");
    }

    /// The key is deleted with its last member.
    private int remove(String key, List<String> members, String event) {
        int sizeBefore = scores(key).size();
        members.forEach(scores(key)::remove);
        changes = sizeBefore - scores(key).size();
        if (changes > 0) {
            events.add("z " + event + " " + key);
            events.addAll(scores(key).isEmpty() ? List.of("g del " + key) : List.of());
        }
        return changes;
    }

    private List<Reply.Array> pop(String key, boolean fromHighest, long count) {
        require(count >= 0, "ERR value is out of range, must be positive");
        List<String> members = ranked(key, fromHighest).stream().limit(count).toList();
        List<Reply.Array> popped = pairs(key, members);
        remove(key, members, fromHighest ? "zpopmax" : "zpopmin");
        return popped;
    }

    /// A pop with several keys takes the first set that has members, and is propagated as a plain pop of that key.
    private Reply popOne(List<String> keys, boolean fromHighest) {
        for (String key : keys) {
            if (!scores(key).isEmpty()) {
                List<Reply> pair = pop(key, fromHighest, 1).getFirst().items();
                effect = (fromHighest ? "ZPOPMAX " : "ZPOPMIN ") + key;
                return Reply.array(Reply.bulk(key), pair.getFirst(), pair.getLast());
            }
        }
        return Reply.NULL_ARRAY;
    }

    /// The arguments are `numkeys key... MIN|MAX`, and optionally `COUNT count`.
    private Reply popSeveral(List<String> arguments, boolean fromHighest) {
        long count = arguments.contains("COUNT") ? Long.parseLong(arguments.getLast()) : 1;
        require(count > 0, "ERR count should be greater than 0");
        for (String key : arguments.subList(1, 1 + Integer.parseInt(arguments.getFirst()))) {
            if (!scores(key).isEmpty()) {
                List<Reply> popped = List.copyOf(pop(key, fromHighest, count));
                effect = (fromHighest ? "ZPOPMAX " : "ZPOPMIN ") + key + " " + popped.size();
                return Reply.array(Reply.bulk(key), new Reply.Array(popped));
            }
        }
        return Reply.NULL_ARRAY;
    }

    private List<Reply.Array> pairs(String key, List<String> members) {
        return members.stream().map(member -> new Reply.Array(List.of(Latin1Words.bulk(member), score(key, member))))
                .toList();
    }

    /// RESP3 keeps the pairs, whereas RESP2 alternates members and scores.
    private Reply withScores(List<Reply.Array> pairs) {
        return version == RespVersion.RESP3 ? new Reply.Array(List.copyOf(pairs)) : flat(pairs);
    }

    private static Reply flat(List<Reply.Array> pairs) {
        return new Reply.Array(pairs.stream().flatMap(pair -> pair.items().stream()).toList());
    }
}
