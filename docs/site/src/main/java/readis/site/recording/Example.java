package readis.site.recording;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// What to record of a test class that has one `@Test` method.
///
/// @param moments methods of that class, at least one; nothing is recorded outside them
/// @param methods the methods of the guided path
public record Example(List<Lines> moments, List<Lines> methods) {

    Stream<Lines> all() {
        return Stream.concat(moments.stream(), methods.stream());
    }

    Path file() {
        return moments.getFirst().file();
    }

    String className() {
        return moments.getFirst().className();
    }
}
