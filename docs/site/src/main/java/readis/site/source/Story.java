package readis.site.source;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.commonmark.parser.Parser;
import readis.site.BookPage;
import readis.site.Tables;
import readis.site.recording.Example;
import readis.site.recording.Lines;

/// A module's example as its source tells it: a test class, whose comment sets the scene, and its moments.
///
/// @param methods those of the guided path
record Story(Member test, List<Moment> moments, List<Member> methods) {

    static final String FILE_SUFFIX = "ExampleTest.java";
    private static final Pattern NAME_AND_TEXT = Pattern.compile("(?s)^\\*\\*(.+?)[.:]?\\*\\*[.:]?(.*)");

    /// A method whose comment begins with a name in bold.
    ///
    /// @param text the rest of the comment, in Markdown
    record Moment(Member method, String name, String text) {

        BookPage.Section section(String anchor) {
            String words = Tables.text(Parser.builder().build().parse(text.replaceAll("\\s+", " ")));
            return new BookPage.Section(2, name, anchor, words);
        }
    }

    /// None if the file has no moment.
    ///
    /// @param members those of the test's file
    static Optional<Story> of(List<Member> members, List<Member> methods) {
        List<Moment> moments = members.stream().filter(member -> member.kind() == Member.Kind.METHOD)
                .flatMap(method -> NAME_AND_TEXT.matcher(method.comment().strip()).results()
                        .map(found -> new Moment(method, found.group(1), found.group(2).strip()))).toList();
        return moments.isEmpty() ? Optional.empty() : Optional.of(new Story(members.getFirst(), moments, methods));
    }

    Example example() {
        return new Example(moments.stream().map(Moment::method).map(Story::lines).toList(),
                methods.stream().map(Story::lines).toList());
    }

    private static Lines lines(Member method) {
        return new Lines(method.file().path(), method.firstLine(), method.lastLine());
    }
}
