package io.stackctl.benchmark;

import static io.stackctl.benchmark.ShopFiles.STACK;
import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.model.Service;
import com.github.dockerjava.api.model.ServiceUpdateState;
import com.github.dockerjava.api.model.TaskState;
import io.stackctl.e2e.LabCluster;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Times the edits on swarm mode. It sends no requests, because swarm's load balancer needs a kernel with IPVS. */
record SwarmEditMeasurements(Host manager) {
    /** Swarm mode cannot roll back a stack, so the first file is deployed again, without being measured. */
    private static final Map<String, String> QUICK_RESET = Map.of("parallelism", "0", "monitor", "1ms");

    /** Swarm mode marks a service as updating shortly after the request. Faster polling would also slow it down. */
    private static final Duration POLL_DELAY = Duration.ofMillis(250);

    static void measure(ResultTable table, List<ShopEdit> edits) throws Exception {
        try (var cluster = new SwarmClusterMeasurements(3, table)) {
            cluster.found();
            ShopFiles.loadImages(cluster.lab());
            var swarm = new SwarmEditMeasurements(cluster.lab().hosts().getFirst());
            for (var edit : edits.stream().filter(edit -> !edit.mustFail()).toList()) {
                swarm.deploy(QUICK_RESET);
                long begin = System.nanoTime();
                swarm.deploy(edit.settings);
                table.addSince(edit.title, Benchmark.SWARM, begin);
            }
        }
    }

    /** Polls, because {@code --detach=false} adds a monitor period for each service, one after the other. */
    private void deploy(Map<String, String> settings) throws IOException {
        var file = ShopFiles.write(manager.directory(), settings).toString();
        Commands.require(List.of(
                "docker",
                "-H",
                manager.engine().address(),
                "stack",
                "deploy",
                "--resolve-image",
                "never",
                "-c",
                file,
                STACK));
        Await.until("the swarm's services are updated", LabCluster.LIMIT, () -> {
            LockSupport.parkNanos(POLL_DELAY.toNanos());
            return manager.engine().client().listServicesCmd().exec().stream().allMatch(this::hasConverged);
        });
    }

    private boolean hasConverged(Service service) {
        var update = service.getUpdateStatus();
        if (update != null && update.getState() != ServiceUpdateState.COMPLETED) {
            return false;
        }
        long running = manager
                .engine()
                .client()
                .listTasksCmd()
                .withServiceFilter(service.getId())
                .withStateFilter(TaskState.RUNNING)
                .exec()
                .stream()
                .filter(task -> task.getStatus().getState() == TaskState.RUNNING)
                .count();
        var mode = requireNonNull(requireNonNull(service.getSpec()).getMode());
        return running == requireNonNull(mode.getReplicated()).getReplicas();
    }
}
