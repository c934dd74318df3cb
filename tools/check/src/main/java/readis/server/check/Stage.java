package readis.server.check;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One section of a page in `docs/stages`: a specification, and the transcript that checks it.
///
/// @param section the Markdown below the heading
/// @param code the classes of Readis that implement it, each with its path
record Stage(String id, String title, Track track, String section, List<String> code) {

    private static final Pattern TRANSCRIPT = Pattern.compile("(?s)```transcript\n(.*?)```");

    /// A page of stages.
    ///
    /// @param introduction the Markdown before the first stage
    record Track(String name, String introduction) {

        private static final Pattern CHAPTER = Pattern.compile("]\\(\\.\\./(\\d\\d-[^)]+)\\)");

        String page() {
            return "docs/stages/" + name + ".md";
        }
    }

    List<Step> steps() {
        return Step.parse(TRANSCRIPT.matcher(section).results().flatMap(found -> found.group(1).lines()).toList());
    }

    /// Whether it needs all tasks at once.
    boolean isFinal() {
        return Selection.FINAL_STAGES.contains(id);
    }

    /// Whether a step starts a [Reference].
    boolean usesReadis() {
        return Stream.of(RandomSequences.COMPARE, CopySteps.COMPARE_REPLICA, CopySteps.ASK_REPLICA)
                .anyMatch(step -> Pattern.compile(step).matcher(section).find());
    }

    /// The section without its transcript.
    String specification() {
        return withoutLinks(TRANSCRIPT.matcher(section).replaceAll("")).strip();
    }

    /// Everything that the book says about the stage, for a terminal.
    String text() {
        return withoutLinks(track.introduction() + "## " + name() + "\n" + section).strip();
    }

    /// The chapters that the stage links to, or else those of its track.
    List<String> chapters() {
        String source = Track.CHAPTER.matcher(section).find() ? section : track.introduction();
        return Track.CHAPTER.matcher(source).results().map(found -> "docs/" + found.group(1)).toList();
    }

    /// Its line in a list of stages.
    String row() {
        return "%-19s %-4s %-40s ".formatted(track.name(), id, title);
    }

    String name() {
        return id + " " + title;
    }

    private static String withoutLinks(String markdown) {
        return markdown.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1");
    }
}
