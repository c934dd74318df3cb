package readis.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.jsoup.nodes.Document;
import org.jsoup.select.Elements;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The site's copies of the book's program.
class ChapterFilesTest {

    @Test
    void aChapterLinksTheCompleteFilesAsTheyAreAtItsEnd(@TempDir Path folder) throws IOException {
        SmallBook book = SmallBook.in(folder);
        book.add("docs/tables.md", """
                # Hash tables
                **Create `Dict.java`:**
                ```java
                class Dict {
                }
                ```
                **Create `Entry.java`:**
                ```java
                class Entry {
                }
                ```
                """);
        book.add("docs/logs.md", "# Logs\n**Add to `Dict.java`:**\n```java\nList<Entry> all;\n```\n");
        book.write();
        Elements files = book.page("logs.html").select(".files");
        assertThat(files.select("a").eachText()).containsExactly("Dict.java", "Entry.java");
        assertThat(files.select("strong").eachText()).containsExactly("Dict.java");
        Document dict = book.page(files.select("a").attr("href"));
        assertThat(dict.select("pre").text()).startsWith("class Dict {").contains("List<Entry> all;");
        assertThat(book.site().resolve("program/logs").resolve(dict.select("a[download]").attr("href")))
                .hasContent(dict.selectFirst("pre").wholeText());
        assertThat(book.page(book.page("tables.html").select(".files a").attr("href")).select("pre").text())
                .startsWith("class Dict {").doesNotContain("all");
        assertThat(book.page("manual/settings.html").select(".files")).isEmpty();
    }

    @Test
    void theFilesOfADeferredSectionIncludeTheLaterChapters(@TempDir Path folder) throws IOException {
        SmallBook book = SmallBook.in(folder);
        book.add("docs/tables.md", """
                # Hash tables
                *Return to this section after the logs.*

                **Create `Dict.java`:**
                ```java
                class Dict {
                }
                ```
                """);
        book.add("docs/logs.md", "# Logs\n**Create `Log.java`:**\n```java\nclass Log {\n}\n```\n");
        book.write();
        assertThat(book.page("tables.html").select(".files a").eachText()).containsExactly("Dict.java", "Log.java");
        assertThat(book.page("logs.html").select(".files a").eachText()).containsExactly("Log.java");
    }
}
