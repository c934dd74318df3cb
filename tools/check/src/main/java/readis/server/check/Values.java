package readis.server.check;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.cluster.HashSlot;
import readis.protocol.Bytes;

/// The placeholders of a transcript, such as `{key}` or `{n+1}`. Each gets its value from the seed when it is first used.
///
/// An ordinary name becomes that name with a random suffix. A failure thus reads like the page, and names sort as they do
/// on the page. Only `{now}`, the Unix time in milliseconds, has a new value at each use.
final class Values {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:(slot|sha256) of )?(\\w+)(?:\\+(\\d+))?}");
    private static final Pattern WORDS = Pattern.compile("\\{(\\w) words}");
    private static final Pattern REPETITION = Pattern.compile("\\{([^{}*]+)\\*(\\d+)}");

    private final RandomGenerator random;
    private final Map<String, String> known = new HashMap<>();

    Values(RandomGenerator random) {
        this.random = random;
    }

    void bind(String name, Object value) {
        known.put(name, value.toString());
    }

    String of(String name) {
        if (!known.containsKey(name)) {
            bind(name, generate(name));
        }
        return known.get(name);
    }

    /// A copy for another thread, which agrees with this one on the placeholders in `text`.
    Values copyFor(String text) {
        expand(text);
        Values copy = new Values(random);
        copy.known.putAll(known);
        return copy;
    }

    /// Splits before it expands, so values may contain any byte.
    List<String> words(String line) {
        return Resp.split(expandWordLists(line)).stream().map(this::expand).toList();
    }

    String expand(String text) {
        String repeated = REPETITION.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1).repeat(Integer.parseInt(found.group(2)))));
        return PLACEHOLDER.matcher(repeated).replaceAll(found -> Matcher.quoteReplacement(evaluate(found)));
    }

    /// Expands a line for printing.
    String show(String line) {
        return PLACEHOLDER.matcher(expandWordLists(line))
                .replaceAll(found -> Matcher.quoteReplacement(Resp.showValue(evaluate(found))));
    }

    private String expandWordLists(String line) {
        return WORDS.matcher(line).replaceAll(found -> IntStream.rangeClosed(1, Integer.parseInt(of(found.group(1))))
                .mapToObj(i -> "{w" + i + "}").collect(Collectors.joining(" ")));
    }

    private String evaluate(MatchResult placeholder) {
        String name = placeholder.group(2);
        String value = name.equals("now") ? String.valueOf(System.currentTimeMillis()) : of(name);
        if (placeholder.group(1) != null) {
            return placeholder.group(1).equals("slot") ? String.valueOf(HashSlot.of(Bytes.ofLatin1(value))) : sha256(value);
        }
        String addend = placeholder.group(3);
        return addend == null ? value : String.valueOf(Long.parseLong(value) + Long.parseLong(addend));
    }

    private Object generate(String name) {
        return switch (name) {
            case "n", "m" -> random.nextInt(3, 40);
            case "replid", "id1", "id2", "id3" -> characters("0123456789abcdef", 40);
            case "long" -> letters(random.nextInt(300, 700));
            case "megabyte" -> letters(1 << 20);
            case "5kb" -> characters(everyByte(), 5_000);
            case "10kb" -> characters(everyByte(), 10_000);
            case "binary" -> everyByte();
            case "local" -> keyInHalf(name, 0);
            case "remote", "remote2" -> keyInHalf(name, 1);
            case "lon", "lon2" -> degrees(Location.MAX_LONGITUDE);
            case "lat", "lat2" -> degrees(Location.MAX_LATITUDE);
            case "geohash" -> location("lon", "lat").geohash();
            case "distance" -> Math.round(location("lon", "lat").metresTo(location("lon2", "lat2")));
            default -> word(name);
        };
    }

    private String word(String name) {
        return name + "-" + letters(random.nextInt(5, 9));
    }

    private String letters(int count) {
        return characters("bcdfghjklmnpqrstvwxz", count);
    }

    private String characters(String alphabet, int count) {
        StringBuilder text = new StringBuilder();
        random.ints(count, 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
        return text.toString();
    }

    private String everyByte() {
        List<String> bytes = new ArrayList<>(IntStream.range(0, 256).mapToObj(Character::toString).toList());
        Collections.shuffle(bytes, random);
        return String.join("", bytes);
    }

    private String keyInHalf(String name, int half) {
        return Stream.generate(() -> word(name)).filter(key -> HashSlot.of(Bytes.of(key)) * 2 / HashSlot.COUNT == half)
                .findFirst().orElseThrow();
    }

    private String degrees(double limit) {
        return String.format(Locale.ROOT, "%.6f", random.nextDouble(1 - limit, limit - 1));
    }

    private Location location(String longitude, String latitude) {
        return new Location(Double.parseDouble(of(longitude)), Double.parseDouble(of(latitude)));
    }

    private static String sha256(String bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Bytes.ofLatin1(bytes).toArray()));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
