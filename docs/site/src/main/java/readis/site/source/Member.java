package readis.site.source;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A declaration that has an address: a type, a method or constructor, or a field.
///
/// @param name includes the enclosing declarations, as in `Dict.Entry.key`
/// @param anchor unique in its file; a method's includes its parameter types, as in `Dict.put(K,V)`
/// @param start the offset of its first annotation or modifier
/// @param nameStart the offset of its simple name
record Member(SourceFile file, Kind kind, String name, String anchor, int start, int nameStart, int end) {

    enum Kind { TYPE, METHOD, FIELD }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /// A method's parameter types, as in `(K, V)`; empty for other members.
    String parameters() {
        return anchor.substring(name.length()).replaceFirst("-\\d+$", "").replace(",", ", ");
    }

    boolean isConstructor() {
        return kind == Kind.METHOD && isCalled(simpleName() + "." + simpleName());
    }

    /// Whether `text` is its name, with any number of the enclosing names.
    boolean isCalled(String text) {
        return name.equals(text) || name.endsWith("." + text);
    }

    boolean contains(int offset) {
        return start <= offset && offset < end;
    }

    int line() {
        return file.lineOf(nameStart);
    }

    /// The first line of its comment, or its own first line if it has none.
    int firstLine() {
        int line = file.lineOf(start);
        while (line > 1 && file.line(line - 1).matches("(//|--).*")) {
            line--;
        }
        return line;
    }

    int lastLine() {
        return file.lineOf(end - 1);
    }

    /// With those of its comment.
    List<Integer> lines() {
        return IntStream.rangeClosed(firstLine(), lastLine()).boxed().toList();
    }

    /// Its comment, without the slashes.
    String comment() {
        return IntStream.range(firstLine(), file.lineOf(start)).mapToObj(line -> file.line(line).replaceFirst("^/+ ?", ""))
                .collect(Collectors.joining("\n"));
    }

    String text() {
        return file.text().substring(start, end);
    }
}
