package readis.site.source;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import readis.site.source.PathStep.Reading;

/// The fields that a path's methods use. Each is shown in the first step that uses it, unless the path names it.
final class PathFields {

    private final SourceIndex index;
    private final Map<Reading, List<Member>> fields = new HashMap<>();

    PathFields(GuidedPath path, SourceIndex index) {
        this.index = index;
        Set<Member> earlier = new HashSet<>(path.members());
        for (Reading reading : path.readings()) {
            List<Member> used = path.members(reading).stream().flatMap(method -> index.references(method).stream())
                    .filter(this::isOfAField).map(Reference::target).distinct().filter(field -> !earlier.contains(field))
                    .sorted(Comparator.comparing(field -> !field.file().path().equals(reading.file()))).toList();
            earlier.addAll(used);
            fields.put(reading, used);
        }
    }

    /// Of other files, record components and constants other than numbers are left out, because their names say enough.
    private boolean isOfAField(Reference use) {
        Member target = use.target();
        boolean isConstant = Character.isUpperCase(target.simpleName().charAt(0))
                && !target.text().matches("(?s)[a-z ]* (int|long) .*");
        boolean isComponent = !target.text().endsWith(";");
        return target.kind() == Member.Kind.FIELD && (target.file().equals(use.file()) || !isConstant && !isComponent);
    }

    /// Those of the reading's own file come first.
    List<Member> of(Reading reading) {
        return fields.get(reading);
    }

    /// The lines of some fields of one file, and the header and closing brace of each type around them.
    List<Integer> lines(List<Member> ofOneFile) {
        Set<Integer> lines = new TreeSet<>();
        for (Member field : ofOneFile) {
            lines.addAll(field.lines());
            SourceFile file = field.file();
            for (Member type : index.members(file)) {
                if (type.kind() == Member.Kind.TYPE && type.contains(field.start())) {
                    int endOfHeader = file.lineOf(file.text().indexOf('{', type.nameStart()));
                    type.lines().stream().filter(line -> type.line() <= line && line <= endOfHeader).forEach(lines::add);
                    lines.add(type.lastLine());
                }
            }
        }
        return List.copyOf(lines);
    }
}
