package readis.server.check;

/// Draws expected and received bytes above each other, with a caret at the first difference.
final class ByteDiff {

    private static final int COLUMNS_BEFORE = 55;
    private static final int COLUMNS = 100;

    private ByteDiff() {
    }

    static String draw(String expected, String received) {
        int at = 0;
        while (at < Math.min(expected.length(), received.length()) && expected.charAt(at) == received.charAt(at)) {
            at++;
        }
        int from = at;
        while (from > 0 && Resp.escape(expected.substring(from, at)).length() < COLUMNS_BEFORE) {
            from--;
        }
        String indent = at == 0 ? "" : " ".repeat(window(expected.substring(0, at), from).length());
        return "  expected  %s\n  received  %s\n            %s^ byte %d%s".formatted(
                window(expected, from), window(received, from), indent, at, hint(expected, received, at));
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
        return isInLength && at < received.length() ? ": the bulk string's length differs" : "";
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
