package readis.chromium;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/// Checks a page against those criteria of WCAG 2.2 AA that a program can test.
public final class Wcag {

    private static final String VIOLATIONS = """
            async () => {
              const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
              const {violations} = await axe.run({runOnly: tags, iframes: false, preload: false});
              return violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.target}: ${node.failureSummary}`));
            }""";
    private static final String OVERHANG = "document.documentElement.scrollWidth - document.documentElement.clientWidth";

    private record Window(int width, int height, ColorScheme scheme) {
    }

    /// A laptop in both schemes, the same at 200% zoom, and the narrowest window that the criterion on reflow names.
    private static final List<Window> WINDOWS = List.of(
            new Window(1280, 720, ColorScheme.LIGHT), new Window(1280, 720, ColorScheme.DARK),
            new Window(640, 360, ColorScheme.LIGHT), new Window(320, 640, ColorScheme.DARK));

    private Wcag() {
    }

    /// Asserts, in each window, that axe-core finds no violation and that the page does not scroll sideways.
    public static void check(Page page) {
        page.evaluate("() => {" + axe() + "}");
        for (Window window : WINDOWS) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(window.scheme())
                    .setReducedMotion(ReducedMotion.REDUCE));
            page.setViewportSize(window.width(), window.height());
            // The page's scripts react to the new size during the next frame.
            page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
            assertThat((List<?>) page.evaluate(VIOLATIONS)).as("%s in %s", page.url(), window).isEmpty();
            assertThat(page.evaluate(OVERHANG)).as("pixels beyond the right edge of %s in %s", page.url(), window)
                    .isEqualTo(0);
        }
    }

    private static String axe() {
        try (InputStream script = Objects.requireNonNull(Wcag.class.getResourceAsStream("/axe.min.js"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8) + "\n";
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
