package io.stackctl.benchmark;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.commands.dashboard.DashboardServer;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.stream.IntStream;

/**
 * Measures the dashboard in a browser, and its cost to the manager, with a manager and three nodes that have no-op
 * engines. Run it with {@code docs/benchmarks/run-dashboard}; the results are in {@code docs/benchmarks.md}.
 */
final class DashboardMeasurements {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration LOOKING = Duration.ofSeconds(30);
    private static final int SERVICES = 20;
    private static final int TASKS = 1_000;
    private static final int PAGES = 10;

    private final Figures figures = new Figures();
    private final IdleCluster cluster;
    private int changes;

    private DashboardMeasurements(IdleCluster cluster) {
        this.cluster = cluster;
    }

    /** Argument: the results file. */
    public static void main(String[] arguments) throws Exception {
        try (var cluster = IdleCluster.found(1, 3)) {
            var measurements = new DashboardMeasurements(cluster);
            measurements.fill();
            measurements.browser();
            measurements.manager();
            measurements.figures.write(Path.of(arguments[0]));
        }
        System.exit(0);
    }

    private void fill() {
        int each = TASKS / SERVICES;
        for (int number = 0; number < SERVICES; number++) {
            cluster.tool("service", "create", "-d", "--name", "app" + number, "--replicas", "" + each, "idle:1");
        }
        var all = each + "/" + each;
        Await.until(
                "all tasks run",
                LIMIT,
                () -> cluster.tool("service", "ls", "--format", "{{.Replicas}}")
                                .lines()
                                .filter(all::equals)
                                .count()
                        == SERVICES);
    }

    private DashboardServer serve(ClusterClient client) throws IOException {
        return DashboardServer.start(0, client, InstantSource.system(), _ -> {
            throw new IllegalStateException("no action is expected");
        });
    }

    private ClusterClient connect() throws ClusterException, InterruptedException {
        return ClusterClient.connect(new HostAddress.Unix(cluster.socket()));
    }

    /**
     * The script prints {@code picture MILLISECONDS} for the first render, {@code change} when it waits for a change,
     * and {@code seen TIME} when the change appears.
     */
    private void browser() throws Exception {
        try (var client = connect();
                var server = serve(client)) {
            var script = new ProcessBuilder(
                            "src/test/browser/run", "dashboard-speed.mjs", server.address(), String.valueOf(TASKS))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            double requested = 0;
            try (var lines = script.inputReader()) {
                for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                    var words = line.split(" ", -1);
                    switch (words[0]) {
                        case "picture" -> figures.add("1,000 tasks: first picture", "ms", Double.parseDouble(words[1]));
                        case "change" -> {
                            requested = System.currentTimeMillis();
                            change();
                        }
                        case "seen" ->
                            figures.add(
                                    "1,000 tasks: a change, to the page",
                                    "ms",
                                    Double.parseDouble(words[1]) - requested);
                        case "warm" -> {}
                        default -> throw new IllegalStateException(line);
                    }
                }
            }
            if (script.waitFor() != 0) {
                throw new IllegalStateException("the script failed");
            }
        }
    }

    /** Makes a change that the page displays. */
    private void change() {
        changes++;
        cluster.tool("service", "update", "-d", "--image", "idle:1", "--publish-add", 9_000 + changes + ":80", "app0");
    }

    /**
     * A task is added or removed every second, with no page open, with one user on ten pages, and with ten users on one
     * page each.
     */
    private void manager() throws Exception {
        double alone = processor();
        figures.add("1,000 tasks: the manager without a page", "% of a core", alone);
        figures.add("1,000 tasks: ten pages of one user more", "% of a core", watched(1, PAGES) - alone);
        figures.add("1,000 tasks: ten pages of ten users more", "% of a core", watched(PAGES, 1) - alone);
    }

    private double watched(int users, int pages) throws Exception {
        var open = new ArrayList<AutoCloseable>();
        var http = HttpClient.newHttpClient();
        try {
            for (int user = 0; user < users; user++) {
                var client = connect();
                open.add(client);
                var server = serve(client);
                open.add(server);
                var page = HttpRequest.newBuilder(URI.create(server.address() + "cluster"))
                        .build();
                for (int number = 0; number < pages; number++) {
                    var _ = http.sendAsync(page, BodyHandlers.discarding());
                }
            }
            return processor();
        } finally {
            http.shutdownNow();
            for (var each : open.reversed()) {
                each.close();
            }
        }
    }

    private double processor() {
        var manager = cluster.managers().getFirst();
        long begin = System.nanoTime();
        double before = manager.processorTime();
        for (int second : IntStream.rangeClosed(1, (int) LOOKING.toSeconds()).toArray()) {
            cluster.tool("service", "scale", "-d", "app1=" + (TASKS / SERVICES + second % 2));
            Await.until("the second is over", LIMIT, () -> System.nanoTime() - begin >= second * 1_000_000_000L);
        }
        return 100 * (manager.processorTime() - before) / LOOKING.toSeconds();
    }
}
