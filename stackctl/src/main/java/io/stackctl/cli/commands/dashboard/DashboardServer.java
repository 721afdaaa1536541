package io.stackctl.cli.commands.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ConditionalChange;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.inspect.Fields;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.release.SeenVersion;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** Serves the dashboard's page, data and actions. */
public final class DashboardServer implements AutoCloseable {
    /** The page may only run, load and request this server's resources, and may not be framed. */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String TEXT = "text/plain; charset=utf-8";

    private final HttpServer server;
    private final RequestGuard guard;

    private final boolean staleReads;
    private final InstantSource clock;
    private final CommandRunner commands;
    private final ClusterWatch watch;
    private final DetailQueries details;
    private final ActionPreviews previews;
    private final LogStream logs;
    private final EventHistory events;
    private final LastUpdate lastUpdate;
    private final UsageHistory usage;
    private final Semaphore streams = new Semaphore(Limits.MAX_STREAMS);
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    /** Runs a stackctl command line on behalf of the user. */
    public interface CommandRunner {
        /**
         * What became of a command.
         *
         * @param output what it wrote to stdout
         * @param notices what it wrote to stderr
         * @param warnings the notices that a person must read, without the progress
         * @param hazards the hazards for which it was refused
         */
        record Result(
                int code,
                String output,
                String notices,
                String warnings,
                List<Hazard> hazards,
                ConditionalChange.Effect effect) {}

        /** The manager refuses the command if one of the {@code seen} versions is no longer current. */
        Result run(List<String> line, List<SeenVersion> seen);
    }

    private DashboardServer(
            HttpServer server, ClusterClient client, boolean staleReads, InstantSource clock, CommandRunner commands) {
        this.server = server;
        this.guard = RequestGuard.forPort(server.getAddress().getPort());

        this.staleReads = staleReads;
        this.clock = clock;
        this.commands = commands;
        this.watch = new ClusterWatch(client, clock);
        this.details = new DetailQueries(client, clock);
        this.previews = new ActionPreviews(client);
        this.logs = new LogStream(client);
        this.events = new EventHistory(client);
        this.lastUpdate = new LastUpdate(client, events);
        this.usage = new UsageHistory(client, clock, watch);
    }

    /**
     * Starts the server on the loopback interface.
     *
     * @param port the port, or 0 for any free port
     * @param client the cluster connection, which the caller closes
     * @param staleReads whether the client reads without a quorum, so that its state is never known to be current
     */
    public static DashboardServer start(
            int port, ClusterClient client, boolean staleReads, InstantSource clock, CommandRunner commands)
            throws IOException {
        var loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        var http = HttpServer.create(new InetSocketAddress(loopback, port), 0);
        var dashboard = new DashboardServer(http, client, staleReads, clock, commands);
        http.setExecutor(dashboard.executor);
        http.createContext("/", dashboard::handle);
        http.start();
        return dashboard;
    }

