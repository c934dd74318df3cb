package readis.server.admin;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import readis.server.config.AdminSettings;
import readis.server.process.Log;

/// Listens on `admin-port` and handles each request on its own thread, so a slow browser blocks nothing else.
public final class AdminServer implements AutoCloseable {

    private static final Log LOG = Log.of(AdminServer.class);

    /// The connection limit, and the request and response timeouts in seconds. The JDK's server accepts them only
    /// process-wide.
    private static final Map<String, String> LIMITS = Map.of("jdk.httpserver.maxConnections", "200",
            "sun.net.httpserver.maxReqTime", "10", "sun.net.httpserver.maxRspTime", "60");

    private final HttpServer server;
    private final ExecutorService threads;

    private AdminServer(HttpServer server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /// Serves the admin pages if they are enabled.
    ///
    /// @throws IOException if the address cannot be bound
    public static Optional<AdminServer> open(AdminServices services) throws IOException {
        AdminSettings settings = services.settings();
        if (!settings.areOn()) {
            return Optional.empty();
        }
        limit();
        InetSocketAddress address = new InetSocketAddress(settings.address(), Math.toIntExact(settings.port().value()));
        HttpServer server = listen(address);
        ExecutorService threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("admin-", 0).factory());
        Consumer<HttpExchange> router = new AdminRouter(services)::answer;
        server.createContext("/", router::accept);
        server.setExecutor(threads);
        server.start();
        LOG.notice("The admin pages are at http://{}:{}/", settings.bind().value().equals("*") ? "localhost"
                : settings.bind().value(), address.getPort());
        return Optional.of(new AdminServer(server, threads));
    }

    private static void limit() {
        LIMITS.forEach((name, value) -> {
            if (System.getProperty(name) == null) {
                System.setProperty(name, value);
            }
        });
    }

    private static HttpServer listen(InetSocketAddress address) throws IOException {
        try {
            return HttpServer.create(address, 0);
        } catch (IOException taken) {
            throw new IOException("Failed listening on admin-port %d: %s".formatted(address.getPort(), taken.getMessage()),
                    taken);
        }
    }

    /// Ends all requests at once.
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
