package readis.server.admin;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import readis.server.network.AddressText;
import readis.server.process.Log;

/// Routes an HTTP request to its page and sends the response. Errors are returned as `{"error": ...}`.
final class AdminRouter {

    private static final Log LOG = Log.of(AdminRouter.class);
    private static final int OK = 200;
    private static final int BROKEN = 500;
    private static final int LARGEST_BODY = 64 * 1024;
    private static final String JSON = "application/json; charset=utf-8";

    /// Scripts and styles come from this server alone, nothing is loaded from elsewhere, no other page can show this one in
    /// a frame, and no text becomes markup.
    private static final Map<String, String> SECURITY = Map.of(
            "Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
                    + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
                    + "require-trusted-types-for 'script'",
            "X-Content-Type-Options", "nosniff",
            "X-Frame-Options", "DENY",
            "Referrer-Policy", "no-referrer",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Cache-Control", "no-store");

    private static final Map<String, BiFunction<AdminClient, Query, Object>> PAGES = Map.ofEntries(
            Map.entry("/health", ServerPages::health),
            Map.entry("/info", ServerPages::info),
            Map.entry("/databases", ServerPages::databases),
            Map.entry("/keys", KeyPages::keys),
            Map.entry("/key", KeyPages::key),
            Map.entry("/tags", KeyPages::tagged),
            Map.entry("/memory", ServerPages::memory),
            Map.entry("/clients", ServerPages::clients),
            Map.entry("/slowlog", ServerPages::slowLog),
            Map.entry("/hotkeys", ServerPages::hotKeys),
            Map.entry("/cluster", ServerPages::cluster));

    private final AdminServices services;
    private final AccessGuard guard;
    /// Shows the console that the server has restarted. INFO's `run_id` would not do, because a user may lack INFO.
    private final String run = UUID.randomUUID().toString();

    AdminRouter(AdminServices services) {
        this.services = services;
        guard = new AccessGuard(services.settings());
    }

    /// An HTTP response.
    private record Answer(int status, String type, byte[] body) {

        static Answer json(int status, Object value) {
            return new Answer(status, JSON, Json.of(value).getBytes(StandardCharsets.UTF_8));
        }
    }

    /// @throws IOException if the connection is lost, so that the HTTP server releases it
    void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Readis-Run", run);
            send(exchange, answered(exchange));
        } catch (IOException gone) {
            LOG.verbose("Admin pages: {}", gone.getMessage());
            throw gone;
        }
    }

    private Answer answered(HttpExchange exchange) throws IOException {
        try {
            return route(exchange);
        } catch (AdminException refused) {
            return Answer.json(refused.status(), Excerpt.ordered("error", refused.getMessage()));
        } catch (RuntimeException bug) {
            LOG.warning("An admin page could not be generated. This is a bug of Readis:", bug);
            return Answer.json(BROKEN, Excerpt.ordered("error", 
                    "The page could not be generated. See the server log for the cause."));
        }
    }

    private Answer route(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String expected = path.equals("/command") ? "POST" : "GET";
        if (!exchange.getRequestMethod().replace("HEAD", "GET").equals(expected)) {
            throw new AdminException(AdminException.METHOD_NOT_ALLOWED, "Use %s for %s".formatted(expected, path));
        }
        Optional<Answer> file = ConsoleFile.at(path).map(found -> new Answer(OK, found.type(), found.content()));
        return file.isPresent() ? file.get() : data(exchange, path);
    }

    /// The health check needs no authentication, because process supervisors have no token.
    private Answer data(HttpExchange exchange, String path) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        Query query = Query.parse(exchange.getRequestURI().getRawQuery());
        if (path.equals("/command")) {
            guard.checkPost(headers);
            byte[] body = body(exchange);
            return answer(exchange, true, client -> Answer.json(OK, CommandPage.run(client, body)));
        }
        if (!path.equals("/health")) {
            guard.check(headers);
        }
        if (path.equals("/metrics")) {
            return answer(exchange, false, client -> {
                MetricsPage metrics = MetricsPage.of(client, headers.getFirst("Accept"));
                return new Answer(OK, metrics.type(), metrics.body());
            });
        }
        BiFunction<AdminClient, Query, Object> page = pageAt(path);
        return answer(exchange, false, client -> Answer.json(OK, page.apply(client, query)));
    }

    private static BiFunction<AdminClient, Query, Object> pageAt(String path) {
        return Optional.ofNullable(PAGES.get(path)).orElseThrow(() -> new AdminException(AdminException.NOT_FOUND,
                "There is no page %s. Available pages: / /command /metrics %s".formatted(path,
                        String.join(" ", new TreeSet<>(PAGES.keySet())))));
    }

    private static byte[] body(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(LARGEST_BODY + 1);
        if (body.length > LARGEST_BODY) {
            throw new AdminException(AdminException.TOO_LARGE, "The request body must not exceed %s bytes."
                    .formatted(LARGEST_BODY));
        }
        return body;
    }

    private Answer answer(HttpExchange exchange, boolean isTyped, Function<AdminClient, Answer> page) {
        try (AdminClient client = new AdminClient(services, AddressText.of(exchange.getRemoteAddress()), isTyped)) {
            return page.apply(client);
        }
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        SECURITY.forEach(headers::set);
        headers.set("Content-Type", answer.type());
        boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(answer.status(), hasBody ? answer.body().length : -1);
        if (hasBody) {
            exchange.getResponseBody().write(answer.body());
        }
    }
}
