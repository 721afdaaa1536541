package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import java.io.IOException;

record StackctlOrchestrator(Installation host) implements Orchestrator {
    @Override
    public String name() {
        return Benchmark.STACKCTL;
    }

    @Override
    public void deploy(Workload workload) throws IOException {
        host.write("stack.yml", workload.composeFile());
        run("deploy", "--resolve-image", "never", "-c", "stack.yml", "demo");
    }

    @Override
    public void listTasks() {
        run("ps", "demo");
    }

    @Override
    public void checkFile() {
        run("config", "-c", "stack.yml");
    }

    @Override
    public void remove() {
        run("rm", "demo");
    }

    private void run(String... arguments) {
        var ended = host.run(arguments);
        if (ended.code() != 0) {
            throw new IllegalStateException(ended.all());
        }
    }
}
