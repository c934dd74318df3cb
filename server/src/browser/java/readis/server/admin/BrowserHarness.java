package readis.server.admin;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.ColorScheme;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Drives the installed Chromium against a server's console.
final class BrowserHarness implements AutoCloseable {

    /// The width of a desktop window, in pixels.
    static final int WIDE = 1440;

    private static final List<String> NAMES =
            List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser =
            playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(chromium()));
    private final List<String> errors = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();

    private static Path chromium() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name))).filter(Files::isExecutable).findFirst()
                .orElseThrow(() -> new IllegalStateException("There is no Chromium on the PATH: apt-get install chromium"));
    }

    /// Opens a part of the console in a new window; an older one closes.
    Page open(AdminHarness pages, String part, int width) {
        browser.contexts().forEach(BrowserContext::close);
        errors.clear();
        addresses.clear();
        BrowserContext window = browser.newContext(new Browser.NewContextOptions().setViewportSize(width, 900)
                .setColorScheme(ColorScheme.DARK));
        Page page = window.newPage();
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                errors.add(message.text());
            }
        });
        page.onDialog(dialog -> errors.add("a text was run: " + dialog.message()));
        page.onRequest(request -> addresses.add(request.url()));
        page.navigate("http://127.0.0.1:" + pages.port() + "/#" + part);
        return page;
    }

    /// The errors that the page has reported.
    List<String> errors() {
        return errors;
    }

    /// All requested URLs.
    List<String> addresses() {
        return addresses;
    }

    @Override
    public void close() {
        playwright.close();
    }
}
