package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.e2e.SwarmBaseline;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.EngineBaseline;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Gives stackctl and swarm mode the same work on one engine. Run it with {@code docs/benchmarks/run-swarm}; the results
 * are in {@code docs/benchmarks.md}.
 */
final class SwarmComparison {
    private static final List<String> PARTS = List.of("writes", "deploys", "concurrency");
    private static final String OURS = "stackctl";
    private static final String SWARM = "Swarm mode";
    private static final int WRITE_ROUNDS = 3;
    private static final int FEW = 10;
    private static final int MANY = 50;

    private final ResultTable table = new ResultTable();
    private final Path root = Files.createTempDirectory("comparison");
    private final TestEngine engine;

    /** A command of one orchestrator that returns when its work is done. */
    private interface Command {
        void run(String argument) throws IOException;
    }

    private SwarmComparison(TestEngine engine) throws IOException {
        this.engine = engine;
    }

    /** Arguments: the results file, then the parts to run (default: writes and deploys). */
    public static void main(String[] arguments) throws Exception {
        var parts = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS.subList(0, 2);
        try (var engine = TestEngine.start(EngineOptions.plain())) {
            var comparison = new SwarmComparison(engine);
            for (var part : parts) {
                switch (part) {
                    case "writes" -> comparison.writes();
                    case "deploys" -> comparison.deploys();
                    case "concurrency" -> comparison.concurrency();
                    default -> throw new IllegalArgumentException("no such part: " + part + "; there are " + PARTS);
                }
            }
            comparison.table.finish(Path.of(arguments[0]));
        }
        System.exit(0);
    }

    /** The rounds alternate, so that load on the host affects both. There is no warm-up. */
    private void writes() throws Exception {
        try (var host = Installation.founded(root, engine.host());
                var _ = new SwarmBaseline(engine)) {
            for (int clients : List.of(1, 16)) {
                int configs = clients == 1 ? 1_000 : 3_200;
                var row = "Configs created per second, " + (clients == 1 ? "1 client" : clients + " clients");
                for (int round = 0; round < WRITE_ROUNDS; round++) {
                    var before = cpuTime(host);
                    table.add(row, OURS, "", ConfigWriter.rate(host.dockerSocket(), clients, configs));
                    table.add(
                            row + ": daemon CPU per config",
                            OURS,
                            "ms",
                            cpuTime(host).minus(before).toMillis() / (double) configs);
                    table.add(
                            row,
                            SWARM,
                            "",
                            ConfigWriter.rate(Path.of(URI.create(engine.host()).getPath()), clients, configs));
                }
            }
        }
    }

    private void deploys() throws Exception {
        try (var host = Installation.founded(root, engine.host())) {
            var before = cpuTime(host);
            deploys(
                    OURS,
                    file -> require(host.run("deploy", "--resolve-image", "never", "-c", file, "demo")),
                    stack -> require(host.run("rm", stack)));
            table.add(
                    "Daemon CPU for all deploys and removals",
                    OURS,
                    cpuTime(host).minus(before));
        }
        try (var swarm = new SwarmBaseline(engine)) {
            deploys(
                    SWARM,
                    file -> swarm.docker(
                            "stack", "deploy", "--detach=false", "--resolve-image", "never", "-c", file, "demo"),
                    stack -> {
                        swarm.docker("stack", "rm", stack);
                        swarm.awaitNothing();
                        swarm.awaitNoNetwork(stack + "_default");
                    });
        }
    }

    private void deploys(String column, Command deploy, Command remove) throws Exception {
        timed("Deploy of " + FEW + " replicas, until the command returns", column, deploy, file(1, FEW));
        timed("Rolling update of " + FEW + " replicas, two at a time", column, deploy, file(2, FEW));
        remove.run("demo");
        try (var starts = new ContainerStarts(engine.host(), MANY)) {
            long begin = System.nanoTime();
            timed("Deploy of " + MANY + " replicas, until the command returns", column, deploy, file(1, MANY));
            var lastStart = starts.await(begin);
            table.add(
                    "The same, until the first container is created",
                    column,
                    lastStart.minus(starts.sinceFirstCreate()));
            table.add("The same, until the last container starts", column, lastStart);
        }
        timed("Removal of " + MANY + " replicas", column, remove, "demo");
    }

    /** Finds the number of concurrent calls at which the engine starts containers fastest, without any orchestrator. */
    private void concurrency() throws Exception {
        for (int calls : List.of(4, 2, 8, 16)) {
            try (var loop = new EngineBaseline(engine.host(), Files.createTempDirectory(root, "loop"))) {
                table.add(
                        "Starting " + MANY + " containers, " + calls + " at a time",
                        "Engine alone",
                        loop.start(MANY, TestImages.IDLE, calls));
            }
        }
    }

    private String file(int version, int replicas) throws IOException {
        var compose = """
            version: "3.8"
            services:
              web:
                image: %s
                environment: {VERSION: "%d"}
                deploy: {replicas: %d, update_config: {parallelism: 2}}
            """.formatted(TestImages.IDLE, version, replicas);
        return Files.writeString(root.resolve("stack.yml"), compose).toString();
    }

    private void timed(String row, String column, Command command, String argument) throws IOException {
        long begin = System.nanoTime();
        command.run(argument);
        table.add(row, column, Duration.ofNanos(System.nanoTime() - begin));
    }

    private static Duration cpuTime(Installation host) {
        return ProcessHandle.of(host.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    private static void require(Installation.Ended ended) {
        if (ended.code() != 0) {
            throw new IllegalStateException(ended.all());
        }
    }
}
