package readis.site;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.site.SmallExample.PAGE;
import static readis.site.SmallExample.TILL;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guided path of a [SmallExample], with its recorded run.
@Tag("ci")
class GuidedPathTest {

    private static Document page;

    @BeforeAll
    static void write(@TempDir Path folder) throws IOException {
        SmallBook book = SmallExample.in(folder.resolve("CS 440"));
        book.write();
        page = book.page(PAGE);
    }

    private static Document afterEdit(Path folder, String code, String replacement) throws IOException {
        SmallBook book = SmallExample.in(folder);
        book.edit(TILL, code, replacement);
        book.write();
        return book.page(PAGE);
    }

    /// What stands beside the line that begins with `code`, without the numbers of the steps.
    private static List<String> beside(Document path, int moment, String code) {
        return path.select(".methods code > span").stream().filter(line -> line.text().startsWith(code)).findFirst()
                .orElseThrow().select("[data-moment=%s] samp".formatted(moment)).stream()
                .map(step -> String.join("; ", step.select("span").eachText())).toList();
    }

    @Test
    void usage() {
        assertThat(page.select(".broken")).isEmpty();
        assertThat(beside(page, 0, "total +=")).containsExactly("total 1 → 12", "total 12 → 34");
    }

    @Test
    void thePageStandsAlone() {
        assertThat(page.select("main").text()).doesNotContain("SHO-2", "unused").containsSubsequence("Who pays?",
                "chapter 2", "customer -> till", "exercise 01a", "Two tills.", "A sale", "1. A till adds up",
                "Cents need no rounding.", "int total;", "void sell", "SHO-1", "Double the tax.",
                "./readis book --path shop");
    }

    @Test
    void aCallOfAMethodOnThePathStaysOnThePage() {
        assertThat(page.select("#step-1-Till-add a:containsOwn(tax)").attr("href")).isEqualTo("#Till.tax(int)");
        assertThat(page.getElementById("Till.tax(int)").tagName()).isEqualTo("details");
    }

    @Test
    void withoutScriptsTheFirstMomentShowsOnlyTheLinesThatRan() {
        assertThat(page.select("[data-moment]:not([hidden])").eachAttr("data-moment")).containsOnly("0");
        assertThat(page.select("#step-1-Till-add .ran").eachAttr("data-line")).containsExactly("16", "17", "18", "19", "20");
        assertThat(page.select("#step-1-Till-add .calls:not([hidden]) > :not([hidden])").text())
                .isEqualTo("call 1 of 2 on left");
        assertThat(page.select("#step-1-Till-add .shown span").eachText())
                .containsExactly("price 10", "price 10", "tax(price) 1", "gross 11", "total 1 → 12");
    }

    @Test
    void aMethodThatDoesNotRunNamesTheMomentsInWhichItDoes() {
        assertThat(page.select(".absent:not([hidden])").eachText())
                .containsExactly("scan does not run in moment (a). It runs in (c) A scan.");
        assertThat(page.select("#step-1-Till-tax .absent a").eachAttr("href")).containsExactly("#moment-0", "#moment-2");
    }

    @Test
    void anOverloadThatDoesNotRunIsNamedWithItsParameters(@TempDir Path folder) throws IOException {
        Document path = afterEdit(folder, "int tax(int price) {", "int tax() { return 0; }\nint tax(int price) {");
        assertThat(path.select("#step-1-Till-tax .absent:not([hidden])").eachText())
                .containsExactly("Till.tax() runs in none of the recorded moments.");
    }

    @Test
    void aMethodThatIsNamedAgainIsShownAgainWithoutItsRun(@TempDir Path folder) throws IOException {
        SmallBook book = SmallExample.in(folder);
        book.edit("shop/README.md", "`scan`.", "`scan`.\n\nRead [`Till`](src/main/java/shop/Till.java): `total`, `tax`.");
        book.write();
        Document twice = book.page(PAGE);
        assertThat(twice.select("[id]").eachAttr("id")).doesNotHaveDuplicates();
        assertThat(twice.select(".values, .absent").eachText()).isEqualTo(page.select(".values, .absent").eachText());
        assertThat(twice.select("details.again").text()).contains("tax is repeated from step 1", "price / 10");
    }

    @Test
    void aStatementOfSeveralLinesIsOneStepWithTheResultsOfItsCalls() {
        assertThat(beside(page, 0, "+ tax(price)"))
                .containsExactly("tax(price) 1; gross 11", "tax(price) 2; gross 22");
    }

    @Test
    void theLastStatementOfALoopDoesNotChangeItsVariable() {
        assertThat(beside(page, 0, "add(price)")).containsExactly("", "price 20");
    }

    @Test
    void anElseIfIsAStepOnlyWhenItsConditionRuns() {
        assertThat(beside(page, 0, "} else if")).isEmpty();
        assertThat(beside(page, 1, "} else if")).containsExactly("price -1");
    }

    @Test
    @Tag("slow")
    void aLoopsHeaderShowsTheCounterThatItCompares(@TempDir Path folder) throws IOException {
        Document counting = afterEdit(folder, "for (int price : prices) {",
                "for (int i = 0; i < prices.size(); i++) {\nint price = prices.get(i);");
        assertThat(beside(counting, 0, "for (")).extracting(text -> text.replaceFirst(";.*", ""))
                .containsExactly("i 0", "i 1", "i 2");
    }

