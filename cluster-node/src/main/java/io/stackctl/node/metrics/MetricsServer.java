package io.stackctl.node.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.prometheus.metrics.exporter.httpserver.MetricsHandler;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /healthz} and {@code /readyz}. If the address cannot be bound, for example because
 * its interface is not up yet, the daemon runs normally and binding is retried until it succeeds.
 */
public final class MetricsServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsServer.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
    private static final int BACKLOG = 16;

    static {
        // Limit the number of connections, and how long a stalled client can hold one.
        setIfAbsent("sun.net.httpserver.maxReqTime", "10");
        setIfAbsent("sun.net.httpserver.maxRspTime", "30");
        setIfAbsent("jdk.httpserver.maxConnections", "64");
    }

    private final MetricsAddress address;
    private final MetricsSource daemon;
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread bindThread;
    private Optional<HttpServer> server = Optional.empty();
    private boolean closed;

    private MetricsServer(MetricsAddress address, MetricsSource daemon) {
        this.address = address;
        this.daemon = daemon;
        ProcessMetrics.builder().register(registry);
        registry.register((MultiCollector) this::collect);
        this.bindThread = Thread.ofVirtual().name("metrics").unstarted(this::open);
    }

    private static void setIfAbsent(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }

    public static MetricsServer start(MetricsAddress address, MetricsSource daemon) {
        var server = new MetricsServer(address, daemon);
        server.bindThread.start();
        return server;
    }

    private void open() {
        var problem = "";
        try {
            while (true) {
                try {
                    listen();
                    return;
                } catch (IOException | IllegalArgumentException failure) {
                    var text = String.valueOf(failure.getMessage());
                    if (!text.equals(problem)) {
                        LOG.warn("cannot serve metrics on {} yet: {}", address, text);
                        problem = text;
                    }
                }
                TimeUnit.NANOSECONDS.sleep(RETRY_INTERVAL.toNanos());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private void listen() throws IOException {
        var socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw new IOException("no such host");
        }
        var created = HttpServer.create(socket, BACKLOG);
        created.setExecutor(executor);
        created.createContext("/metrics", new MetricsHandler(registry));
        created.createContext(
                "/healthz",
                exchange -> respond(exchange, daemon.alive() ? List.of() : List.of("the daemon is not responding")));
        created.createContext("/readyz", exchange -> respond(exchange, daemon.problems()));
        synchronized (this) {
            if (closed) {
                created.stop(0);
                return;
            }
            server = Optional.of(created);
        }
        created.start();
        LOG.info("serving metrics on http://{}/metrics", address);
    }

    private MetricSnapshots collect() {
        var metrics = new MetricsBuilder();
        daemon.node().ifPresent(node -> NodeMetrics.add(node, metrics));
        daemon.manager().ifPresent(manager -> ManagerMetrics.add(manager, metrics));
        return metrics.snapshots();
    }

    /** Responds with 200 if there are no problems, and otherwise with 503 and one line per problem. */
    private static void respond(HttpExchange exchange, List<String> problems) throws IOException {
        var text = problems.isEmpty() ? "ok\n" : String.join("\n", problems) + "\n";
        var body = text.getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(problems.isEmpty() ? 200 : 503, head ? -1 : body.length);
            if (!head) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        bindThread.interrupt();
        Optional<HttpServer> open;
        synchronized (this) {
            closed = true;
            open = server;
        }
        open.ifPresent(listening -> listening.stop(0));
        executor.shutdownNow();
    }
}
