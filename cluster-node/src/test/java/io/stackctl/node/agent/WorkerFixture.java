package io.stackctl.node.agent;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.node.FakeMemoryMount;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.lease.LeaseGuards;
import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.agent.task.ContainerRuns;
import io.stackctl.node.agent.task.Contents;
import io.stackctl.node.agent.task.LocalRoutingTracker;
import io.stackctl.node.agent.task.NamespaceOwners;
import io.stackctl.node.agent.task.NetworkReadiness;
import io.stackctl.node.agent.task.Networks;
import io.stackctl.node.agent.task.NodePublishedPorts;
import io.stackctl.node.agent.task.PortSearchPace;
import io.stackctl.node.agent.task.RegistryCredentialCache;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.task.StaleTaskBarrier;
import io.stackctl.node.agent.task.TaskRunnerContext;
import io.stackctl.node.agent.task.TaskSockets;
import io.stackctl.node.agent.task.TraefikProxies;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.dataplane.tunnel.NetworkJoiner;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.docker.image.PullLimits;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.DesiredNodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A worker on a fake engine. The worker can be restarted; the engine and the files persist. */
public final class WorkerFixture implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(20);
    public static final int ENGINE_TRIES = 3;
    static final NodeId NODE = new NodeId("node-1");
    static final Owner OWNER = new Owner(new ClusterId("cluster-1"), NODE);

    public final FakeRuntime engine;
    /** Ports that another process uses, each with its error message. */
    final Map<Integer, String> takenPorts = new ConcurrentHashMap<>();

    public final Set<Path> missingPaths = ConcurrentHashMap.newKeySet();
    final SecretFiles files;
    public final TestBootClock clock = new TestBootClock();
    /** The ports that containers listen on; empty if they cannot be determined. */
    public volatile Optional<OpenPorts> openPorts = Optional.empty();

    public final AtomicInteger openPortsQueried = new AtomicInteger();

    Reporter reporter = new Reporter();
    /** Whether the engine responds, as seen by the stale task barrier. */
    public volatile boolean engineResponds = true;

    public final AtomicInteger engineQueried = new AtomicInteger();
    public Worker worker;

    /** Applies from the next {@link #restartWorker}. */
    public PullLimits pullLimits = PullLimits.DEFAULT;

    /** Commands that were sent a hangup, as container ID and process ID. */
    final List<String> hungUp = new CopyOnWriteArrayList<>();

    private final Owner owner;
    private final Duration timeout;
    private final Path leaseFile;

    public WorkerFixture(Path directory) {
        this(directory, OWNER);
    }

    public WorkerFixture(Path directory, Owner owner) {
        this(directory, owner, LIMIT);
    }

    /** {@code timeout} is how long a returning worker waits for stale tasks, beyond their stop grace period. */
    public WorkerFixture(Path directory, Duration timeout) {
        this(directory, OWNER, timeout);
    }

    private WorkerFixture(Path directory, Owner owner, Duration timeout) {
        this.owner = owner;
        this.timeout = timeout;
        this.engine = new FakeRuntime(owner);
        try {
            files = SecretFiles.open(directory, new FakeMemoryMount());
            leaseFile = Files.createTempDirectory("lease").resolve("lease");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        engine.addImage("app:1");
        worker = startWorker();
    }

    private Worker startWorker() {
        var worker = new Worker(context());
        worker.start();
        return worker;
    }

    public TaskRunnerContext context() {
        return new TaskRunnerContext(
                owner,
                engine,
                new Images(engine, pullLimits),
                files,
                new Networks(engine, NetworkJoiner.NONE),
                new NodePublishedPorts(frontend -> Optional.ofNullable(takenPorts.get(frontend.port()))),
                new Contents(),
                new RegistryCredentialCache(),
                reporter,
                new Leases(
                        clock,
                        leaseFile,
                        new LeaseGuards(
                                leaseFile.resolveSibling("guards"), leaseFile, leaseFile.resolveSibling("proc"))),
                new StaleTaskBarrier(timeout, this::engineResponds),
                new LocalRoutingTracker(),
                new NetworkReadiness(),
                new FakeProcesses(engine, this::openPorts, hungUp),
                () -> Instant.EPOCH,
                new TaskRunnerContext.Retry(ENGINE_TRIES, Duration.ofMillis(1), Duration.ofMillis(5)),
                new FairLimit(AgentLimits.MAX_STARTS_IN_FLIGHT),
                path -> !missingPaths.contains(path),
                TaskSockets.UNCHANGED,
                UsedVolumes.NONE,
                new NamespaceOwners(),
                new PortSearchPace(),
                new TraefikProxies(),
                new ContainerRuns(leaseFile.resolveSibling("containers")));
    }

    /** Simulates a daemon restart, which loses all in-memory state. */
    public void restartWorker() {
        worker.close();
        reporter = new Reporter();
        worker = startWorker();
    }

    private Optional<OpenPorts> openPorts() {
        openPortsQueried.incrementAndGet();
        return openPorts;
    }

    private boolean engineResponds() {
        engineQueried.incrementAndGet();
        return engineResponds;
    }

    public static NodeStateBuilder nodeState(long revision) {
        return NodeStateBuilder.nodeState(NODE, revision);
    }

    public void follow(NodeStateBuilder nodeState) {
        follow(nodeState.build(), Map.of());
    }

    public void follow(DesiredNodeState nodeState, Map<ContentKey, Bytes> contents) {
        worker.apply(nodeState, contents, true);
    }

    static TaskKey key(String task) {
        return new TaskKey(new ServiceId("id-of-web"), new TaskId(task));
    }

    public Optional<Status> status(String task) {
        return Optional.ofNullable(reporter.statuses().get(key(task)));
    }

    /** Waits until the task reports the phase. */
    public Status await(String task, Phase phase) {
        return Await.value(task + " is " + phase, LIMIT, () -> status(task).filter(status -> status.phase() == phase));
    }

    public Status awaitMessage(String task, String part) {
        return Await.value(
                task + " reports " + part,
                LIMIT,
                () -> status(task).filter(status -> status.message().contains(part)));
    }

    public void awaitGone(String task) {
        Await.until(task + " has no container", LIMIT, () -> engine.of(task).isEmpty());
    }

    @Override
    public void close() {
        worker.close();
        try {
            Files.deleteIfExists(leaseFile);
            Files.deleteIfExists(leaseFile.resolveSibling("guards.renewal"));
            DurableFiles.remove(leaseFile.resolveSibling("containers"));
            Files.deleteIfExists(leaseFile.getParent());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
