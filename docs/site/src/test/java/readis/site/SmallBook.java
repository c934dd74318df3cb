package readis.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;

/// A project of a few pages for tests, with two chapters, a figure in steps, a glossary and an older source file.
record SmallBook(Path root) {

    static final String OLD_SOURCE = "lua/src/main/java/lua/Stage.java";

    static SmallBook in(Path root) throws IOException {
        SmallBook book = new SmallBook(root);
        book.add("pom.xml", "<module>docs</module>");
        book.addPages();
        book.addTables();
        book.add("docs/figures/rehashing.svg", Files.readString(Path.of("../figures/rehashing.svg")));
        book.add("docs/examples/Pause.java", "class Pause { }\n");
        book.add(".ci/old-files", OLD_SOURCE + "\n");
        book.add(OLD_SOURCE, """
                /// Keys that are dead & gone <after> their deadline.
                final class Stage extends AofRoom { boolean isDead() { return also("also"); } }
                """);
        return book;
    }

    private void addPages() throws IOException {
        add("docs/tables.md", """
                # Hash tables
                ## Growth
                A bucket moves. See [logs](logs.md#growth), [`Pause`](examples/Pause.java), [a stage](../%s).

                ![A table grows](figures/rehashing.svg)

                <details><summary>Answer</summary>

                Eight.

                </details>
                """.formatted(OLD_SOURCE));
        add("docs/logs.md", "# Logs\n## Growth\nBack to [tables](tables.md), or to [Redis](https://redis.io).\n"
                + "## Expiration\nAfter a split brain, GET finds nothing.\n\n" + "More text.\n\n".repeat(60));
        add("docs/manual/settings.md", "# Settings\n## Limits\nA bucket has a limit.\n");
    }

    private void addTables() throws IOException {
        add("docs/README.md", """
                # Book

                | chapter |
                |---|
                | [1 · Tables](tables.md) |
                | [2 · Logs](logs.md) |

                | reference |
                |---|
                | [Glossary](reference/glossary.md) |

                | operator's reference |
                |---|
                | [Settings](manual/settings.md) |
                """);
        add("docs/reference/glossary.md", """
                # Glossary

                | word | term |
                |---|---|
                | dead | expired |
                | room | module |

                | name | what |
                |---|---|
                | [`Stage`](../../%s) | script runner |
                | `*Room` | a "subsystem" |
                | `also()` | propagate |
                """.formatted(OLD_SOURCE));
    }

    /// Adds an exercise whose hint, rubric and solution each say PONG.
    void addExercise() throws IOException {
        add("exercises/README.md", "# Exercises\n[The files](01a-ping)\n");
        add("exercises/01a-ping/README.md", "# Ping\n");
        add("exercises/01a-ping/HINTS.md",
                "# Hints\n## Task 1\n<details><summary>Nudge</summary>\n\n`PONG`\n\n</details>\n\nHints are free.\n");
        add("exercises/01a-ping/AFTER.md", "# After\n## Rubric\nPONG\n");
        add("exercises/01a-ping/answer/changes.md", "# Reply with PONG\n");
    }

    void add(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    void edit(String file, String text, String replacement) throws IOException {
        add(file, Files.readString(root.resolve(file)).replace(text, replacement));
    }

    Path site() {
        return root.resolve("target/book");
    }

    Book write() throws IOException {
        Book book = new Book(new Project(root));
        book.write(site());
        return book;
    }

    Document page(String address) throws IOException {
        return Jsoup.parse(site().resolve(address));
    }
}
