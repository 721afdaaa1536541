package io.stackctl.benchmark;

import io.stackctl.benchmark.Orchestrator.Workload;
import io.stackctl.e2e.Installation;
import io.stackctl.e2e.SwarmBaseline;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import java.nio.file.Files;
import java.util.List;

/** Gives stackctl, swarm mode and Nomad the same work on one engine. They take turns, so that load on the host affects all. */
final class EngineComparison {
    private static final List<String> PARTS = List.of("small", "large", "bridge");
    private static final int ROUNDS = 3;
    private static final int COMMAND_RUNS = 5;
    private static final int FEW = 10;
    private static final int MANY = 50;

    private final ResultTable table;
    private final TestEngine engine;

    private EngineComparison(ResultTable table, TestEngine engine) {
        this.table = table;
        this.engine = engine;
    }

    static void measure(ResultTable table, List<String> parts) throws Exception {
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("the parts are " + PARTS);
        }
        var root = Files.createTempDirectory("comparison");
        try (var engine = TestEngine.start(EngineOptions.plain());
                var host = Installation.founded(root, engine.host());
                var swarm = new SwarmBaseline(engine);
                var nomad = new NomadOrchestrator(engine, Files.createTempDirectory(root, "nomad"))) {
            var comparison = new EngineComparison(table, engine);
            var tools = List.of(
                    new StackctlOrchestrator(host), new SwarmOrchestrator(swarm, root.resolve("stack.yml")), nomad);
            for (var part : parts.isEmpty() ? PARTS : parts) {
                int rounds = part.equals("bridge") ? 1 : ROUNDS;
                for (int round = 0; round < rounds; round++) {
                    comparison.round(part, tools);
                }
            }
        }
    }

    private void round(String part, List<Orchestrator> tools) throws Exception {
        for (var tool : tools) {
            switch (part) {
                case "small" -> smallService(tool);
                case "large" -> largeService(tool);
                default -> {
                    var row = "Deploy of 50 replicas on the default bridge, until the last container runs";
                    deploy(tool, new Workload(1, MANY, false), row);
                    tool.remove();
                }
            }
        }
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
            long begin = System.nanoTime();
            tool.deploy(new Workload(1, MANY, true));
            long returned = System.nanoTime();
            var last = starts.await(begin);
            table.add("Deploy of 50 replicas, until the first container runs", tool.name(), starts.untilFirst(begin));
            table.add("Deploy of 50 replicas, until the last container runs", tool.name(), last);
            table.add("Deploy of 50 replicas, until the command returns", tool.name(), "s", (returned - begin) / 1e9);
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
