package io.stackctl.benchmark;

import io.stackctl.e2e.DockerTool;
import io.stackctl.e2e.EventFollower;
import io.stackctl.e2e.Installation;
import io.stackctl.e2e.SwarmBaseline;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Measures the Docker CLI against a stackctl cluster and against swarm mode, alternately on the same engine. Run it
 * with {@code docs/benchmarks/run-api}; the results are in {@code docs/benchmarks.md}.
 */
final class ApiMeasurements {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final List<String> PARTS = List.of("list", "events");
    private static final String PEER = "peer";
    /** A daemon is fast only after its code has run a few hundred times, as it has in production. */
    private static final int WARMING_UP = 200;

    private static final int LISTS = 40;
    private static final int SERVICES = 1_000;
    private static final int ROUNDS = 3;
    private static final int REPLICAS = 10;
    private static final int FOLLOWERS = 200;

    private final Figures figures = new Figures();
    private final Path root;
    /** The Engine API socket of each implementation, by name. */
    private final Map<String, Path> sockets = new TreeMap<>();

    private ApiMeasurements(Path root) {
        this.root = root;
    }

    /** Arguments: the results file, then the parts to run (default: all). */
    public static void main(String[] arguments) throws Exception {
        var parts = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS;
        var measurements = new ApiMeasurements(Files.createTempDirectory("api"));
        try {
            measurements.measure(parts);
        } finally {
            measurements.figures.write(Path.of(arguments[0]));
        }
        System.exit(0);
    }

    private void measure(List<String> parts) throws Exception {
        try (var engine = TestEngine.start(EngineOptions.plain());
                var _ = new SwarmBaseline(engine);
                var host = Installation.founded(root, engine.host())) {
            sockets.put(PEER, engine.socket());
            sockets.put("stackctl", host.dockerSocket());
            if (parts.contains("list")) {
                list(host, 1);
                list(host, SERVICES);
            }
            if (parts.contains("events")) {
                events(engine);
            }
        }
    }

    private DockerTool peer() {
        return docker(Objects.requireNonNull(sockets.get(PEER)));
    }

    private DockerTool docker(Path socket) {
        return new DockerTool(socket, root);
    }

    /** Uses tasks that no node can run, because a thousand containers would measure the engine. */
    private void list(Installation host, int services) throws IOException {
        var file = new StringBuilder("""
                version: "3.8"
                networks: {default: {ipam: {config: [{subnet: 10.91.0.0/16}]}}}
                services:
                """);
        for (int number = 1; number <= services; number++) {
            file.append("  web%d: {image: '%s', deploy: {placement: {constraints: [node.labels.nowhere==yes]}}}%n"
                    .formatted(number, TestImages.IDLE));
        }
        Files.writeString(root.resolve("many.yml"), file);
        var options = List.of("deploy", "--detach", "--resolve-image", "never", "-c", root + "/many.yml", "many");
        require(host.query(options.toArray(String[]::new)));
        var _ = peer().good(Stream.concat(Stream.of("stack"), options.stream()).toArray(String[]::new));
        for (int round = -WARMING_UP; round < LISTS; round++) {
            for (var whose : sockets.keySet()) {
                long begin = System.nanoTime();
                long lines =
                        docker(sockets.get(whose)).good("service", "ls").lines().count();
                if (lines != services + 1) {
                    throw new IllegalStateException(whose + " lists " + lines + " lines");
                }
                if (round >= 0) {
                    figures.add(
                            "docker service ls, %,d service%s: %s".formatted(services, services == 1 ? "" : "s", whose),
                            since(begin));
                }
            }
        }
        require(host.query("rm", "many"));
        remove(peer(), "many");
    }

    private static void require(Installation.Ended ended) {
        if (ended.code() != 0) {
            throw new IllegalStateException(ended.all());
        }
    }

    private static void remove(DockerTool docker, String stack) {
        // Swarm mode refuses to remove a network that still has tasks.
        Await.until("the stack is removed", LIMIT, () -> {
            var _ = docker.run("stack", "rm", stack);
            return docker.good("network", "ls", "-q", "--filter", "name=" + stack + "_")
                            .isEmpty()
                    && docker.good("service", "ls", "-q").isEmpty();
        });
    }

    /** Measures the same deploy with and without clients that follow the event stream. */
    private void events(TestEngine engine) throws Exception {
        Files.writeString(root.resolve("ten.yml"), """
                version: "3.8"
                services:
                  web: {image: '%s', stop_grace_period: 1s, deploy: {replicas: %d}}
                """.formatted(TestImages.IDLE, REPLICAS));
        for (int round = 0; round <= ROUNDS; round++) {
            for (int followers : List.of(0, FOLLOWERS)) {
                for (var whose : sockets.keySet()) {
                    var took = deploy(engine, sockets.get(whose), followers);
                    if (round > 0) {
                        figures.add(
                                "%d replicas, %d clients follow events: %s".formatted(REPLICAS, followers, whose),
                                took);
                    }
                }
            }
        }
    }

    /** The time from the start of the command to the start of the last container. */
    private Duration deploy(TestEngine engine, Path socket, int count) throws Exception {
        var followers = new ArrayList<EventFollower>();
        try (var starts = new ContainerStarts(engine.host(), REPLICAS)) {
            for (int number = 0; number < count; number++) {
                followers.add(EventFollower.of(socket));
            }
            long begin = System.nanoTime();
            var _ = docker(socket)
                    .good("stack", "deploy", "--detach=true", "--resolve-image", "never", "-c", "ten.yml", "ten");
            var took = starts.await(begin);
            for (var follower : followers) {
                Await.until("every client received the event", LIMIT, () -> follower.received("ten_web"));
            }
            return took;
        } finally {
            followers.forEach(EventFollower::close);
            remove(docker(socket), "ten");
            Await.until(
                    "the stack's containers are gone",
                    LIMIT,
                    () -> engine.client()
                            .listContainersCmd()
                            .withShowAll(true)
                            .exec()
                            .isEmpty());
        }
    }

    private static Duration since(long begin) {
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
