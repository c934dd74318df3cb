package readis.server.check;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Draws expected and received bytes above each other, with a caret at the first difference.
final class ByteDiff {

    private static final int COLUMNS_BEFORE = 55;
    private static final int COLUMNS = 100;
    private static final int EXCERPT_RADIUS = 15;
    private static final Pattern BULK_HEADER = Pattern.compile("\\$(\\d{1,9})\r\n");

    private ByteDiff() {
    }

    static String draw(String expected, String received) {
        int at = firstDifference(expected, received);
        int from = at;
        while (from > 0 && Resp.escape(expected.substring(from, at)).length() < COLUMNS_BEFORE) {
            from--;
        }
        String indent = at == 0 ? "" : " ".repeat(window(expected.substring(0, at), from).length());
        return "  expected  %s\n  received  %s\n            %s^ byte %s%s".formatted(
                window(bySize(expected, at), from), window(bySize(received, at), from), indent, at,
                hint(expected, received, at));
    }

    /// One line for bytes that are not compared with others.
    static String show(String bytes) {
        return window(bySize(bytes, 0), 0);
    }

    /// Replaces the long bulk strings that begin after `position` by their size, since the difference is not in them.
    private static String bySize(String bytes, int position) {
        StringBuilder shown = new StringBuilder(bytes.substring(0, position));
        int copied = position;
        Matcher header = BULK_HEADER.matcher(bytes);
        int from = Math.max(0, bytes.lastIndexOf('$', position));
        while (header.find(from)) {
            String text = text(bytes, header);
            from = header.end() + text.length();
            if (header.end() > position && Resp.isLong(text)) {
                shown.append(bytes, copied, header.end()).append("<" + text.length() + " bytes>");
                copied = from;
            }
        }
        return shown + bytes.substring(copied);
    }

    private static int firstDifference(String expected, String received) {
        int at = 0;
        while (at < Math.min(expected.length(), received.length()) && expected.charAt(at) == received.charAt(at)) {
            at++;
        }
        return at;
    }

    private static String window(String bytes, int from) {
        String shown = (from > 0 ? "..." : "") + Resp.escape(bytes.substring(from));
        if (shown.isEmpty()) {
            return "(nothing)";
        }
        return shown.length() > COLUMNS ? shown.substring(0, COLUMNS) + "..." : shown;
    }

    private static String hint(String expected, String received, int at) {
        if (expected.startsWith("\r\n", at) && (at == received.length() || received.charAt(at) == '\n')) {
            return ": \\r\\n must follow here";
        }
        if (at == 0 && received.startsWith("\r\n")) {
            return ": an extra \\r\\n followed the previous message";
        }
        if (at <= 1 && !expected.isEmpty() && !received.isEmpty() && !type(expected).equals(type(received))) {
            return ": expected " + type(expected) + ", received " + type(received);
        }
        boolean isInLength = expected.substring(Math.max(0, at - COLUMNS), at).matches("(?s)(.*\r\n)?\\$\\d*");
        int start = expected.lastIndexOf('$', at - 1);
        return isInLength ? lengthHint(expected.substring(start), received.substring(start)) : "";
    }

    /// Two bulk strings first differ in their length, but the mistake is usually in the text.
    private static String lengthHint(String expected, String received) {
        Matcher wanted = BULK_HEADER.matcher(expected);
        Matcher sent = BULK_HEADER.matcher(received);
        if (!wanted.lookingAt() || !sent.lookingAt()) {
            return "";
        }
        String wantedText = text(expected, wanted);
        String sentText = text(received, sent);
        if (received.startsWith(wantedText + "\r\n", sent.end())) {
            return ": the length must be " + wantedText.length() + ", the number of bytes in the string";
        }
        int at = firstDifference(wantedText, sentText);
        return ": expected \"%s\", received \"%s\"".formatted(excerpt(wantedText, at), excerpt(sentText, at));
    }

    private static String text(String bulk, Matcher header) {
        return bulk.substring(header.end(), Math.min(bulk.length(), header.end() + Integer.parseInt(header.group(1))));
    }

    private static String excerpt(String text, int at) {
        int from = Math.max(0, at - EXCERPT_RADIUS);
        int to = Math.min(text.length(), at + EXCERPT_RADIUS);
        return (from > 0 ? "..." : "") + Resp.escape(text.substring(from, to)) + (to < text.length() ? "..." : "");
    }

    private static String type(String bytes) {
        return switch (bytes.charAt(0)) {
            case '+' -> "a simple string";
            case '-' -> "an error";
            case ':' -> "an integer";
            case '$' -> bytes.startsWith("$-") ? "nil" : "a bulk string";
            case '*' -> bytes.startsWith("*-") ? "the nil array" : "an array";
            default -> "bytes without a RESP2 type marker";
        };
    }
}
