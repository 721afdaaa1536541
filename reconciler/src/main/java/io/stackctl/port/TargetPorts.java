package io.stackctl.port;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Chooses the container port on which each task of a service gets a published port's traffic. Valid for one state. */
public final class TargetPorts {
    /** How many versions after an outdated task's own are searched for an in-place edit of its ports. */
    private static final int MAX_LATER_VERSIONS = 64;

    private final ClusterState state;
    private final Service service;
    private final Map<SpecVersion, PortMap> portMaps = new TreeMap<>();
    private final Map<SpecVersion, SpecVersion> lastVersions = new TreeMap<>();

    public TargetPorts(ClusterState state, Service service) {
        this.state = state;
        this.service = service;
    }

    /** Empty if the port was added for a newer version, and the task is not known to listen on its target. */
    public Optional<Integer> of(Task task, PortSpec port) {
        SpecVersion version = lastVersionOf(task);
        if (version.equals(service.version())) {
            return Optional.of(retainedTarget(task, port).orElse(port.target()));
        }
        Optional<Integer> declared = targetIn(version, port);
        Optional<Integer> original = declared.flatMap(_ -> targetIn(task.version(), port));
        return firstOpen(task, port, List.of(declared, original, Optional.of(port.target())))
                .or(() -> declared);
    }

    /** The version whose ports apply to the task. A task keeps its original spec when its ports are edited in place. */
    public SpecVersion lastVersionOf(Task task) {
        if (task.version().equals(service.version())) {
            return task.version();
        }
        return lastVersions.computeIfAbsent(
                task.version(),
                own -> Stream.of(Stream.of(service.version()), service.previous().stream(), laterVersions(own))
                        .flatMap(versions -> versions)
                        .filter(version -> keepsTasks(version, own))
                        .findFirst()
                        .orElse(own));
    }

    /** While an edit has not converged, a task keeps a target that works until it is seen to listen on the new one. */
    private Optional<Integer> retainedTarget(Task task, PortSpec port) {
        boolean unfinished =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        if (!unfinished) {
            return Optional.empty();
        }
        Optional<Integer> previous = service.previous()
                .flatMap(version -> targetIn(version, port))
                .filter(target -> target != port.target());
        return previous.flatMap(_ ->
                firstOpen(task, port, List.of(Optional.of(port.target()), previous, targetIn(task.version(), port))));
    }

    /** Agents observe only TCP ports. */
    private static Optional<Integer> firstOpen(Task task, PortSpec port, List<Optional<Integer>> targets) {
        if (port.protocol() != PortSpec.Protocol.TCP) {
            return Optional.empty();
        }
        return targets.stream()
                .flatMap(Optional::stream)
                .filter(task.status().portsSinceReady().open()::contains)
                .findFirst();
    }

    /** The newest comes first. */
    private static Stream<SpecVersion> laterVersions(SpecVersion version) {
        return LongStream.range(0, MAX_LATER_VERSIONS)
                .mapToObj(index -> new SpecVersion(version.value() + MAX_LATER_VERSIONS - index));
    }

    private boolean keepsTasks(SpecVersion version, SpecVersion ofTask) {
        return spec(version)
                .flatMap(spec -> spec(ofTask).filter(spec::keepsTasksOf))
                .isPresent();
    }

    private Optional<Integer> targetIn(SpecVersion version, PortSpec port) {
        return spec(version)
                .flatMap(spec -> portMaps.computeIfAbsent(version, _ -> new PortMap(spec))
                        .targetFor(port));
    }

    private Optional<ServiceSpec> spec(SpecVersion version) {
        return state.specs().get(new SpecKey(service.id(), version));
    }
}
