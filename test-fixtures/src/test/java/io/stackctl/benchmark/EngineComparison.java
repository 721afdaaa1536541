package io.stackctl.benchmark;

import io.stackctl.benchmark.Orchestrator.Workload;
import io.stackctl.e2e.Installation;
import io.stackctl.e2e.SwarmBaseline;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Gives stackctl, swarm mode and Nomad the same work on one engine. They take turns, so that load on the host affects all. */
final class EngineComparison {
    private static final List<String> PARTS = List.of("small", "large", "bridge", "idle");
    private static final List<String> DEFAULT_PARTS = List.of("small", "large", "idle");
    private static final int ROUNDS = 3;
    private static final int COMMAND_RUNS = 5;
    private static final int FEW = 10;
    private static final int MANY = 50;
    private static final int IDLE_TASKS = 30;
    private static final Duration SETTLING_TIME = Duration.ofMinutes(1);
    private static final Duration IDLE_TIME = Duration.ofSeconds(30);
    private static final String LARGE_ROW = "Deploy of 50 replicas, until the last container runs";
    private static final String BRIDGE_ROW =
            "Deploy of 50 replicas on the default bridge, until the last container runs";

    private final ResultTable table;
    private final TestEngine engine;
    private final StackctlOrchestrator stackctl;

    private EngineComparison(ResultTable table, TestEngine engine, StackctlOrchestrator stackctl) {
        this.stackctl = stackctl;
        this.table = table;
        this.engine = engine;
    }

    /** Returns the arguments other than the number of rounds. None means the default parts. */
    static List<String> parts(List<String> arguments) {
        return arguments.stream().filter(argument -> !isNumber(argument)).toList();
    }

    private static boolean isNumber(String argument) {
        return argument.matches("[1-9]");
    }

    static void measure(ResultTable table, List<String> arguments) throws Exception {
        List<String> parts = parts(arguments);
        int wantedRounds = arguments.stream()
                .filter(EngineComparison::isNumber)
                .findFirst()
                .map(Integer::parseInt)
                .orElse(ROUNDS);
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("expected a number of rounds, or some of " + PARTS);
        }
        var root = Files.createTempDirectory("comparison");
        try (var engine = TestEngine.start(EngineOptions.plain());
                var host = Installation.founded(root, engine.host());
                var swarm = new SwarmBaseline(engine);
                var nomad = new NomadOrchestrator(engine, Files.createTempDirectory(root, "nomad"))) {
            var stackctl = new StackctlOrchestrator(host);
            var comparison = new EngineComparison(table, engine, stackctl);
            var tools = List.of(stackctl, new SwarmOrchestrator(swarm, root.resolve("stack.yml")), nomad);
            for (var part : parts.isEmpty() ? DEFAULT_PARTS : parts) {
                int rounds = part.equals("bridge") || part.equals("idle") ? 1 : wantedRounds;
                for (int round = 0; round < rounds; round++) {
                    comparison.round(part, tools);
                }
            }
        }
    }

    private void round(String part, List<Orchestrator> tools) throws Exception {
        switch (part) {
            case "small" -> {
                for (var tool : tools) {
                    smallService(tool);
                }
            }
            case "large" -> {
                for (var tool : tools) {
                    largeService(tool);
                }
                startOnBareEngine(new Workload(1, MANY, true), LARGE_ROW);
            }
            case "bridge" -> {
                var workload = new Workload(1, MANY, false);
                for (var tool : tools) {
                    deploy(tool, workload, BRIDGE_ROW);
                    tool.remove();
                }
                startOnBareEngine(workload, BRIDGE_ROW);
            }
            default -> idleNode();
        }
    }

    private void startOnBareEngine(Workload workload, String row) throws Exception {
        var bare = new BareEngine(engine);
        try (var starts = new ContainerStarts(engine.host(), workload.replicas())) {
            long begin = System.nanoTime();
            bare.start(workload);
            table.add(row, BareEngine.NAME, starts.await(begin));
        }
        bare.remove(workload);
    }

    private void idleNode() throws Exception {
        stackctl.deploy(new Workload(1, IDLE_TASKS, true));
        TimeUnit.SECONDS.sleep(SETTLING_TIME.toSeconds());
        ProcessorTime before = daemonTime();
        TimeUnit.SECONDS.sleep(IDLE_TIME.toSeconds());
        double share = daemonTime().minus(before).process() / IDLE_TIME.toSeconds();
        table.add("Idle node with 30 tasks, the daemon's share of one core", stackctl.name(), "%", 100 * share);
        stackctl.remove();
    }

    private ProcessorTime daemonTime() throws IOException {
        return ProcessorTime.of(stackctl.host().pid());
    }

    private void smallService(Orchestrator tool) throws Exception {
        deploy(tool, new Workload(1, FEW, true), "Deploy of 10 replicas, until the last container runs");
        deploy(tool, new Workload(2, FEW, true), "Rolling update of 10 replicas, until the last container runs");
        for (int run = 0; run < COMMAND_RUNS; run++) {
            long begin = System.nanoTime();
            tool.listTasks();
            table.addSince("CLI: listing the tasks", tool.name(), begin);
            begin = System.nanoTime();
            tool.checkFile();
            table.addSince("CLI: reading and printing the file", tool.name(), begin);
        }
        tool.remove();
    }

    private void largeService(Orchestrator tool) throws Exception {
        try (var starts = new ContainerStarts(engine.host(), MANY)) {
            ProcessorTime before = daemonTime();
            long begin = System.nanoTime();
            tool.deploy(new Workload(1, MANY, true));
            long returned = System.nanoTime();
            ProcessorTime used = daemonTime().minus(before);
            var last = starts.await(begin);
            table.add("Deploy of 50 replicas, until the first container runs", tool.name(), starts.untilFirst(begin));
            table.add(LARGE_ROW, tool.name(), last);
            table.add("Deploy of 50 replicas, until the command returns", tool.name(), "s", (returned - begin) / 1e9);
            if (tool.equals(stackctl)) {
                table.add("Deploy of 50 replicas, the daemon's CPU time", tool.name(), "s", used.process());
                double share = used.process() / used.machine();
                table.add("Deploy of 50 replicas, the daemon's share of the CPU time", tool.name(), "%", 100 * share);
            }
        }
        long begin = System.nanoTime();
        tool.remove();
        table.addSince("Removal of 50 replicas", tool.name(), begin);
    }

    private void deploy(Orchestrator tool, Workload workload, String row) throws Exception {
        try (var starts = new ContainerStarts(engine.host(), workload.replicas())) {
            long begin = System.nanoTime();
            tool.deploy(workload);
            table.add(row, tool.name(), starts.await(begin));
        }
    }
}
