package readis.docs;

import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.docs.JavaFile.Member;

/// How long lines may be: what does not fit on a screen is not read. And nothing is imported for nothing.
final class Sizes {

    static final int LONGEST_LINE = 125;

    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?[\\w.]+\\.(\\w+);$");

    private static final Pattern WORD = Pattern.compile("\\w+");

    private Sizes() {
    }

    /// Lines that are too long, as `name:line: characters`.
    static List<String> longLines(Collection<JavaFile> files) {
        return files.stream().flatMap(Sizes::longLines).toList();
    }

    private static Stream<String> longLines(JavaFile file) {
        List<String> lines = file.text().lines().toList();
        return IntStream.range(0, lines.size()).filter(i -> lines.get(i).length() > LONGEST_LINE)
                .mapToObj(i -> "%s:%s: %s characters".formatted(
                        file.path().getFileName(), i + 1, lines.get(i).length()));
    }

    /// Methods with a `synchronized` block.
    static List<String> synchronizing(Collection<JavaFile> files) {
        return complaints(files, method -> method.tree().accept(new Finder(SynchronizedTree.class), null));
    }

    private static List<String> complaints(Collection<JavaFile> files, Predicate<Member> wrong) {
        return files.stream().flatMap(file -> file.members().stream().filter(Member::isMethod).filter(wrong)
                .map(method -> "%s:%s: %s, %s lines".formatted(
                        file.path().getFileName(), method.line(), method.name(), method.lines()))).toList();
    }

    /// Imports that the file does not need, as `A.java: List`.
    static List<String> unusedImports(Collection<JavaFile> files) {
        List<String> unused = new ArrayList<>();
        for (JavaFile file : files) {
            String rest = IMPORT.matcher(file.text()).replaceAll("");
            Set<String> words = WORD.matcher(rest).results().map(MatchResult::group).collect(Collectors.toSet());
            IMPORT.matcher(file.text()).results().map(found -> found.group(1)).filter(name -> !words.contains(name))
                    .forEach(name -> unused.add(file.path().getFileName() + ": " + name));
        }
        return unused;
    }

    /// Looks whether a tree of one of these kinds is inside.
    private static class Finder extends TreeScanner<Boolean, Void> {
        private final List<Class<?>> kinds;

        Finder(Class<?>... kinds) {
            this.kinds = List.of(kinds);
        }

        @Override
        public Boolean scan(Tree tree, Void nothing) {
            boolean found = kinds.stream().anyMatch(kind -> kind.isInstance(tree));
            return found || Boolean.TRUE.equals(super.scan(tree, nothing));
        }

        @Override
        public Boolean reduce(Boolean one, Boolean other) {
            return Boolean.TRUE.equals(one) || Boolean.TRUE.equals(other);
        }
    }
}
