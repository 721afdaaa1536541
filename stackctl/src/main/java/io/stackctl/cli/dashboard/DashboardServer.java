package io.stackctl.cli.dashboard;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ClusterException;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cli.stack.RevisionChanges;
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

    /** The page's static files, by path. */
    private static final Map<String, Asset> ASSETS = Map.of(
            "", new Asset("page.html", "text/html; charset=utf-8"),
            "page.js", new Asset("page.js", "text/javascript; charset=utf-8"),
            "page.css", new Asset("page.css", "text/css; charset=utf-8"),
            "icon.svg", new Asset("icon.svg", "image/svg+xml"));

    private final HttpServer server;
    private final RequestGuard guard;
    private final ClusterClient client;
    private final InstantSource clock;
    private final CommandLines commands;
    private final ClusterWatch watch;
    private final Semaphore streams = new Semaphore(Limits.STREAMS);
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();

    private record Asset(String file, String type) {}

    /** Runs a stackctl command line on behalf of the user. */
    public interface CommandLines {
        /** The exit code and the complete output of a command. */
        record Result(int code, String text) {}

        Result run(List<String> line);
    }

    private DashboardServer(HttpServer server, ClusterClient client, InstantSource clock, CommandLines commands) {
        this.server = server;
        this.guard = RequestGuard.at(server.getAddress().getPort());
        this.client = client;
        this.clock = clock;
        this.commands = commands;
        this.watch = new ClusterWatch(client, clock);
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
        http.createContext("/", dashboard::answer);
        http.start();
        return dashboard;
    }

    /** Returns the page's URL, including its access token. */
    public String address() {
        return guard.address();
    }

    private void answer(HttpExchange call) throws IOException {
        try (call) {
            var headers = call.getResponseHeaders();
            headers.set("Content-Security-Policy", POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.set("Referrer-Policy", "no-referrer");
            headers.set("Cross-Origin-Resource-Policy", "same-origin");
            headers.set("Cache-Control", "no-store");
            var path = guard.path(call);
            if (path.isEmpty()) {
                send(call, 404, "text/plain; charset=utf-8", "Open the URL that stackctl dashboard printed.\n");
                return;
            }
            route(call, path.get());
        } catch (ClusterException failure) {
            send(call, 502, "text/plain; charset=utf-8", failure.getMessage() + "\n");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void route(HttpExchange call, String path) throws IOException, ClusterException, InterruptedException {
        var asset = Optional.ofNullable(ASSETS.get(path));
        if (asset.isPresent()) {
            send(call, 200, asset.get().type(), read(asset.get().file()));
            return;
        }
        var asked = query(call);
        switch (path) {
            case "cluster" -> follow(call, this::cluster);
            case "logs" -> follow(call, stream -> logs(stream, asked.getOrDefault("of", "")));
            case "history" -> history(call, asked.getOrDefault("stack", ""));
            case "do" -> order(call, asked);
            default -> send(call, 404, "text/plain; charset=utf-8", "Page not found.\n");
        }
    }

    private static String read(String file) throws IOException {
        try (var resource = DashboardServer.class.getResourceAsStream(file)) {
            if (resource == null) {
                throw new IllegalStateException("resource " + file + " is missing from this build");
            }
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Map<String, String> query(HttpExchange call) {
        var asked = new HashMap<String, String>();
        var raw = Optional.ofNullable(call.getRequestURI().getRawQuery()).orElse("");
        for (var part : raw.split("&", -1)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                asked.put(
                        part.substring(0, equals),
                        URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        return asked;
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

    /** Writes a stream until the page is closed. */
    private interface Following {
        void run(EventStream stream) throws IOException, ClusterException, InterruptedException;
    }

    private void follow(HttpExchange call, Following following)
            throws IOException, ClusterException, InterruptedException {
        if (!streams.tryAcquire()) {
            send(
                    call,
                    503,
                    "text/plain; charset=utf-8",
                    "Too many dashboard pages are open. Close some and try again.\n");
            return;
        }
        try (var stream = EventStream.open(call)) {
            following.run(stream);
        } finally {
            streams.release();
        }
    }

    private void cluster(EventStream stream) throws IOException, InterruptedException {
        watch.opened();
        try {
            long seen = 0;
            while (true) {
                var picture = watch.after(seen, Limits.BEAT);
                if (picture.isPresent()) {
                    stream.send(picture.get().json());
                    seen = picture.get().number();
                } else {
                    stream.beat();
                }
            }
        } finally {
            watch.closed();
        }
    }

    private void logs(EventStream stream, String target) throws IOException, InterruptedException {
        new LogStream(client, target).to(stream);
    }

    private void history(HttpExchange call, String name) throws IOException, ClusterException, InterruptedException {
        var stack = client.stacks().stream()
                .map(summary -> summary.stack())
                .filter(candidate -> candidate.name().equals(name))
                .findFirst();
        if (stack.isEmpty()) {
            send(call, 404, "text/plain; charset=utf-8", "Stack " + name + " was not found.\n");
            return;
        }
        var services = client.services(Optional.of(name), List.of()).services();
        var rows = RevisionRows.of(stack.get(), services, clock.instant(), RevisionChanges.of(client, stack.get()));
        sendJson(call, new Value.Items(List.copyOf(rows)));
    }

    private void order(HttpExchange call, Map<String, String> asked) throws IOException {
        var line = DashboardAction.commandLine(asked);
        if (!guard.mayChange(call) || line.isEmpty()) {
            boolean scaling = guard.mayChange(call) && "scale".equals(asked.get("what"));
            var text = scaling ? "Enter a number of replicas.\n" : "Invalid request.\n";
            send(call, 400, "text/plain; charset=utf-8", text);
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
        calls.shutdownNow();
    }
}
