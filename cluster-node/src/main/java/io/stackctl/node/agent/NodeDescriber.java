package io.stackctl.node.agent;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.ServiceId;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.dataplane.DataPlane;
import io.stackctl.node.dataplane.routes.HostRoutes;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.network.HostNetworkScanner;
import io.stackctl.rollout.ExclusiveResources;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.Platform;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Builds the node description from the engine, or from the kernel while the engine is unreachable. */
final class NodeDescriber {
    private static final Path ROOT = Path.of("/");
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private final ContainerRuntime runtime;
    private final Supplier<Optional<DataPath>> path;
    private final DataPlane plane;
    private final int maxLogFormat;
    private final Supplier<List<TaskRunner>> runners;
    private final SecondCopies secondCopies = new SecondCopies();
    private final HostRoutes routes = new HostRoutes();
    private volatile HostNetworks networks = HostNetworks.NONE;
    private volatile List<AttachedContainer> attached = List.of();

    /** {@code maxLogFormat}: the highest log format that the daemon reads. */
    NodeDescriber(
            ContainerRuntime runtime,
            DataPlane plane,
            Supplier<Optional<DataPath>> path,
            Supplier<List<TaskRunner>> runners,
            int maxLogFormat) {
        this.runners = runners;
        this.runtime = runtime;
        this.plane = plane;
        this.path = path;
        this.maxLogFormat = maxLogFormat;
    }

    Node.Description describe() {
        var dataPath = path.get().map(found -> found.withIpv6(runtime.ipv6Problem()));
        return describeHost()
                .withVersion(Build.CURRENT.version())
                .withHeap(Runtime.getRuntime().maxMemory())
                .with(dataPath)
                // The firewall that protects the overlay data path also routes virtual IPs.
                .withServiceAddresses(dataPath.isPresent())
                .with(hostNetworks())
                .withAttached(attached())
                .withTooLargeToDouble(secondCopies.tooLarge(HostMemory.read(ROOT), this::memoryUsage));
    }

    /** Keeps the last result while the engine is unreachable, because the containers keep running. */
    private List<AttachedContainer> attached() {
        try {
            var attachments = runtime.standaloneAttachments();
            boolean reassigned = runners.get().stream()
                    .anyMatch(runner ->
                            runner.instructions().assignment().origin().isPresent());
            plane.updateAttachments(attachments, runtime.legacyMacInterfaces(reassigned));
            attached = attachments.stream()
                    .map(StandaloneAttachment::container)
                    .sorted()
                    .limit(Limits.ATTACHED_CONTAINERS)
                    .toList();
        } catch (RuntimeFailure _) {
            // Keep the last result.
        }
        return attached;
    }

    /**
     * Keeps the last result while the engine is unreachable, because without the engine's list of networks the
     * cluster's bridges would be mistaken for host networks.
     */
    private HostNetworks hostNetworks() {
        try {
            var clusterNetworks = Set.copyOf(runtime.networks());
            var found = new HostNetworkScanner(ROOT)
                    .scanExcluding(clusterNetworks)
                    .withRoutes(routes.outsideMainTable(clusterNetworks))
                    .withRoutes(runtime.hiddenSubnets());
            // Discard the scan if the cluster's networks changed during it: a bridge created or removed in the meantime
            // would be mistaken for a host network.
            if (found.equals(networks) || Set.copyOf(runtime.networks()).equals(clusterNetworks)) {
                networks = found;
            }
        } catch (RuntimeFailure _) {
            // Keep the last result.
        }
        return networks;
    }

    private Node.Description describeHost() {
        try {
            var engine = runtime.describe();
            return new Node.Description(
                            engine.hostname(),
                            engine.platform(),
                            engine.nanoCpus(),
                            engine.memoryBytes(),
                            engine.genericResources(),
                            maxLogFormat,
                            Optional.of(engine.engine()))
                    .withUnrecordedVolumes(engine.localVolumes());
        } catch (RuntimeFailure _) {
            return new Node.Description(
                    read(HOST_NAME).strip(),
                    new Platform("linux", architecture()),
                    Runtime.getRuntime().availableProcessors() * 1_000_000_000L,
                    HostMemory.read(ROOT).total(),
                    Immutable.emptyMap(),
                    maxLogFormat,
                    Optional.empty());
        }
    }

    /** The architecture as the Docker Engine names it. */
    private static String architecture() {
        var name = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
        return switch (name) {
            case "amd64" -> "x86_64";
            case "arm64" -> "aarch64";
            default -> name;
        };
    }

    /** Measures one task of each service that might start first, and counts it once for each local task that a batch may replace. If the engine cannot tell, no room is enough. */
    private SortedMap<ServiceId, Long> memoryUsage() {
        var usage = new TreeMap<ServiceId, Long>();
        var oneTask = new TreeMap<ServiceId, Long>();
        var localTasks = new TreeMap<ServiceId, Integer>();
        for (TaskRunner runner : runners.get()) {
            TaskAssignment task = runner.instructions().assignment();
            Optional<String> container = runner.container().id();
            if (container.isPresent()
                    && runner.mayBeRunning()
                    && task.desired() == Desired.RUNNING
                    && Namespace.of(task.spec()).isPresent()
                    && ExclusiveResources.of(task.spec()).isEmpty()) {
                ServiceId service = task.key().service();
                long bytes = oneTask.computeIfAbsent(service, _ -> memoryOf(container.get()));
                int tasks = localTasks.merge(service, 1, Integer::sum);
                usage.put(
                        service,
                        SecondCopies.ofBatch(bytes, tasks, task.spec().update().parallelism()));
            }
        }
        return usage;
    }

    private long memoryOf(String container) {
        try {
            return runtime.operations(container).usage().memory();
        } catch (RuntimeFailure _) {
            return Long.MAX_VALUE;
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            return "";
        }
    }
}
