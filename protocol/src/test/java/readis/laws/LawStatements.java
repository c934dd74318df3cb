package readis.laws;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// Looks up what a law states, in the generated index `docs/reference/laws.md`.
public final class LawStatements {

    private LawStatements() {
    }

    /// The statement of the law with this ID, such as `EXP-1`, without bold markup. Empty if the index does not have it yet.
    public static Optional<String> of(String id) {
        Path index = SourceTree.root().resolve("docs/reference/laws.md");
        Pattern row = Pattern.compile("(?m)^\\| \\*\\*" + Pattern.quote(id) + "\\*\\* \\| (.*?) \\|");
        return Optional.of(index).filter(Files::exists)
                .flatMap(file -> row.matcher(SourceTree.read(file)).results().findFirst())
                .map(found -> found.group(1).replace("**", ""));
    }
}
