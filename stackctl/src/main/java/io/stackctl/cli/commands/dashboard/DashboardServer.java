package io.stackctl.cli.commands.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.inspect.Fields;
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

/** Serves the dashboard's page, data and actions. */
public final class DashboardServer implements AutoCloseable {
    /** The page may only run, load and request this server's resources, and may not be framed. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String TEXT = "text/plain; charset=utf-8";

    private final HttpServer server;
    private final RequestGuard guard;

    private final CommandLines commands;
    private final ClusterWatch watch;
    private final DetailQueries details;
    private final LogStream logs;
    private final EventHistory events;
    private final LastUpdate lastUpdate;
    private final UsageHistory usage;
    private final Semaphore streams = new Semaphore(Limits.STREAMS);
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();

    /** Runs a stackctl command line on behalf of the user. */
    public interface CommandLines {
        /** The exit code and the complete output of a command. */
        record Result(int code, String text) {}

        Result run(List<String> line);
    }

    private DashboardServer(HttpServer server, ClusterClient client, InstantSource clock, CommandLines commands) {
        this.server = server;
        this.guard = RequestGuard.at(server.getAddress().getPort());

        this.commands = commands;
        this.watch = new ClusterWatch(client, clock);
        this.details = new DetailQueries(client, clock);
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
     */
    public static DashboardServer start(int port, ClusterClient client, InstantSource clock, CommandLines commands)
            throws IOException {
        var loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        var http = HttpServer.create(new InetSocketAddress(loopback, port), 0);
        var dashboard = new DashboardServer(http, client, clock, commands);
        http.setExecutor(dashboard.calls);
        http.createContext("/", dashboard::handle);
        http.start();
        return dashboard;
    }

    /** Returns the page's URL, including its access token. */
    public String address() {
        return guard.address();
    }

    private void handle(HttpExchange call) throws IOException {
        try (call) {
            var headers = call.getResponseHeaders();
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cross-Origin-Resource-Policy", "same-origin");
            headers.set("Cache-Control", "no-store");
            var path = guard.path(call);
            if (path.isEmpty()) {
                send(call, 404, TEXT, "Open the URL that stackctl dashboard printed.\n");
                return;
            }
            try {
                route(call, path.get());
            } catch (ClusterException failure) {
                send(call, 502, TEXT, failure.getMessage() + "\n");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void route(HttpExchange call, String path) throws IOException, ClusterException, InterruptedException {
        var file = PageFiles.at(path);
        if (file.isPresent()) {
            send(call, 200, file.get().type(), file.get().text());
            return;
        }
        var parameters = query(call);
        var stack = parameters.getOrDefault("stack", "");
        var service = parameters.getOrDefault("service", "");
        var target = parameters.getOrDefault("of", "");
        switch (path) {
            case "cluster" -> stream(call, this::cluster);
            case "logs" -> stream(call, stream -> logs.follow(stack, target, stream));
            case "excerpt" -> sendJson(call, logs.excerpt(target));
            case "history" -> sendFound(call, details.history(stack), "Stack " + stack);
            case "service" -> sendFound(call, details.service(service), "Service " + service);
            case "task" -> sendFound(call, details.task(service, target), "Task " + target);
            case "placement" -> sendJson(call, details.placement(service));
            case "update" -> sendJson(call, lastUpdate.of(service));
            case "volumes" -> sendJson(call, details.volumes());
            case "networks" -> sendJson(call, details.networks());
            case "events" -> sendJson(call, events.newest(parameters));
            case "usage" -> sendJson(call, usage.of(target));
            case "do" -> order(call, parameters);
            default -> send(call, 404, TEXT, "Page not found.\n");
        }
    }

    private static Map<String, String> query(HttpExchange call) {
        var parameters = new HashMap<String, String>();
        var raw = Optional.ofNullable(call.getRequestURI().getRawQuery()).orElse("");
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

    private static void send(HttpExchange call, int status, String type, String text) throws IOException {
        var body = text.getBytes(StandardCharsets.UTF_8);
        call.getResponseHeaders().set("Content-Type", type);
        call.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        call.getResponseBody().write(body);
    }

    private static void sendJson(HttpExchange call, Value value) throws IOException {
        send(call, 200, "application/json", Json.compact(value));
    }

    private static void sendFound(HttpExchange call, Optional<Value> value, String subject) throws IOException {
        if (value.isPresent()) {
            sendJson(call, value.get());
        } else {
            send(call, 404, TEXT, subject + " was not found.\n");
        }
    }

    /** Writes a stream until the page is closed. */
    private interface StreamWriter {
        void run(EventStream stream) throws IOException, ClusterException, InterruptedException;
    }

    private void stream(HttpExchange call, StreamWriter writer)
            throws IOException, ClusterException, InterruptedException {
        if (!streams.tryAcquire()) {
            send(call, 503, TEXT, "Too many dashboard pages are open. Close some and try again.\n");
            return;
        }
        try (var stream = EventStream.open(call)) {
            writer.run(stream);
        } finally {
            streams.release();
        }
    }

    private void cluster(EventStream stream) throws IOException, InterruptedException {
        watch.opened();
        try {
            long seen = 0;
            while (true) {
                var snapshot = watch.after(seen, Limits.BEAT);
                if (snapshot.isPresent()) {
                    stream.send(snapshot.get().json());
                    seen = snapshot.get().number();
                } else {
                    stream.beat();
                }
            }
        } finally {
            watch.closed();
        }
    }

    private void order(HttpExchange call, Map<String, String> parameters) throws IOException {
        var line = DashboardAction.commandLine(parameters);
        if (!guard.mayChange(call) || line.isEmpty()) {
            boolean scaling = guard.mayChange(call) && "scale".equals(parameters.get("what"));
            var text = scaling ? "Enter a number of replicas.\n" : "Invalid request.\n";
            send(call, 400, TEXT, text);
            return;
        }
        var result = commands.run(line.get());
        sendJson(
                call,
                new Fields()
                        .put("code", Value.of(result.code()))
                        .put("text", Value.of(result.text()))
                        .value());
    }

    @Override
    public void close() {
        server.stop(0);
        watch.close();
        usage.close();
        calls.shutdownNow();
    }
}
