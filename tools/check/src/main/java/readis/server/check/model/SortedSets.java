package readis.server.check.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The commands of sorted sets. As in [Lists], arguments are parsed first.
record SortedSets(Keys keys) {

    private static final String SCORE = "[-+]?(inf|\\d+(\\.\\d+)?(e-?\\d+)?)";

    static String format(double score) {
        return Double.toString(score).replace("Infinity", "inf");
    }

    List<String> reply(Request request) {
        String key = request.word(1);
        return switch (request.name()) {
            case "ZADD" -> hasValidPairs(request) ? add(request) : Script.ANY_ERROR;
            case "ZREM" -> remove(request);
            case "ZCARD" -> Script.integer(find(key).byMember().size());
            case "ZSCORE" -> score(find(key).byMember(), request.word(2));
            case "ZRANK" -> rank(find(key).inOrder(), request.word(2));
            case "ZRANGE" -> Script.bulks(IndexRange.of(request).select(find(key).inOrder()));
            default -> throw new IllegalArgumentException("not a sorted set command: " + request.name());
        };
    }

    /// Whether it is a valid ZADD whose members already have their scores.
    boolean addsNothing(Request request) {
        return request.name().equals("ZADD") && hasValidPairs(request) && keys.type(request.word(1)).equals("zset")
                && afterAdding(request).equals(find(request.word(1)).byMember());
    }

    private Value.Scores find(String key) {
        return keys.value(key, Value.Scores.class).orElse(new Value.Scores(Map.of()));
    }

    private static boolean hasValidPairs(Request add) {
        return add.command().matches("\\S+ \\S+( " + SCORE + " \\S+)+");
    }

    private Map<String, Double> afterAdding(Request request) {
        Map<String, Double> scores = new HashMap<>(find(request.word(1)).byMember());
        for (int i = 2; i < request.words().size(); i += 2) {
            // Adding 0 turns -0 into 0.
            scores.put(request.word(i + 1), Double.parseDouble(request.word(i).replace("inf", "Infinity")) + 0.0);
        }
        return scores;
    }

    private List<String> add(Request request) {
        return replace(request.word(1), afterAdding(request));
    }

    private List<String> remove(Request request) {
        Map<String, Double> scores = new HashMap<>(find(request.word(1)).byMember());
        request.arguments().stream().skip(1).forEach(scores::remove);
        return replace(request.word(1), scores);
    }

    /// The reply is the number of members that were added or removed.
    private List<String> replace(String key, Map<String, Double> scores) {
        Map<String, Double> old = find(key).byMember();
        if (scores.isEmpty() && !old.isEmpty()) {
            keys.remove(List.of(key));
        } else if (!scores.equals(old)) {
            keys.update(key, new Value.Scores(scores));
        }
        return Script.integer(Math.abs(scores.size() - old.size()));
    }

    private static List<String> score(Map<String, Double> scores, String member) {
        if (!scores.containsKey(member)) {
            return Script.NIL;
        }
        double score = scores.get(member);
        return Double.isInfinite(score) ? Script.bulk(format(score)) : List.of("(number) " + score + " +- 0");
    }

    private static List<String> rank(List<String> members, String member) {
        return members.contains(member) ? Script.integer(members.indexOf(member)) : Script.NIL;
    }
}
