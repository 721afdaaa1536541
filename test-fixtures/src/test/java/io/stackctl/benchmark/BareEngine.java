package io.stackctl.benchmark;

import com.github.dockerjava.api.model.HostConfig;
import io.stackctl.benchmark.Orchestrator.Workload;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.limits.AgentLimits;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Starts a workload's containers through the engine's API, which is the least that any tool must do. */
record BareEngine(TestEngine engine) {
    static final String NAME = "Bare engine";
    private static final String NETWORK = "bare_default";

    /** Starts as many containers at a time as an agent does. Returns when all run. */
    void start(Workload workload) throws InterruptedException, ExecutionException {
        String network = workload.ownNetwork() ? NETWORK : "bridge";
        if (workload.ownNetwork()) {
            engine.client().createNetworkCmd().withName(network).exec();
        }
        Callable<String> start = () -> {
            String id = engine.client()
                    .createContainerCmd(TestImages.IDLE)
                    .withHostConfig(HostConfig.newHostConfig().withNetworkMode(network))
                    .exec()
                    .getId();
            engine.client().startContainerCmd(id).exec();
            return id;
        };
        try (var calls = Executors.newFixedThreadPool(AgentLimits.MAX_STARTS_IN_FLIGHT)) {
            for (var call : calls.invokeAll(Collections.nCopies(workload.replicas(), start))) {
                var _ = call.get();
            }
        }
    }

    /** Removes every container on the engine, and the network. */
    void remove(Workload workload) {
        engine.client().listContainersCmd().withShowAll(true).exec().parallelStream()
                .forEach(container -> engine.client()
                        .removeContainerCmd(container.getId())
                        .withForce(true)
                        .exec());
        if (workload.ownNetwork()) {
            engine.client().removeNetworkCmd(NETWORK).exec();
        }
    }
}
