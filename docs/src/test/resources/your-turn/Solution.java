package readis.judge;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// What the judge's mutator needs of its class of this name, which depends on the whole judge. `YourTurnMutant` compiles
/// the mutator with this one instead.
public record Solution(Map<String, String> files) {

    static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /// Returns the name and the changed source of each mutant.
    public static List<List<String>> mutate(String file, String text) throws IOException {
        return Mutations.of(new Solution(Map.of(file, text))).stream()
                .map(mutation -> List.of(mutation.name(), mutation.solution().files().get(file))).toList();
    }

    static JavaFileObject source(String file, String text) {
        return SimpleJavaFileObject.forSource(URI.create("string:///" + file), text);
    }

    Solution with(String file, String text) {
        return new Solution(Map.of(file, text));
    }
}
