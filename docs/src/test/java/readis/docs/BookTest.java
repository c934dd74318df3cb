package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import readis.docs.Repository.Room;

/// Every page keeps to the rules of the book.
class BookTest {

    private final Repository repository = Repository.here();
    private final BookRules rules = new BookRules(repository);

    @TestFactory
    Stream<DynamicTest> everyLinkLeadsSomewhere() {
        return pages(rules::brokenLinks);
    }

    /// Messages, comments and configuration files name a page by its path from the root. Tests also name made-up pages.
    @Test
    void everyPageThatAFileNamesIsThere() throws IOException {
        Pattern page = Pattern.compile("(?<![\\w/-])docs/[\\w/-]+\\.md");
        for (Path file : Repository.filesUnder(repository.root(), "")) {
            if (Files.isRegularFile(file) && !repository.name(file).matches(".*src/(test|browser)/.*")) {
                assertThat(page.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).results()
                        .map(MatchResult::group).filter(named -> !Files.exists(repository.root().resolve(named))))
                        .as("the missing pages that %s names", repository.name(file)).isEmpty();
            }
        }
    }

    @TestFactory
    Stream<DynamicTest> everyCollapsedAnswerCloses() {
        return pages(rules::openDetails);
    }

    @TestFactory
    Stream<DynamicTest> everySnippetIsTheCode() {
        Set<String> quoted = repository.pages().stream().flatMap(page -> Page.read(page).fences().stream())
                .flatMap(fence -> Stream.of(fence.info().split("[ .]", -1))).collect(Collectors.toSet());
        List<JavaFile> sources = JavaFile.parse(repository.lawOwners().stream()
                .flatMap(room -> Stream.concat(room.mainSources().stream(), room.testSources().stream()))
                .filter(file -> quoted.contains(file.getFileName().toString().replace(".java", ""))).toList());
        return pages(page -> rules.driftedSnippets(page, sources));
    }

    @TestFactory
    Stream<DynamicTest> everySnippetNamesItsFile() {
        return pages(QuotationRules::unnamedFiles);
    }

    @TestFactory
    Stream<DynamicTest> everyLawIsQuotedExactly() {
        QuotationRules quotations = new QuotationRules(repository.lawOwners().stream().map(Room::readme).toList());
        return pages(page -> page.path().endsWith("laws.md") ? List.of() : quotations.misquotedLaws(page));
    }

    @TestFactory
    Stream<DynamicTest> everyRoomHasItsChapter() {
        return rooms(room -> repository.chapter(room).isEmpty()
                ? List.of("docs/%s-....md is missing".formatted(room.number()))
                : Files.exists(room.readme()) ? List.of() : List.of(repository.name(room.readme()) + " is missing"));
    }

    @TestFactory
    Stream<DynamicTest> everyLossIsQuotedExactly() {
        LossQuotations quotations =
                new LossQuotations(Page.read(repository.docs().resolve("reference/what-can-be-lost.md")));
        return pages(quotations::misquotedRows);
    }

    @TestFactory
    Stream<DynamicTest> everyQuestionIsAnswered() {
        return pages(rules::unanswered);
    }

    @TestFactory
    Stream<DynamicTest> everyTestThatIsNamedIsThere() {
        Set<String> classes = Repository.filesUnder(repository.root(), ".java").stream()
                .map(file -> file.getFileName().toString().replace(".java", "")).collect(Collectors.toSet());
        return pages(page -> rules.unknownTests(page, classes));
    }

    /// Of the book itself; what the code writes is as long as it is.
    @TestFactory
    Stream<DynamicTest> linesCanBeReadInTheSource() {
        return repository.pages().stream().filter(path -> path.startsWith(repository.docs()))
                .filter(path -> !Repository.read(path).startsWith(GeneratedPage.NOTE))
                .map(path -> test(repository.name(path), () -> rules.longLines(Page.read(path))));
    }

    private Stream<DynamicTest> pages(Function<Page, List<String>> complaints) {
        return repository.pages().stream()
                .map(path -> test(repository.name(path), () -> complaints.apply(Page.read(path))));
    }

    private Stream<DynamicTest> rooms(Function<Room, List<String>> complaints) {
        return repository.rooms().stream().map(room -> test(room.title(), () -> complaints.apply(room)));
    }

    private static DynamicTest test(String name, Supplier<List<String>> complaints) {
        return DynamicTest.dynamicTest(name, () -> assertThat(complaints.get()).isEmpty());
    }
}