    /** Returns the page's URL, including its access token. */
    public String address() {
        return guard.address();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var headers = exchange.getResponseHeaders();
            headers.set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cross-Origin-Resource-Policy", "same-origin");
            headers.set("Cache-Control", "no-store");
            var path = guard.path(exchange);
            if (path.isEmpty()) {
                send(exchange, 404, TEXT, "Open the URL that stackctl dashboard printed.\n");
                return;
            }
            try {
                route(exchange, path.get());
            } catch (ClusterException failure) {
                if (SnapshotAge.isOutage(failure)) {
                    send(exchange, 503, TEXT, "the cluster did not respond\n");
                } else {
                    send(exchange, 502, TEXT, failure.getMessage() + "\n");
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void route(HttpExchange exchange, String path) throws IOException, ClusterException, InterruptedException {
        var file = PageFiles.find(path);
        if (file.isPresent()) {
            send(exchange, 200, file.get().type(), file.get().text());
            return;
        }
        var parameters = query(exchange);
        var stack = parameters.getOrDefault("stack", "");
        var service = parameters.getOrDefault("service", "");
        var target = parameters.getOrDefault("of", "");
        switch (path) {
            case "cluster" -> stream(exchange, this::streamSnapshots);
            case "logs" -> stream(exchange, stream -> logs.follow(stack, target, stream));
            case "excerpt" -> sendJson(exchange, logs.excerpt(target));
            case "history" -> sendOrNotFound(exchange, details.history(stack), "Stack " + stack);
            case "service" -> sendOrNotFound(exchange, details.service(service), "Service " + service);
            case "task" -> sendOrNotFound(exchange, details.task(service, target), "Task " + target);
            case "placement" -> sendJson(exchange, details.placement(service));
            case "update" -> sendJson(exchange, lastUpdate.describe(service));
            case "changes" -> sendOrNotFound(exchange, previews.changes(parameters), "The version");
            case "volumes" -> sendJson(exchange, details.volumes());
            case "networks" -> sendJson(exchange, details.networks());
            case "events" -> sendJson(exchange, events.newest(parameters));
            case "usage" -> sendJson(exchange, usage.query(target));
            case "do" -> runAction(exchange, parameters);
            default -> send(exchange, 404, TEXT, "Page not found.\n");
        }
    }

    private static Map<String, String> query(HttpExchange exchange) {
        var parameters = new HashMap<String, String>();
        var raw = Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("");
        for (var part : raw.split("&", -1)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parameters.put(
                        part.substring(0, equals),
                        URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        return parameters;
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        var body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private static void sendJson(HttpExchange exchange, Value value) throws IOException {
        send(exchange, 200, "application/json", Json.compact(value));
    }

    private static void sendOrNotFound(HttpExchange exchange, Optional<Value> value, String subject)
            throws IOException {
        if (value.isPresent()) {
            sendJson(exchange, value.get());
        } else {
            send(exchange, 404, TEXT, subject + " was not found.\n");
        }
    }

    /** Writes a stream until the page is closed. */
    private interface StreamWriter {
        void run(EventStream stream) throws IOException, ClusterException, InterruptedException;
    }

    private void stream(HttpExchange exchange, StreamWriter writer)
            throws IOException, ClusterException, InterruptedException {
        if (!streams.tryAcquire()) {
            send(exchange, 503, TEXT, "Too many dashboard pages are open. Close some and try again.\n");
            return;
        }
        try (var stream = EventStream.open(exchange)) {
            writer.run(stream);
        } finally {
            streams.release();
        }
    }

    private void streamSnapshots(EventStream stream) throws IOException, InterruptedException {
        watch.subscribe();
        try {
            var openedAt = clock.instant();
            var sent = ClusterWatch.Snapshot.NONE;
            while (true) {
                var snapshot =
                        watch.awaitSnapshot(sent.number(), Limits.AGE_INTERVAL).orElse(sent);
                if (!snapshot.json().equals(sent.json())) {
                    stream.send(snapshot.json());
                }
                stream.send("age", snapshot.age().json(openedAt, clock.instant(), staleReads));
                sent = snapshot;
            }
        } finally {
            watch.unsubscribe();
        }
    }

    private void runAction(HttpExchange exchange, Map<String, String> parameters) throws IOException {
        var line = DashboardAction.commandLine(parameters);
        var seen = SeenTokens.parse(parameters.getOrDefault("seen", ""));
        if (!guard.allowsMutation(exchange) || line.isEmpty() || seen.isEmpty()) {
            boolean scaling =
                    guard.allowsMutation(exchange) && line.isEmpty() && "scale".equals(parameters.get("what"));
            var text = scaling ? "Enter a number of replicas.\n" : "Invalid request.\n";
            send(exchange, 400, TEXT, text);
            return;
        }
        var result = commands.run(line.get(), seen.get());
        sendJson(
                exchange,
                new Fields()
                        .put("code", Value.of(result.code()))
                        .put("effect", JsonValues.lowerCase(result.effect()))
                        .put("text", Value.of(result.output() + result.notices()))
                        .put("notices", Value.of(result.notices()))
                        .put("warnings", Value.of(result.warnings()))
                        .put(
                                "harm",
                                Value.of(HazardText.lines(result.hazards()).stream()
                                        .map(String::strip)
                                        .collect(Collectors.joining("\n"))))
                        .put("accept", Value.of(String.join(",", HazardText.tokens(result.hazards()))))
                        .value());
    }

    @Override
    public void close() {
        server.stop(0);
        watch.close();
        usage.close();
        executor.shutdownNow();
    }
}
