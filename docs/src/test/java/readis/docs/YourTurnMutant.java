package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/// One mechanical change to a line that a task's reference solution adds.
///
/// @param name the place and the change, as `Glob.java:9: inText < text.length() => true`
/// @param source the whole changed file
record YourTurnMutant(String name, String file, String source) {

    /// The mutator belongs to the judge's tests, which no jar holds, so it is compiled here and called by reflection.
    private static final String MUTATOR = "exercises/judge/src/test/java/readis/judge/Mutations.java";

    /// @param folder for the files that are generated
    static List<YourTurnMutant> of(YourTurnTask task, Path folder) throws IOException, ReflectiveOperationException {
        Map<String, String> printed = task.programIn(TinyProgram.BOOK).sources();
        List<YourTurnMutant> mutants = new ArrayList<>();
        try (URLClassLoader mutator = compileMutator(folder.resolve("mutator"))) {
            for (Map.Entry<String, String> file : task.solvedAlone(folder).sources().entrySet()) {
                String before = printed.getOrDefault(file.getKey(), "");
                if (!before.equals(file.getValue())) {
                    mutate(mutator, file.getKey(), file.getValue()).stream()
                            .filter(mutant -> isAdded(mutant.line(), before, file.getValue())).forEach(mutants::add);
                }
            }
        }
        return mutants;
    }

    private int line() {
        return Integer.parseInt(name.split(":", 3)[1]);
    }

    private static boolean isAdded(int number, String before, String after) {
        String line = after.lines().toList().get(number - 1).strip();
        return count(line, after) > count(line, before);
    }

    private static long count(String line, String text) {
        return text.lines().map(String::strip).filter(line::equals).count();
    }

    private static URLClassLoader compileMutator(Path classes) throws IOException {
        Path root = TinyProgram.BOOK.root();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d", classes.toString(),
                root.resolve(MUTATOR).toString(), root.resolve(YourTurnTask.SOLUTIONS).resolve("Solution.java").toString()))
                .isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, ClassLoader.getSystemClassLoader());
    }

    private static List<YourTurnMutant> mutate(ClassLoader mutator, String file, String source)
            throws ReflectiveOperationException {
        List<?> mutants = (List<?>) mutator.loadClass("readis.judge.Solution")
                .getMethod("mutate", String.class, String.class).invoke(null, file, source);
        return mutants.stream().map(mutant -> (List<?>) mutant)
                .map(mutant -> new YourTurnMutant((String) mutant.getFirst(), file, (String) mutant.getLast())).toList();
    }
}
