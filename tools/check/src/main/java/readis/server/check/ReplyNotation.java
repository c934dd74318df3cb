package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Parses an expected reply: redis-cli's output, plus the forms in `docs/course/check.md` for replies that may vary.
record ReplyNotation(Values values) {

    private static final Pattern TAGGED = Pattern.compile("\\(([a-z ]+)\\) ?(.*)");
    private static final Pattern WILDCARD = Pattern.compile("\\.\\.\\.|<replid>|<offset>");
    private static final String OPEN_ERROR = "\\(error\\) (.*?)( ?)\\.\\.\\.$";
    private static final Pattern CHOICE =
            Pattern.compile("( *\\d+[)~] )*(\\((integer from|one of|any \\w+|array \\w+|number)\\).*|" + OPEN_ERROR + ")");
    private static final Pattern OPEN_ARRAY = Pattern.compile("( *\\d+[)~] )*(\\.\\.\\.|\\(array \\w+\\).*)");
    private static final long CLOCK_TOLERANCE_MILLIS = 60_000;

    /// Whether a part of the reply is one of several values, so that no single one of them may be shown as expected.
    static boolean hasChoice(List<String> lines) {
        return lines.stream().anyMatch(CHOICE.asMatchPredicate());
    }

    /// Whether an array in the reply may have further elements, so that no length may be shown as expected.
    static boolean hasOpenArray(List<String> lines) {
        return lines.stream().anyMatch(OPEN_ARRAY.asMatchPredicate());
    }

    /// Rewrites an error whose text is free, or free after its first word, so that it cannot be read as a literal reply.
    static String inWords(String line) {
        return Pattern.compile(OPEN_ERROR).matcher(line).replaceFirst(error -> {
            String space = error.group(2).isEmpty() ? "" : " and a space";
            return error.group(1).isEmpty() ? "any error" : "any error that begins with $1" + space;
        });
    }

    Expectation parse(List<String> lines) {
        String first = lines.getFirst();
        if (first.startsWith("1) ")) {
            return array(elements(lines));
        }
        if (first.startsWith("1~ ")) {
            return inAnyOrder(array(elements(lines)).nearest(Reply.NONE));
        }
        Matcher tagged = TAGGED.matcher(first);
        if (tagged.matches()) {
            return actual -> tagged(tagged.group(1), tagged.group(2), actual);
        }
        return first.startsWith("\"") ? _ -> quoted(first)
                : actual -> new Reply.Simple(Bytes.ofLatin1(fit(first, Resp.text(actual))));
    }

    private Reply tagged(String tag, String rest, Reply actual) {
        return switch (tag) {
            case "nil" -> Reply.NULL;
            case "nil array" -> Reply.NULL_ARRAY;
            case "empty array" -> Reply.EMPTY_ARRAY;
            case "integer" -> Reply.integer(Long.parseLong(values.expand(rest)));
            case "error" -> Reply.error(fit(rest, Resp.text(actual)));
            case "any reply" -> actual instanceof Reply.None ? Reply.OK : actual;
            case "any integer" -> actual instanceof Reply.Int ? actual : Reply.integer(1);
            case "any string" -> Resp.bulk(Resp.text(actual));
            case "integer from" -> Reply.integer(inRange(values.words(rest), actual));
            case "one of" -> Resp.bulk(oneOf(values.words(rest), Resp.text(actual)));
            case "any array" -> new Reply.Array(Resp.items(actual));
            case "array with" -> Resp.items(actual).contains(quoted(rest)) ? actual : Reply.array(quoted(rest));
            case "array without" -> without(quoted(rest), actual);
            case "has line" -> withLine(rest, Resp.text(actual));
            case "number" -> number(values.words(rest), Resp.text(actual));
            case "current id" -> currentId(Resp.text(actual));
            default -> throw new IllegalArgumentException("unknown reply: (" + tag + ")");
        };
    }

