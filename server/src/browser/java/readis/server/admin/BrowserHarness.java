package readis.server.admin;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import readis.chromium.InstalledChromium;

/// Drives the installed Chromium against a server's console.
final class BrowserHarness implements AutoCloseable {

    /// The width of a desktop window, in pixels.
    static final int WIDE = 1440;

    private final InstalledChromium chromium = new InstalledChromium();
    private final List<String> errors = new ArrayList<>();
    private final List<String> addresses = new ArrayList<>();
    private Optional<Page> opened = Optional.empty();

    /// Opens a part of the console in a new window; an older one closes.
    Page open(AdminHarness pages, String part, int width) {
        opened.ifPresent(Page::close);
        errors.clear();
        addresses.clear();
        Page page = chromium.newPage(
                new Browser.NewPageOptions().setViewportSize(width, 900).setColorScheme(ColorScheme.DARK), errors);
        opened = Optional.of(page);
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
        chromium.close();
    }
}
