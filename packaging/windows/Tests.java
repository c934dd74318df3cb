import module java.base;

/// Translates `test [MODULE] [TEST] [MAVEN OPTION ...]` into one `mvn verify`, as packaging/test.sh does.
final class Tests {

    private Tests() {
    }

    static int run(List<String> words) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>(words.stream().takeWhile(word -> !word.startsWith("-")).toList());
        List<String> options = words.subList(names.size(), words.size());
        boolean hasModule = !names.isEmpty() && namesModule(names.getFirst());
        // PowerShell completes the name of a folder to .\storage\.
        String folder = hasModule ? names.removeFirst().replace('\\', '/').replaceAll("^\\./|/$", "") : ".";
        if (names.size() > 1) {
            throw new IllegalArgumentException("unknown argument '" + names.get(1) + "'. Separate several tests by commas");
        }
        // Some tests of these modules are in server. testing/summary/ServerTests.java selects them.
        String server = names.isEmpty() && (folder + "/").startsWith("runtime/") ? ",server" : "";
        List<String> modules = hasModule ? List.of("-pl", modulesIn(folder) + server, "-am") : List.of();
        List<String> selection = names.stream().map(test -> "-Dtest=" + test).toList();
        try (Closeable _ = Maven.lock()) {
            ProcessBuilder maven =
                    Maven.command(Jvm.words("verify", "-Dreadis.tested=" + folder, modules, selection, options));
            Launcher.say("building and testing (the first time Maven also fetches libraries) ...");
            int status = maven.start().waitFor();
            if (status != 0) {
                Builds.reportLockedJars();
            }
            return status;
        }
    }

    private static boolean namesModule(String name) {
        return !name.matches(".*(Test|Properties|[#*]).*");
    }

    /// The modules at or below a folder of the repository, separated by commas.
    private static String modulesIn(String folder) throws IOException {
        List<String> all = Maven.modules("");
        List<String> modules = all.stream().filter(module -> (module + "/").startsWith(folder + "/")).toList();
        if (modules.isEmpty()) {
            throw new IllegalArgumentException("unknown module '%s'. Name one of %s, or use grade for an exercise"
                    .formatted(folder, String.join(", ", all)));
        }
        return String.join(",", modules);
    }
}
