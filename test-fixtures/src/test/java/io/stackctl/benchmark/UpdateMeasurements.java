package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.e2e.Load;
import io.stackctl.e2e.LoadStack;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.EngineBaseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures updates on a dedicated engine: how long they take and how they affect requests. Run it with {@code
 * docs/benchmarks/run-updates}; the results are in {@code docs/benchmarks.md}.
 */
final class UpdateMeasurements {
    private static final int ROUNDS = 5;
    private static final Duration MONITOR = Duration.ofSeconds(5);
    private static final List<String> PARTS = List.of("rolling", "rollback", "diff", "load", "abrupt", "peer");

    private final Figures figures = new Figures();
    private final Path root;

    private UpdateMeasurements(Path root) {
        this.root = root;
    }

    /** Arguments: the results file, then the parts to run (default: all). */
    public static void main(String[] arguments) throws Exception {
        var parts = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS;
        var measurements = new UpdateMeasurements(Files.createTempDirectory("updates"));
        try {
            measurements.measure(parts);
        } finally {
            measurements.figures.write(Path.of(arguments[0]));
        }
        System.exit(0);
    }

    private void measure(List<String> parts) throws Exception {
        if (!parts.equals(List.of("peer"))) {
            ours(parts);
        }
        if (parts.contains("peer")) {
            try (var engine = TestEngine.start(EngineOptions.plain())) {
                new SwarmUpdateMeasurements(engine, figures, root).measure(ROUNDS);
            }
        }
    }

    private void ours(List<String> parts) throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var host = Installation.founded(root, engine.host())) {
            if (parts.contains("rolling")) {
                for (var order : LoadStack.Order.values()) {
                    rolling(engine, host, order);
                }
            }
            if (parts.contains("rollback")) {
                rollback(host);
            }
            if (parts.contains("diff")) {
                diff(host);
            }
            if (parts.contains("load")) {
                load(host, "polite", List.of(TestImages.POLITE, TestImages.POLITE_2));
            }
            if (parts.contains("abrupt")) {
                load(host, "abrupt", List.of(TestImages.ABRUPT, TestImages.ABRUPT_2));
            }
        }
    }

    private static String ten(String image, String rollout) {
        return """
                services:
                  web:
                    image: %s
                    x-drain: 0s
                    deploy:
                      replicas: 10
                      update_config: {%s}
                      rollback_config: {parallelism: 2}
                """.formatted(image, rollout);
    }

    private void rolling(TestEngine engine, Installation host, LoadStack.Order order) throws Exception {
        var rollout = "parallelism: 2, order: " + order;
        deploy(host, "ten", ten(TestImages.IDLE, rollout), 0);
        for (int round = 0; round <= ROUNDS; round++) {
            var profile = new CpuProfile(List.of(host.pid()));
            var took = deploy(host, "ten", ten(round % 2 == 0 ? TestImages.IDLE_2 : TestImages.IDLE, rollout), 0);
            if (round > 0) {
                profile.into(figures, "10 replicas, 2 at a time, " + order + ": deploy");
                figures.add("10 replicas, 2 at a time, " + order + ": deploy", took);
                figures.add("10 replicas, 2 at a time, " + order + ": deploy without the monitor", took.minus(MONITOR));
            }
            if (round % 2 == 1) {
                try (var loop = new EngineBaseline(engine.host(), Files.createTempDirectory(root, "loop"))) {
                    figures.add(
                            "10 replicas, 2 at a time, " + order + ": plain loop",
                            loop.update(10, TestImages.IDLE, order == LoadStack.Order.STOP_FIRST));
                }
            }
        }
        require(host.run("rm", "ten"));
    }

    /** Measures until the command exits with code 3, when the old spec has been restored and monitored. */
    private void rollback(Installation host) throws IOException {
        for (var order : LoadStack.Order.values()) {
            var rollout = "parallelism: 2, failure_action: rollback, order: " + order;
            deploy(host, "ten", ten(TestImages.IDLE, rollout), 0);
            for (int round = 0; round < 3; round++) {
                figures.add(
                        "a task that ends at once, " + order + ": deploy to rolled back",
                        deploy(host, "ten", ten(TestImages.EXIT, rollout), 3));
                figures.add(
                        "an image that is not there, " + order + ": deploy to rolled back",
                        deploy(host, "ten", ten("registry.invalid/nothing:1", rollout), 3));
            }
            require(host.run("rm", "ten"));
        }
    }

    private void diff(Installation host) throws IOException {
        deploy(host, "fifty", fifty(TestImages.IDLE), 0);
        for (int round = 0; round <= 2 * ROUNDS; round++) {
            for (var image : List.of(TestImages.IDLE, TestImages.IDLE_2)) {
                host.write("fifty.yml", fifty(image));
                long begin = System.nanoTime();
                require(host.run("diff", "-c", "fifty.yml", "fifty"));
                var took = Duration.ofNanos(System.nanoTime() - begin);
                if (round > 0) {
                    var what = image.equals(TestImages.IDLE) ? "unchanged" : "every image changed";
                    figures.add("diff of 50 services, " + what, took);
                }
            }
        }
        require(host.run("rm", "fifty"));
    }

    private static String fifty(String image) {
        var file = new StringBuilder("services:\n");
        for (int i = 1; i <= 50; i++) {
            file.append("""
                      service%d:
                        image: %s
                        environment: {NUMBER: "%d", LEVEL: info}
                        stop_grace_period: 1s
                        x-drain: 0s
                        labels: {number: "%d"}
                        deploy:
                          labels: {team: "%d"}
                          update_config: {parallelism: 0, monitor: 0s}
                          resources: {limits: {memory: 64M}}
                    """.formatted(i, image, i, i, i % 7));
        }
        return file.toString();
    }

    private void load(Installation host, String name, List<String> images) throws IOException {
        var stack = new LoadStack(host, root, name, new LoadStack.Shape(18_732, 6, 2, images));
        for (var order : LoadStack.Order.values()) {
            for (int i = 0; i < ROUNDS; i++) {
                stack.update(order);
            }
        }
        stack.rollback();
        stack.rollback();
        stack.scale(2);
        stack.scale(6);
        count(figures, "load, " + name + " server", stack.end());
    }

    static void count(Figures figures, String name, Load.Counts counts) {
        figures.add(name + ": answered", "requests", (double) counts.good());
        figures.add(name + ": failed", "requests", (double) counts.failed());
        counts.failures().stream().limit(20).forEach(System.out::println);
    }

    private static Duration deploy(Installation host, String name, String file, int code) throws IOException {
        host.write(name + ".yml", file);
        long begin = System.nanoTime();
        var ended = host.run("deploy", "-c", name + ".yml", name);
        var took = Duration.ofNanos(System.nanoTime() - begin);
        if (ended.code() != code) {
            throw new IllegalStateException(ended.all());
        }
        return took;
    }

    private static void require(Installation.Ended ended) {
        if (ended.code() != 0) {
            throw new IllegalStateException(ended.all());
        }
    }
}
