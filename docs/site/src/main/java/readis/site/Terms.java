package readis.site;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Code;
import org.commonmark.node.Link;

/// The standard terms for the nonstandard names of older source files, read from the glossary's "Names in the code".
///
/// A *word* of the glossary is found in comments and as part of an identifier, but only in the files that `.ci/old-files`
/// lists: elsewhere it has its ordinary meaning. A *name* is found wherever it refers to the class that the glossary links.
public final class Terms {

    static final Path GLOSSARY = Path.of("docs/reference/glossary.md");
    private static final Path OLD_FILES = Path.of(".ci/old-files");
    private static final String SOURCE_ROOT = ".*/src/(main|test)/java/";

    /// A nonstandard name, and the standard term for it.
    ///
    /// @param pattern finds it in source text
    public record Term(String name, Pattern pattern, String meaning) {

        /// Much faster than the pattern, and rules out most terms for most files.
        private boolean mayOccurIn(String lowerCaseSource) {
            return Stream.of(name.toLowerCase(Locale.ROOT).split("[*()]", -1)).allMatch(lowerCaseSource::contains);
        }
    }

    /// @param declaration the file of a class, relative to its source folder; empty for a method
    private record Name(Term term, Optional<Path> declaration) {
    }

    private final List<Term> words = new ArrayList<>();
    private final List<Name> names = new ArrayList<>();
    private final Set<String> oldFiles;

    public Terms(Project project) {
        oldFiles = project.exists(OLD_FILES) ? project.read(OLD_FILES).lines().collect(Collectors.toSet()) : Set.of();
        if (project.exists(GLOSSARY)) {
            BookPage glossary = Markdown.read(GLOSSARY, project.read(GLOSSARY));
            Tables.rows(glossary, "word").forEach(this::addWords);
            Tables.rows(glossary, "name").forEach(this::addNames);
        }
    }

    /// The terms to look for in a Java file: names first, because they say more than the words in them.
    public List<Term> of(Path file, String source) {
        List<Term> terms = new ArrayList<>();
        Path own = packagePath(file);
        for (Name name : names) {
            if (name.declaration().map(declaration -> isVisible(declaration, own, source)).orElse(true)) {
                terms.add(name.term());
            }
        }
        if (oldFiles.contains(file.toString().replace('\\', '/'))) {
            terms.addAll(words);
        }
        String lowerCaseSource = source.toLowerCase(Locale.ROOT);
        return terms.stream().filter(term -> term.mayOccurIn(lowerCaseSource)).toList();
    }

    /// Finds `bury` as a word and in `mayBury`, also with a plural s.
    private void addWords(List<TableCell> row) {
        for (String word : Tables.text(row.getFirst()).split(", ", -1)) {
            String capitalized = word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
            Pattern pattern = Pattern.compile("(?:(?<![A-Za-z])%s|%s)s?(?![a-z])"
                    .formatted(Pattern.quote(word), Pattern.quote(capitalized)));
            words.add(new Term(word, pattern, Tables.text(row.get(1))));
        }
    }

    /// `also()` is found only before a parenthesis, and the star of `*Room` stands for any prefix.
    private void addNames(List<TableCell> row) {
        for (Code code : Tables.all(Code.class, row.getFirst())) {
            String name = code.getLiteral();
            String regex = name.replace("*", "[A-Z]\\w*").replace("()", "(?=\\()");
            Optional<Path> declaration = code.getParent() instanceof Link link
                    ? Optional.of(packagePath(GLOSSARY.resolveSibling(link.getDestination()).normalize()))
                    : Optional.empty();
            Term term = new Term(name, Pattern.compile("\\b" + regex + "\\b"), Tables.text(row.get(1)));
            names.add(new Name(term, declaration));
        }
    }

    /// Several packages have a `Stage` or a `Selection`. A file sees the one of its own package, or the one it imports.
    private static boolean isVisible(Path declaration, Path file, String source) {
        return declaration.resolveSibling(file.getFileName()).equals(file) || source.contains(
                "import " + declaration.toString().replace(".java", ";").replace(File.separatorChar, '.'));
    }

    private static Path packagePath(Path file) {
        return Path.of(file.toString().replace('\\', '/').replaceFirst(SOURCE_ROOT, ""));
    }
}