    /// @param range the words `MIN to MAX`
    private static long inRange(List<String> range, Reply actual) {
        long max = Long.parseLong(range.getLast());
        return actual instanceof Reply.Int(long value) ? Math.clamp(value, Long.parseLong(range.getFirst()), max) : max;
    }

    private static String oneOf(List<String> allowed, String actual) {
        return allowed.contains(actual) ? actual : allowed.getFirst();
    }

    private Reply quoted(String text) {
        return Resp.bulk(values.words(text).getFirst());
    }

    private static List<List<String>> elements(List<String> lines) {
        List<List<String>> elements = new ArrayList<>();
        int indent = 0;
        for (String line : lines) {
            if (!line.startsWith(" ")) {
                elements.add(new ArrayList<>());
                indent = line.indexOf(' ') + 1;
            }
            elements.getLast().add(line.substring(indent));
        }
        return elements;
    }

    private Expectation array(List<List<String>> elements) {
        return actual -> new Reply.Array(IntStream.range(0, elements.size()).boxed()
                .flatMap(i -> elements.get(i).equals(List.of("...")) ? Resp.items(actual).stream().skip(i)
                        : Stream.of(parse(elements.get(i)).nearest(Expectation.item(actual, i)))).toList());
    }

    private static Expectation inAnyOrder(Reply array) {
        List<Reply> wanted = Resp.items(array);
        return actual -> new Reply.Array(
                Stream.concat(Resp.items(actual).stream().filter(wanted::contains), wanted.stream()).distinct().toList());
    }

    private static Reply without(Reply unwanted, Reply actual) {
        return new Reply.Array(Resp.items(actual).stream().filter(item -> !item.equals(unwanted)).toList());
    }

    /// Corrects the line ends and the line of the same INFO field, or adds that line.
    private Reply withLine(String template, String received) {
        String actual = received.replaceAll("\r?\n|\r", "\r\n");
        Matcher field = Pattern.compile("(?m)^" + template.substring(0, template.indexOf(':') + 1) + ".*").matcher(actual);
        return Resp.bulk(field.find() ? field.replaceFirst(line -> Matcher.quoteReplacement(fit(template, line.group())))
                : values.expand(template) + "\r\n" + actual);
    }

    /// @param range the words `VALUE +- TOLERANCE`
    private static Reply number(List<String> range, String actual) {
        try {
            double error = Math.abs(Double.parseDouble(actual) - Double.parseDouble(range.getFirst()));
            return Resp.bulk(error <= Double.parseDouble(range.getLast()) ? actual : range.getFirst());
        } catch (NumberFormatException notANumber) {
            return Resp.bulk(range.getFirst());
        }
    }

    private static Reply currentId(String actual) {
        long now = System.currentTimeMillis();
        Matcher id = Pattern.compile("(\\d{1,18})-0").matcher(actual);
        boolean isCurrent = id.matches() && Math.abs(Long.parseLong(id.group(1)) - now) < CLOCK_TOLERANCE_MILLIS;
        return Resp.bulk(isCurrent ? actual : now + "-0");
    }

    /// Fills each wildcard of `template` with the text at its position in `actual`, and remembers that text under its name.
    private String fit(String template, String actual) {
        StringBuilder fitted = new StringBuilder();
        for (String part : WILDCARD.splitWithDelimiters(template, 0)) {
            boolean fills = WILDCARD.matcher(part).matches() && actual.startsWith(fitted.toString());
            fitted.append(fills ? capture(part, actual.substring(fitted.length())) : values.expand(part));
        }
        return fitted.toString();
    }

    private String capture(String wildcard, String rest) {
        if (wildcard.equals("...")) {
            return rest;
        }
        boolean isId = wildcard.equals("<replid>");
        Matcher found = Pattern.compile(isId ? "[0-9a-zA-Z]{40}" : "\\d{1,18}").matcher(rest);
        if (!found.lookingAt()) {
            return isId ? "<40 hexadecimal digits>" : "0";
        }
        values.bind(isId ? "replid" : "offset", found.group());
        return found.group();
    }
}