    @Test
    @Tag("slow")
    void aLambdasResultIsNotShownAsItsMethods(@TempDir Path folder) throws IOException {
        Document path = afterEdit(folder, "return price / 10;",
                "return java.util.List.of(price).stream().mapToInt(net -> net / 2).sum() / 5;");
        assertThat(beside(path, 2, "return java")).containsExactly("returns 2", "net 20; the lambda returns 10");
    }

    @Test
    @Tag("slow")
    void aVariablesFieldIsShownUnlessTheVariableIsAssigned(@TempDir Path folder) throws IOException {
        Document path = afterEdit(folder, "int tax(int price) {", """
                Till next;
                int tax(int price) {
                    Till till = this;
                    till.unused = price;
                    till = till.next;""");
        assertThat(beside(path, 2, "till.unused")).containsExactly("till.unused 0 → 20");
        assertThat(beside(path, 2, "till =")).containsExactly("till right → null");
    }

    @Test
    void aResultIsNotShownUnderAnotherCallOfTheSameMethod() {
        assertThat(beside(page, 2, "int fee")).containsExactly("total 0; fee 2");
    }

    @Test
    void anExceptionEndsEachMethodThatItLeaves() {
        assertThat(beside(page, 1, "add(price)")).containsExactly("throws IllegalArgumentException");
    }

    @Test
    void anExceptionIsShownWhereItAroseDespiteFinallyAndRecursion(@TempDir Path folder) throws IOException {
        Document path = afterEdit(folder, "return price / 10;", """
                if (price == 0) {
                    throw new IllegalStateException();
                }
                try {
                    try {
                        return tax(0);
                    } finally {
                        unused = price;
                    }
                } catch (IllegalStateException expected) {
                    try {
                        return 1 + tax(0);
                    } catch (IllegalStateException withoutFinally) {
                        return price / 10;
                    }
                }""");
        assertThat(beside(path, 2, "return tax(0)")).containsExactly("throws IllegalStateException");
        assertThat(beside(path, 2, "unused =")).containsExactly("unused 0 → 20");
        assertThat(beside(path, 2, "return price")).containsExactly("returns 2");
    }

    @Test
    void aValueThatCouldMisleadIsLeftOut(@TempDir Path folder) throws IOException {
        Document path = afterEdit(folder, "int tax(int price) {\n        return price / 10;", """
                Object note = "old";
                java.util.List<Integer> taxed = new java.util.ArrayList<>();
                java.util.List<Integer> taxed() { return taxed; }
                int tax(int price) {
                    boolean skipped = price < 0 && total > 5;
                    boolean evaluated = price > 0 && total > 5;
                    Object chosen = price < 0 ? note : "other";
                    note = java.util.Objects.requireNonNullElse(new Object(), note);
                    taxed().add(price);
                    try {
                        return unused >= 0 ? price / 10 : 0;
                    } finally {
                        unused++;
                    }""");
        assertThat(beside(path, 2, "boolean skipped")).containsExactly("price 20; skipped false");
        assertThat(beside(path, 2, "boolean evaluated")).containsExactly("price 20; total 0; evaluated false");
        assertThat(beside(path, 2, "Object chosen")).containsExactly("price 20; chosen \"other\"");
        assertThat(beside(path, 2, "note =")).containsExactly("");
        assertThat(beside(path, 2, "taxed().add")).containsExactly("taxed() [] → [20]");
        assertThat(beside(path, 2, "return unused")).containsExactly("unused 0", "returns 2");
    }

    @Test
    @Tag("slow")
    void aFarOrNegatedTimeCountsFromTheStart(@TempDir Path folder) throws IOException {
        Document path = afterEdit(folder, "int fee", "long later = now + 3_600_000, wait = 4 - now;\nint fee");
        assertThat(beside(path, 2, "long later")).containsExactly("later start+3600005 ms; wait -start-1 ms");
    }

    @Test
    void valuesAreReadableAndLookingChangesNone() {
        assertThat(beside(page, 2, "Receipt scan")).containsExactly("code \"<b>\\r\"; now start+5 ms");
        assertThat(beside(page, 2, "return new")).singleElement().asString().endsWith("returns Receipt(\"60+2\")");
        assertThat(page.select("#step-1-Till-tax .calls em").eachText()).containsExactly("on left", "on left", "on right");
    }

    @Test
    void aFailingTestIsShownUpToItsFailure(@TempDir Path folder) throws IOException {
        Document broken = afterEdit(folder, "price / 10", "price / 5");
        assertThat(broken.select(".broken").text()).contains("The example fails", "<34>", "<37>");
        assertThat(broken.select(".moment h3").eachText()).containsExactly("(a) A sale");
        assertThat(broken.select(".absent").text()).isEqualTo("scan runs in none of the recorded moments.");
        assertThat(beside(broken, 0, "return price")).containsExactly("returns 2", "returns 4");
    }

    @Test
    @Tag("slow")
    void anEndlessLoopIsStopped(@TempDir Path folder) throws IOException {
        assertThat(afterEdit(folder, "add(price);", "while (price > 0) { tax(price); }").select(".broken").text())
                .contains("endless loop in", "Till.sell (line 12)", "(a) A sale", "Only the first 1500 steps");
    }

    @Test
    void codeThatDoesNotCompileGetsThePlainPath(@TempDir Path folder) throws IOException {
        Document plain = afterEdit(folder, "price / 10", "prize / 10");
        assertThat(plain.select("#example .broken").text()).contains("could not be recorded", "Till.java:27");
        assertThat(plain.select(".methods pre")).hasSize(4);
        assertThat(plain.select(".values, #player")).isEmpty();
    }
}
