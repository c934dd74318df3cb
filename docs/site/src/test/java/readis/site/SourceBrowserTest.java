package readis.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static readis.site.SmallSource.FIXTURE;
import static readis.site.SmallSource.GATE;
import static readis.site.SmallSource.PROPERTIES;
import static readis.site.SmallSource.SERVER;
import static readis.site.SmallSource.STORE;
import static readis.site.SmallSource.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The linked source and the guided path of a [SmallSource].
@Tag("ci")
class SourceBrowserTest {

    private static SmallBook book;

    @BeforeAll
    static void write(@TempDir Path folder) throws IOException {
        book = SmallSource.in(folder);
        assertThat(book.write().brokenFiles()).isEmpty();
    }

    /// Each link as its text and the end of its target.
    private static List<String> links(Document page, String selector) {
        return page.select(selector).stream()
                .map(link -> link.text() + " " + link.attr("href").replaceFirst(".*/", "")).toList();
    }

    private static List<String> linksInLine(String file, String code) throws IOException {
        Document page = book.page(page(file));
        Element line = page.select("pre code > span").stream().filter(span -> span.text().contains(code))
                .findFirst().orElseThrow();
        return links(page, "#" + line.id() + " a");
    }

    private static List<String> uses(String file, String anchor) throws IOException {
        return book.page("source/" + file + ".uses.html").getElementById(anchor).select("h3, li").eachText();
    }

    @Test
    void usage() throws IOException {
        assertThat(linksInLine(SERVER, "new Store(7)")).containsExactly("Store Store.java.html#Store",
                "store Server.java.uses.html#Server.store", "Store Store.java.html#Store.Store(int)");
    }

    @Test
    void aPageHasExactlyItsFilesTextWithAnAddressPerLine() throws IOException {
        Document page = book.page(page(STORE));
        page.select(".note").remove();
        assertThat(book.root().resolve(STORE)).hasContent(page.selectFirst("pre").wholeText());
        assertThat(page.getElementById("L7").text()).isEqualTo("private int size;");
    }

    @Test
    void anOverloadIsChosenByTypes() throws IOException {
        assertThat(linksInLine(STORE, "put(key.length())")).containsExactly("put #Store.put(int)");
        assertThat(linksInLine(SERVER, "List.of(key)")).contains("put Store.java.html#Store.put(String)");
        assertThat(linksInLine(SERVER, "List.of(1)")).contains("put Store.java.html#Store.put(int)");
    }

    @Test
    void aLinkAndItsNoteGoToTheOverloadThatItNames(@TempDir Path folder) throws IOException {
        SmallBook named = SmallSource.in(folder);
        named.edit("docs/reference/redis-source-map.md", "`Store.size`", "`Store.put(int)`");
        named.add("docs/short.md", "# Short\nRead [`Store`](../%s): `size`, `put(int)`.\n".formatted(STORE));
        named.edit(PROPERTIES, "class StoreProperties {", "class StoreProperties {\nvoid aPutCounts(int helper) { }");
        named.write();
        assertThat(links(named.page("reference/redis-source-map.html"), "td a"))
                .contains("Store.put(int) Store.java.html#Store.put(int)");
        assertThat(links(named.page("short.html"), "main p a")).endsWith("put(int) Store.java.html#Store.put(int)");
        assertThat(named.page(page(STORE)).select(".note:contains(dbSize) + span").eachText())
                .containsExactly("public void put(int count) {");
        assertThat(named.page("reference/laws.html").select("tr:has(#STO-1) a").attr("href")).endsWith(".aPutCounts()");
    }

    @Test
    void aLinkThatFitsSeveralOverloadsOrNoneFailsTheBuild(@TempDir Path folder) throws IOException {
        SmallBook vague = SmallSource.in(folder);
        vague.add("docs/vague.md", """
                # Vague
                See [`Store.put`](../%1$s) and [`Store.size(int)`](../%1$s).

                Read [`Store`](../%1$s): `put`.
                """.formatted(STORE));
        assertThatThrownBy(vague::write).isInstanceOf(DeadLinksException.class).hasMessageContainingAll(
                "vague.md: Store.put must name one overload: write Store.put(String) or Store.put(int)",
                "vague.md: Store.size(int) must name one overload: write Store.size()", "vague.md: put must name");
    }

