package readis.protocol;

/// Bytes that may be long, but have a short description: `head`, then `count` copies of `unit`, then `tail`.
record RepeatedInput(String head, String unit, int count, String tail) {

    static RepeatedInput of(String text) {
        return new RepeatedInput(text, "", 0, "");
    }

    byte[] bytes() {
        return Wire.bytes(head + unit.repeat(count) + tail);
    }

    @Override
    public String toString() {
        return count == 0 ? quoted(head + tail)
                : quoted(head) + " + " + quoted(unit) + ".repeat(" + count + ")"
                        + (tail.isEmpty() ? "" : " + " + quoted(tail));
    }

    private static String quoted(String text) {
        return '"' + Wire.readable(Wire.bytes(text.replace("\\", "\\\\").replace("\"", "\\\""))) + '"';
    }
}
