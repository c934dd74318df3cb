package readis.server.check.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What a key holds. A value never changes: a command replaces it.
sealed interface Value {

    /// The reply to TYPE.
    String type();

    /// The value as the step `-- the master sends a snapshot --` takes it.
    Stream<String> words();

    record Text(String text) implements Value {

        @Override
        public String type() {
            return "string";
        }

        @Override
        public Stream<String> words() {
            return Stream.of(text);
        }
    }

    record Elements(List<String> all) implements Value {

        @Override
        public String type() {
            return "list";
        }

        @Override
        public Stream<String> words() {
            return Stream.concat(Stream.of("(list)"), all.stream());
        }
    }

    record Scores(Map<String, Double> byMember) implements Value {

        List<String> inOrder() {
            return byMember.keySet().stream().sorted().sorted(Comparator.comparing(byMember::get)).toList();
        }

        @Override
        public String type() {
            return "zset";
        }

        @Override
        public Stream<String> words() {
            return Stream.concat(Stream.of("(zset)"), inOrder().reversed().stream()
                    .flatMap(member -> Stream.of(SortedSets.format(byMember.get(member)), member)));
        }
    }

    /// A command has met a key of another type.
    final class WrongTypeException extends RuntimeException {

        private static final long serialVersionUID = 1;
    }
}
