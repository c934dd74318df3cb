package readis.site.source;

import static java.util.stream.Collectors.joining;
import static readis.site.SearchIndex.quoted;

import java.nio.file.Path;
import java.util.Comparator;

/// The search's index of the source: per file, its page and the anchors of its types, methods and constants.
/// Tests come last.
final class MemberSearch {

    private MemberSearch() {
    }

    static String script(SourceIndex index) {
        Hrefs fromTheTop = new Hrefs(Path.of("index.html"));
        return index.files().stream().sorted(Comparator.comparing(SourceFile::isTest))
                .map(file -> index.members(file).stream()
                        .filter(member -> member.kind() == Member.Kind.FIELD ? isConstant(member) : !member.isConstructor())
                        .map(member -> quoted(member.anchor()))
                        .collect(joining(",", "[" + quoted(fromTheTop.to(file)) + ",[", "]],\n")))
                .collect(joining("", "window.members = [\n", "];\n"));
    }

    private static boolean isConstant(Member field) {
        return field.simpleName().matches("[A-Z][A-Z0-9_]+");
    }
}
