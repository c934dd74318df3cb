package readis.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/// Gives each test a new page in the installed Chromium, and fails it if a script on that page throws.
abstract class BrowserSuite {

    private static Playwright playwright;
    static Browser browser;

    final Page page = browser.newPage();
    private final List<String> errors = new ArrayList<>();

    static Chromium chromium() {
        return Chromium.find()
                .orElseThrow(() -> new IllegalStateException("There is no Chromium on the PATH: apt-get install chromium"));
    }

    @BeforeAll
    static void launch() {
        playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(chromium().program()));
    }

    @AfterAll
    static void quit() {
        playwright.close();
    }

    @BeforeEach
    void collectErrors() {
        page.onPageError(errors::add);
    }

    @AfterEach
    void noScriptFailed() {
        page.close();
        assertThat(errors).isEmpty();
    }
}