    @Test
    void nestedClassesOfOneNameStayApart() throws IOException {
        assertThat(linksInLine(SERVER, "new Store.Entry")).containsExactly("Store Store.java.html#Store",
                "Entry Store.java.html#Store.Entry", "key Store.java.html#Store.Entry.key");
        assertThat(linksInLine(SERVER, "new Gate.Entry")).containsExactly("Gate Gate.java.html#Gate",
                "Entry Gate.java.html#Gate.Entry", "key Gate.java.html#Gate.Entry.key");
    }

    @Test
    void aParameterIsNotTheFieldThatItHides() throws IOException {
        assertThat(linksInLine(STORE, "this.size = size")).containsExactly("size #Store.size");
    }

    @Test
    void aCommentLinksMembersAndLaws() throws IOException {
        assertThat(linksInLine(STORE, "Holds a"))
                .containsExactly("Gate Gate.java.html#Gate", "#put(String) #Store.put(String)");
        assertThat(linksInLine(STORE, "Keeps STO-1")).containsExactly("STO-1 laws.html#STO-1");
        assertThat(links(book.page("reference/laws.html"), "tr:has(#STO-1) a")).containsExactly(
                "StoreProperties.aPutCounts StoreProperties.java.html#StoreProperties.aPutCounts()");
    }

    @Test
    void theNameOfALawsTestMayWrapBetweenItsWords() throws IOException {
        assertThat(book.page("reference/laws.html").expectFirst("tr:has(#STO-1) a").textNodes()).map(Object::toString)
                .containsExactly("Store", "Properties.", "a", "Put", "Counts");
    }

    @Test
    void aDeclarationListsItsUses() throws IOException {
        assertThat(uses(STORE, "Store.put(int)")).containsExactly("Used in", "Server.allows:15", "Store.put:17");
        assertThat(uses(STORE, "Store.size()")).containsExactly("Used in tests", "StoreProperties.aPutCounts:6");
    }

    @Test
    void anInterfacesMethodListsOverridesLambdasAndMethodReferences() throws IOException {
        assertThat(uses(GATE, "Gate.allows(String)"))
                .containsExactly("Implementations", "Server.allows", "a lambda in Server.open:9", "Server.isShort");
        assertThat(uses(SERVER, "Server.isShort(String)")).startsWith("Called through", "Gate.allows");
        assertThat(uses(GATE, "Gate")).startsWith("Subtypes", "Server");
    }

    @Test
    void theSidebarHasTheMembersAndTheModulesFiles() throws IOException {
        assertThat(book.page(page(GATE)).select(".contents a").eachText()).containsExactly(
                "README", "All modules and files", "Gate", "Entry", "allows(String)", "Gate", "Store");
    }

    @Test
    void aLinkedTestBringsTheClassesThatItNeeds() throws IOException {
        assertThat(book.page(page(PROPERTIES)).select("h2:containsOwn(Tests) + ul a").eachText())
                .containsExactly("Fixture", "StoreProperties");
        assertThat(book.site().resolve(page(FIXTURE))).exists();
    }

    @Test
    void aMethodAndTheSectionThatQuotesItLinkEachOther() throws IOException {
        Document source = book.page(page(STORE));
        assertThat(source.select(".note").eachText())
                .containsExactly("put Quoted in Puts › Counting.", "size In Redis: dbSize (db.c).");
        assertThat(source.select(".note + span").eachText()).startsWith("public void put(int count) {");
        assertThat(links(source, ".note a")).containsExactly("Puts › Counting puts.html#counting");
        assertThat(links(book.page("puts.html"), "main p a")).containsExactly(
                "Store.size Store.java.html#Store.size()", "Store.put Store.java.html#Store.put(int)");
    }

    @Test
    void aNoteDoesNotGiveOneMemberTheCounterpartsOfSeveral() throws IOException {
        assertThat(book.page(page(GATE)).select(".note").eachText())
                .contains("allows In Redis: check, entry (acl.c), for Gate.allows, Gate.Entry together.");
    }

    @Test
    void commandsOfOneNameLinkTheirOwnHandlers() throws IOException {
        assertThat(links(book.page("manual/commands.html"), ".in-source a")).containsExactly(
                "Commands.java:9 Commands.java.html#L9",
                "Commands.get Commands.java.html#Commands.get(Session,Request)", "Commands.java:7 Commands.java.html#L7");
    }

