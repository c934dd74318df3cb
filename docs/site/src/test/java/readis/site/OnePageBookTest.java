package readis.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Books of one page, with a dead link, code that looks like HTML, or a target folder that is in use.
@Tag("ci")
class OnePageBookTest {

    @Test
    void aDeadLinkIsRefused(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve("docs"));
        Files.writeString(folder.resolve("pom.xml"), "<module>docs</module>");
        Files.writeString(folder.resolve("docs/README.md"), "\uFEFF# A\n[b](b.md) [c](README.md#c) [a](README.md#a)\n");
        assertThatThrownBy(() -> new Book(new Project(folder)).write(folder.resolve("site")))
                .isInstanceOf(DeadLinksException.class)
                .hasMessage("these links lead nowhere:\ndocs/README.md: b.md\ndocs/README.md: README.md#c");
        assertThat(folder.resolve("site")).doesNotExist();
    }

    @Test
    void whatLooksLikeHtmlInCodeStaysText(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve("docs"));
        Files.writeString(folder.resolve("pom.xml"), "<module>docs</module>");
        Files.writeString(folder.resolve("docs/README.md"),
                "# A < B\n```java A.a\nList<b> c;\n```\n[s](A.java) [f](../docs)\n");
        Files.writeString(folder.resolve("docs/A.java"), "class A<b> { }\n");
        new Book(new Project(folder)).write(folder.resolve("site"));
        assertThat(Jsoup.parse(folder.resolve("site/index.html")).select("main pre").text()).isEqualTo("List<b> c;");
        assertThat(Jsoup.parse(folder.resolve("site/source/docs/A.java.html")).select("pre").text())
                .isEqualTo("class A<b> { }");
        assertThat(Jsoup.parse(folder.resolve("site/source/docs/index.html")).select("main li").eachText())
                .containsExactly("A.java", "README.md");
    }

    @Test
    void onlyAnEarlierBookIsOverwritten(@TempDir Path folder) throws IOException {
        Path home = Files.createDirectories(folder.resolve("home"));
        Path page = Files.writeString(home.resolve("index.html"), "my home page");
        Files.writeString(folder.resolve("pom.xml"), "<module>docs</module>");
        Files.writeString(Files.createDirectories(folder.resolve("docs")).resolve("README.md"), "# A\n");
        assertThatThrownBy(() -> new Book(new Project(folder)).write(home))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThat(page).hasContent("my home page");
        int files = new Book(new Project(folder)).write(folder.resolve("site"));
        assertThat(new Book(new Project(folder)).write(folder.resolve("site"))).isEqualTo(files);
    }
}
