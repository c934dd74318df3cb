package readis.chromium;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The Chromium on the PATH, driven by Playwright. The browser tests of the viewer, the console and the site each compile
/// this folder.
public final class InstalledChromium implements AutoCloseable {

    private static final List<String> NAMES =
            List.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable");

    private final Path program = find();
    private final Playwright playwright =
            Playwright.create(new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    private final Browser browser = playwright.chromium().launch(new BrowserType.LaunchOptions().setExecutablePath(program));

    private static Path find() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name))).filter(Files::isExecutable).findFirst()
                .orElseThrow(() -> new IllegalStateException("There is no Chromium on the PATH: apt-get install chromium"));
    }

    /// A page with storage of its own, which adds what its scripts throw to `errors`.
    public Page newPage(Browser.NewPageOptions options, List<String> errors) {
        Page page = browser.newPage(options);
        page.onPageError(errors::add);
        return page;
    }

    public Page newPage(List<String> errors) {
        return newPage(new Browser.NewPageOptions(), errors);
    }

    @Override
    public void close() {
        playwright.close();
    }
}
