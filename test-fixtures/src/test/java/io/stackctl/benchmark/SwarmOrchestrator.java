package io.stackctl.benchmark;

import io.stackctl.e2e.SwarmBaseline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

record SwarmOrchestrator(SwarmBaseline swarm, Path file) implements Orchestrator {
    /** Differs from stackctl's, because {@code docker stack rm} removes every network with the stack's label. */
    private static final String STACK = "swarm";

    @Override
    public String name() {
        return Benchmark.SWARM;
    }

    @Override
    public void deploy(Workload workload) throws IOException {
        Files.writeString(file, workload.composeFile());
        swarm.docker("stack", "deploy", "--detach=false", "--resolve-image", "never", "-c", file.toString(), STACK);
    }

    @Override
    public void listTasks() throws IOException {
        swarm.docker("stack", "ps", STACK);
    }

    @Override
    public void checkFile() throws IOException {
        swarm.docker("stack", "config", "-c", file.toString());
    }

    @Override
    public void remove() throws IOException {
        try {
            swarm.docker("stack", "rm", STACK);
        } catch (IllegalStateException _) {
            // Swarm mode occasionally refuses to remove the network until the service's tasks are gone.
            swarm.awaitNothing();
            swarm.docker("stack", "rm", STACK);
        }
        swarm.awaitNothing();
        swarm.awaitNoNetwork(STACK + "_default");
    }
}
