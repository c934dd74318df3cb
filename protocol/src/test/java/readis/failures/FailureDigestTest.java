package readis.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import readis.laws.Law;

/// Gives real reports to `testing/summary/FailureDigest.java`, which is on no module's class path.
@Tag("ci")
class FailureDigestTest {

    private static final String CHUNKS = "PRO-2";
    private static final String PREFIXES = "PRO-3";

    private static Function<List<String>, String> digest;

    @BeforeAll
    @SuppressWarnings("unchecked")
    static void compile(@TempDir Path classes) throws IOException, ReflectiveOperationException {
        String source = "../testing/summary/FailureDigest.java";
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes.toString(), source)).isZero();
        // Maven also closes the loader before it uses the digest.
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            digest = (Function<List<String>, String>) loader.loadClass("FailureDigest").getConstructor().newInstance();
        }
    }

    @Test
    void aLawComesFirstAndThenTheSmallestInput() {
        assertBestFirst(report(PREFIXES, "PING"), report(CHUNKS, "ECHO a long argument"),
                report(CHUNKS, "PING", "PING"), report(CHUNKS), withoutLaw(error("PING")), withoutLaw(error()));
    }

    @Test
    void anAssertionComesBeforeAnotherException() {
        Throwable exception = withInput(new IllegalStateException("no such key"), "PING");
        assertBestFirst(report(CHUNKS), report(PREFIXES, exception), withoutLaw(error("PING")));
    }

    @Test
    void ofTwoSimilarInputsTheReportWithoutACutComesFirst() {
        String cut = report(CHUNKS, withInput(new AssertionError("a line\n".repeat(30)), "PING"));
        assertBestFirst(report(CHUNKS, "PING\n".repeat(6)), cut, report(CHUNKS, "PING\n".repeat(7)));
    }

    @Test
    void withoutALawAMessageInWordsComesFirst() {
        String inWords = withoutLaw(catchThrowable(() -> assertThat(5).as("bytes in the log").isGreaterThan(7)));
        assertBestFirst(inWords, withoutLaw(withInput(catchThrowable(() -> assertThat(5).isGreaterThan(7)), "PING")));
        assertBestFirst(inWords, withoutLaw(withInput(catchThrowable(() -> assertThat("a b").isEqualTo("b a")), "PING")));
        assertBestFirst(inWords, withoutLaw(withInput(new IllegalStateException("no such key"), "PING")));
    }

    @Test
    void aFailureThatEndedTheRunComesBeforeAnyLaw() {
        String ended = withoutLaw(new EndlessLoop(new OutOfMemoryError()));
        assertThat(digest.apply(List.of(report(CHUNKS, "PING"), ended))).contains("also broken: PRO-2").endsWith(ended);
    }

    private static void assertBestFirst(String... bestFirst) {
        for (int best = 0; best < bestFirst.length; best++) {
            List<String> reports = List.of(bestFirst).subList(best, bestFirst.length);
            assertThat(digest.apply(reports)).endsWith(reports.getFirst()).isEqualTo(digest.apply(reports.reversed()));
        }
    }

    @Test
    void eachOtherBrokenLawHasOneLine() {
        String best = report(CHUNKS, "PING");
        assertThat(digest.apply(List.of(report(PREFIXES), best, report(CHUNKS), report(PREFIXES, "PING", "PING"))))
                .isEqualTo("""
                        3 more failed; their reports are in target/failures.
                            also broken: PRO-3: A strict prefix of an encoded value is incomplete, never malformed.

                        """ + best);
    }

    @Test
    void aTestWithoutALawIsNamedOnceEvenIfALawIsBroken() {
        assertThat(digest.apply(List.of(withoutLaw(error()), withoutLaw(error("PING")), report(CHUNKS))))
                .containsOnlyOnce("    also failed: FailureDigestTest\n");
    }

    private static String report(String law, String... input) {
        return report(law, error(input));
    }

    private static String report(String law, Throwable error) {
        Method test = testOf(law);
        return new FailureReport(test.getDeclaringClass(), Optional.of(test), error, "test %s").text();
    }

    private static String withoutLaw(Throwable error) {
        return new FailureReport(FailureDigestTest.class, Optional.empty(), error, "test %s").text();
    }

    private static Throwable error(String... input) {
        return withInput(new AssertionError("wrong reply"), input);
    }

    private static Throwable withInput(Throwable error, String... input) {
        if (input.length > 0) {
            error.addSuppressed(
                    new Counterexample(testOf(CHUNKS), List.of(List.of(input)), Counterexample.Shrinking.FINISHED));
        }
        return error;
    }

    private static Method testOf(String law) {
        return Stream.of("readis.protocol.ChunkingProperties", "readis.protocol.PrefixProperties")
                .map(name -> ReflectionSupport.tryToLoadClass(name).toOptional().orElseThrow())
                .flatMap(type ->
                        AnnotationSupport.findAnnotatedMethods(type, Law.class, HierarchyTraversalMode.TOP_DOWN).stream())
                .filter(test -> test.getAnnotation(Law.class).value().equals(law)).findFirst().orElseThrow();
    }
}
