package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One line of a procedure in the operator's manual: a shell command, and its comment, which may be empty.
record ManualStep(String command, String comment) {

    private static final String PAGE = "manual/use-as-your-redis.md";
    private static final String CODE_INDENT = "    ";

    /// The indented code blocks between `heading` and the next heading.
    static List<List<ManualStep>> blocksUnder(String heading) {
        String section = Repository.read(Repository.here().docs().resolve(PAGE)).lines()
                .dropWhile(line -> !line.endsWith("# " + heading)).skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
        List<List<ManualStep>> blocks = Stream.of(section.split("\n\n", -1))
                .filter(paragraph -> paragraph.startsWith(CODE_INDENT))
                .map(block -> block.lines().map(ManualStep::parse).toList()).toList();
        assertThat(blocks).as("the commands under '%s' in %s", heading, PAGE).isNotEmpty();
        return blocks;
    }

    private static ManualStep parse(String line) {
        String[] parts = line.split(" # ", 2);
        return new ManualStep(parts[0].strip(), parts.length == 2 ? parts[1] : "");
    }

    /// Whether the reader repeats the command until its output meets the [#condition].
    boolean isRepeated() {
        return comment.startsWith("until ");
    }

    /// What follows `until` or `expect`; empty for any other comment.
    String condition() {
        return isRepeated() || comment.startsWith("expect ") ? comment.substring(comment.indexOf(' ') + 1) : "";
    }
}
