package readis.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import readis.chromium.InstalledChromium;

/// Gives each test a new page in the installed Chromium, and fails it if a script on that page throws.
abstract class BrowserSuite {

    @AutoClose
    static InstalledChromium browser;

    final List<String> errors = new ArrayList<>();
    final Page page = browser.newPage(errors);

    @BeforeAll
    static void launch() {
        browser = new InstalledChromium();
    }

    @AfterEach
    void noScriptFailed() {
        page.close();
        assertThat(errors).isEmpty();
    }
}
