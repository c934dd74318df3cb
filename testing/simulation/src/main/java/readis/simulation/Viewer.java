package readis.simulation;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// Writes a run as one HTML page that needs no other file. docs/reference/viewer.md explains the page.
public final class Viewer {

    /// What the page's scripts receive.
    record Data(List<String> nodes, String script, String violation, List<Run.Event> events) {
    }

    private Viewer() {
    }

    static String page(Run run) throws IOException {
        return page(run, run.violation().orElse(""));
    }

    static String page(Run run, String violation) throws IOException {
        Script script = run.script();
        return page(Stream.concat(script.first().stream(), script.second().stream()).toList(), script.text(),
                StackTraces.shortened(violation), run.events());
    }

    /// The run is inserted last, so that its text is never taken for a placeholder. Gson escapes `<`, so that no text can
    /// end the element that holds it.
    public static String page(List<String> nodes, String script, String violation, List<Run.Event> events)
            throws IOException {
        Data data = new Data(nodes, script, violation, events);
        return resource("viewer.html").replace("/* STYLE */", resource("viewer.css"))
                .replace("/* CODE */", resource("timeline.js") + resource("diagram.js") + resource("viewer.js"))
                .replace("/* RUN */", new Gson().toJson(data));
    }

    private static String resource(String name) throws IOException {
        try (InputStream bytes = Viewer.class.getResourceAsStream(name)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
