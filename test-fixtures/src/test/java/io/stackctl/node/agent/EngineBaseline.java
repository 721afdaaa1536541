package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.node.agent.task.ContainerDefinitions;
import io.stackctl.node.agent.task.TaskTemplate;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.ResolverDefaults;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.docker.mount.SecretFiles.Placed;
import io.stackctl.node.docker.mount.TmpfsMount;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.view.NodePicture;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The baseline for starting and replacing many replicas. Sends the agent's own create requests to an engine with the
 * agent's concurrency, but without a manager, Raft log or status reports.
 */
public final class EngineBaseline implements AutoCloseable {
    private static final String NETWORK = "plain-loop";

    private final Owner owner = new Owner(new ClusterId("plain-loop"), new NodeId("node-1"));
    private final TmpfsMount mount = new TmpfsMount();
    private final Path directory;
    private final DockerRuntime runtime;
    private final SecretFiles files;

    public EngineBaseline(String engine, Path directory) throws IOException {
        this.directory = directory;
        this.runtime = new DockerRuntime(URI.create(engine), owner);
        this.files = SecretFiles.open(directory, mount);
    }

    /** Creates the network, creates and starts the containers, and returns the elapsed time. */
    public Duration start(int replicas, String image) throws Exception {
        return start(replicas, image, AgentLimits.MAX_STARTS_IN_FLIGHT);
    }

    /** Like {@link #start(int, String)}, with this many containers at a time. */
    public Duration start(int replicas, String image, int concurrency) throws Exception {
        var nodeState = nodeState(replicas, image);
        long begin = System.nanoTime();
        runtime.ensureNetwork(nodeState.networks().values().iterator().next());
        try (var executor = Executors.newFixedThreadPool(concurrency)) {
            var starts = new ArrayList<Future<?>>();
            for (var task : nodeState.tasks().values()) {
                starts.add(executor.submit(() -> start(task, nodeState)));
            }
            for (var start : starts) {
                finish(start);
            }
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    /** Starts the containers, and returns how long it takes to replace them, two at a time. */
    public Duration update(int replicas, String image, boolean stopFirst) throws Exception {
        var _ = start(replicas, image);
        var old = runtime.containers().iterator();
        var nodeState = nodeState(2 * replicas, image);
        var before = nodeState(replicas, image).tasks().keySet();
        long begin = System.nanoTime();
        try (var executor = Executors.newFixedThreadPool(2)) {
            var steps = new ArrayList<Future<?>>();
            for (var task : nodeState.tasks().values()) {
                if (!before.contains(task.key())) {
                    var going = old.next().container();
                    steps.add(executor.submit(() -> replace(going, create(task, nodeState), stopFirst)));
                }
            }
            for (var step : steps) {
                finish(step);
            }
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    private Void replace(String old, String next, boolean stopFirst) throws RuntimeFailure {
        if (!stopFirst) {
            runtime.start(next);
        }
        runtime.stop(old, Duration.ofSeconds(10));
        if (stopFirst) {
            runtime.start(next);
        }
        return null;
    }

    private static NodePicture nodeState(int replicas, String image) {
        var nodeState = NodeStateBuilder.nodeState(new NodeId("node-1"), 1).network(NETWORK, "10.121.0.0/24");
        for (int i = 1; i <= replicas; i++) {
            nodeState.with(
                    task("task" + i).image(image).slot(new Slot.Replica(i)).on(NETWORK, "10.121.0." + (i + 1)));
        }
        return nodeState.build();
    }

    private Void start(TaskAssignment task, NodePicture nodeState) throws RuntimeFailure {
        runtime.start(create(task, nodeState));
        return null;
    }

    private String create(TaskAssignment task, NodePicture nodeState) throws RuntimeFailure {
        var networks = List.copyOf(nodeState.networks().values());
        var resolvConf = ContainerDefinitions.resolvConf(task, networks, ResolverDefaults.NONE);
        var placed = files.place(task.key().task().value(), task.files(), resolvConf, _ -> Optional.empty());
        if (placed instanceof Placed.Ready(var binds)) {
            var template = new TaskTemplate(task, owner.node(), runtime::describe);
            return runtime.create(ContainerDefinitions.of(task, owner, networks, binds, template))
                    .container();
        }
        throw new IllegalStateException("a task without secrets is waiting for a secret: " + placed);
    }

    private static void finish(Future<?> start) throws Exception {
        try {
            start.get();
        } catch (ExecutionException failure) {
            throw new IllegalStateException(failure.getCause());
        }
    }

    /** Removes the containers and the network. */
    @Override
    public void close() throws IOException {
        try {
            for (var container : runtime.containers()) {
                runtime.stop(container.container(), Duration.ofSeconds(1));
                runtime.remove(container.container());
            }
            for (var network : runtime.networks()) {
                runtime.removeNetwork(network);
            }
        } catch (RuntimeFailure failure) {
            throw new IOException(failure);
        } finally {
            runtime.close();
            mount.unmount(directory);
        }
    }
}
