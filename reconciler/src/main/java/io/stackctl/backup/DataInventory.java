package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeOperations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Everything that the services, their running tasks and the next releases mount, by {@link DataMount#name}. */
final class DataInventory {
    enum Origin {
        CURRENT_SPEC,
        /** A task of an earlier spec, of a removed service or of a one-off command. */
        TASK,
        NEXT_RELEASE
    }

    /** {@code service} is present for {@link Origin#CURRENT_SPEC}. */
    record Use(DataMount mount, Origin origin, Optional<Service> service) {}

    /** A running task's writable mount. */
    record Writer(DataMount mount, NodeId node) {}

    private final ClusterState state;
    private final Map<String, List<Use>> uses = new TreeMap<>();
    private final Map<String, List<Writer>> writers = new TreeMap<>();

    /** {@code upcoming}: the services of a release that is not stored yet. */
    DataInventory(ClusterState state, List<ServiceSpec> upcoming) {
        this.state = state;
        for (Service service : state.services()) {
            currentSpec(state, service).ifPresent(spec -> add(spec, Origin.CURRENT_SPEC, Optional.of(service)));
        }
        state.stacks().forEach(this::addWaitingRevision);
        upcoming.forEach(spec -> add(spec, Origin.NEXT_RELEASE, Optional.empty()));
        state.tasks().values().filter(this::isRunning).forEach(this::addTask);
    }

    /** Empty for a service that is being removed, runs a one-off command, or has lost its spec. */
    static Optional<ServiceSpec> currentSpec(ClusterState state, Service service) {
        return state.specs()
                .get(service.spec())
                .filter(spec -> !service.removing() && RunOnce.source(spec).isEmpty());
    }

    static boolean hasStarted(Task task) {
        return task.status().container().isPresent()
                || task.status().runningSince().isPresent();
    }

    private boolean isRunning(Task task) {
        boolean abandoned = !task.occupiesSlot() && VolumeOperations.isLost(state, task);
        return task.alive() && task.node().isPresent() && hasStarted(task) && !abandoned;
    }

    private void addWaitingRevision(Stack stack) {
        Optional<StackRevision> waiting = stack.current().filter(StackRevision::awaitsPreDeploy);
        if (stack.removing() || waiting.isEmpty()) {
            return;
        }
        for (SpecKey key : waiting.get().services().values()) {
            state.specs().get(key).ifPresent(spec -> add(spec, Origin.NEXT_RELEASE, Optional.empty()));
        }
    }

    private void addTask(Task task) {
        Optional<ServiceSpec> spec = state.specs().get(task.spec());
        if (spec.isEmpty()) {
            return;
        }
        // A one-off command has none of its service's backup labels, so it must not stand in for that service.
        boolean oneOff = RunOnce.source(spec.get()).isPresent();
        for (DataMount mount : DataMount.of(spec.get(), task)) {
            if (!mount.writes()) {
                continue;
            }
            writers.computeIfAbsent(mount.name(), _ -> new ArrayList<>())
                    .add(new Writer(mount, task.node().orElseThrow()));
            if (uses(mount.name()).stream()
                    .noneMatch(use -> oneOff || use.mount().equals(mount))) {
                add(new Use(mount, Origin.TASK, Optional.empty()));
            }
        }
    }

    private void add(ServiceSpec spec, Origin origin, Optional<Service> service) {
        DataMount.of(spec).forEach(mount -> add(new Use(mount, origin, service)));
    }

    private void add(Use use) {
        uses.computeIfAbsent(use.mount().name(), _ -> new ArrayList<>()).add(use);
    }

    List<String> names() {
        return List.copyOf(uses.keySet());
    }

    /** Those of current specs come first. */
    List<Use> uses(String name) {
        return uses.getOrDefault(name, List.of());
    }

    List<Writer> writers(String name) {
        return writers.getOrDefault(name, List.of());
    }

    /**
     * Selects the mounts whose labels apply. If the owning stack mounts a volume, only its labels count, so that another
     * stack cannot disable the backups or shorten their retention. Current specs take precedence over the others.
     */
    static List<DataMount> deciding(List<Use> uses) {
        Comparator<Use> precedence =
                Comparator.comparing((Use use) -> !use.mount().owns()).thenComparing(Use::origin);
        Optional<Use> first = uses.stream().min(precedence);
        return uses.stream()
                .filter(use -> precedence.compare(use, first.orElseThrow()) == 0)
                .map(Use::mount)
                .toList();
    }

    /** A policy of one service overrides another's exclusion. */
    static boolean isExcluded(List<DataMount> deciding) {
        return deciding.stream().anyMatch(DataMount::isExcluded)
                && deciding.stream().allMatch(mount -> mount.label().isEmpty() || mount.isExcluded());
    }
}