    @Test
    void aGuidedPathShowsExactlyTheNamedMethodsBesideTheNote() throws IOException {
        Element step = book.page("store/core-idea.html").selectFirst(".step");
        assertThat(step.select(".notice p:first-child a").eachAttr("href"))
                .containsExactly("../reference/laws.html#STO-1", "../logs.html");
        assertThat(step.select(".methods code > span:matches(^public|^///)").eachText()).containsExactly(
                "/// Keeps STO-1, and knows nothing of SHA-1.", "public void put(String key) {",
                "public void put(int count) {", "public int size() {");
        assertThat(links(book.page("store/README.html"), "main a"))
                .contains("Read this path as one page core-idea.html", "put core-idea.html#step-1-Store-put");
    }

    @Test
    void eachStepHasItsTitleAndOnlyItsOwnTerms() throws IOException {
        Element page = book.page("store/core-idea.html");
        assertThat(page.select(".step h2").eachText()).containsExactly("1. A put counts", "2. A gate decides");
        assertThat(page.select(".terms[open] dl").eachText()).containsExactly("size the sum");
        assertThat(page.select("#step-1 .terms[open]")).hasSize(1);
    }

    @Test
    void aPathWithoutARecordedExampleShowsItsOpeningAndItsEdit() throws IOException {
        assertThat(book.page("store/core-idea.html").select("main").text()).contains("Follow one put.")
                .endsWith("Break it Count twice.").doesNotContain("Read this path as one page", "All files of this module");
    }

    @Test
    void eachNoteOfAStepPrecedesItsOwnMethods(@TempDir Path folder) throws IOException {
        SmallBook split = SmallSource.in(folder);
        split.edit("store/README.md", "`put`, `size`.",
                "`put`.\n\nThe size is a sum.\n\nRead [`Store`](src/main/java/store/Store.java): `size`.");
        split.write();
        Element page = split.page("store/core-idea.html");
        assertThat(page.select("#step-1").text())
                .containsSubsequence("STO-1, and logs", "void put", "The size is a sum.", "int size()")
                .containsOnlyOnce("STO-1, and logs");
        assertThat(page.select("[id]").eachAttr("id")).doesNotHaveDuplicates();
    }

    @Test
    void aStepNamesOnlyThoseFunctionsOfRedisThatBelongToItsMethods() throws IOException {
        assertThat(book.page("store/core-idea.html").select(".step .in-source").eachText())
                .containsExactly("In Redis: dbSize (db.c).");
    }

    @Test
    void whatAnExerciseAsksToWriteIsOpenAndCanBeFolded() throws IOException {
        assertThat(book.page("store/core-idea.html").select(".methods details[open]:has(pre) summary").eachText())
                .containsExactly("size, which you write in exercise 02a");
    }

    @Test
    void aPageWarnsOnceOfEachExercise() throws IOException {
        assertThat(book.page("store/core-idea.html").select("p:contains(gives away) a").eachText())
                .containsExactly("02a", "02b");
    }

    @Test
    void brokenFilesAreNamedAndTheOthersKeepTheirLinks(@TempDir Path folder) throws IOException {
        SmallBook broken = SmallSource.in(folder);
        broken.add(STORE, Files.readString(folder.resolve(STORE)).replace("size += count;", "size += ;")
                .replace("\n", "\r\n"));
        String renamed = Files.readString(folder.resolve(GATE)).replace("allows", "permits");
        Files.writeString(folder.resolve(GATE), "// café\n" + renamed, StandardCharsets.ISO_8859_1);
        assertThat(broken.write().brokenFiles()).anyMatch(file -> file.startsWith(Path.of(STORE) + ", line 21: "))
                .anyMatch(file -> file.startsWith(Path.of(GATE) + ", line 1: "));
        assertThat(broken.page(page(STORE)).select(".broken").text()).contains("does not compile", "line 21");
        assertThat(broken.page("store/core-idea.html").select(".broken").text())
                .contains("do not compile", "The file has no allows.");
        assertThat(links(broken.page(page(SERVER)), "#L14 a")).contains("put Store.java.html#Store.put(String)");
    }
}
