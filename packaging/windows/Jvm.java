import module java.base;

/// Command lines for child JVMs. They start without `cmd.exe`, and get each argument unchanged.
final class Jvm {

    private Jvm() {
    }

    static ProcessBuilder command(List<String> arguments) {
        boolean isWindows = System.getProperty("os.name").startsWith("Windows");
        Stream<String> quoted = isWindows ? arguments.stream().map(Jvm::quoted) : arguments.stream();
        return new ProcessBuilder(words(Path.of(System.getProperty("java.home"), "bin", "java"), quoted.toList()));
    }

    /// Windows passes one string, which `java.exe` splits. Left to [ProcessBuilder], a quote would be lost, and `*` would
    /// become the names of files. Backslashes need doubling only before a quote.
    static String quoted(String argument) {
        return '"' + argument.replaceAll("(\\\\+)(?=\"|\\z)", "$1$1").replace("\"", "\\\"") + '"';
    }

    /// Joins single words and lists of words.
    static List<String> words(Object... parts) {
        return Stream.of(parts).flatMap(part -> part instanceof List<?> list ? list.stream() : Stream.of(part))
                .map(Object::toString).toList();
    }

    /// The options in an environment variable, which white space separates.
    static List<String> optionsIn(String variable) {
        return Stream.of(System.getenv().getOrDefault(variable, "").split("\\s+")).filter(word -> !word.isEmpty()).toList();
    }
}
