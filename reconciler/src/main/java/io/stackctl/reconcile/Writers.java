package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.release.Release;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.storage.WrittenStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/*
 * Two tasks are rivals if they belong to different services, write the same storage, one of them is departing (its
 * service is removed or pruned, or no longer writes the storage), and no compose file declares both as writers. A task
 * never starts while a rival may run. The task with the higher rank runs. Ranks are derived from the cluster state, so
 * a rollback returns the storage to the old task without any record of the handover.
 */
/**
 * Keeps two services from writing the same storage at once while one of them takes it over from the other. An instance
 * is valid for one stage.
 */
final class Writers {
    

    /** A task's priority for using the storage, lowest first. */
    private enum Rank {
        REMOVED,
        /** The service's spec no longer writes the storage, or the stack no longer has the service. */
        DEPARTING,
        /** The service's rollout failed while a pruned service could still take its place. */
        FAILED,
        /** The service is being pruned, but a rollback restores it if the release fails. */
        FALLBACK,
        CURRENT;

        boolean isDeparting() {
            return this != FAILED && this != CURRENT;
        }
    }

    private record OtherWriter(Task task, WrittenStorage storage, int precedence) {}

    private final Draft draft;
    private final Map<SpecKey, Map<String, Rank>> ranks = new TreeMap<>();
    private final Map<ServiceId, Map<String, Boolean>> departures = new TreeMap<>();
    private @Nullable Map<String, Map<ServiceId, List<TaskKey>>> index;

    Writers(Draft draft) {
        this.draft = draft;
    }

    /** Why the task must not start yet; empty if no rival is in its way. */
    Optional<WaitReason> obstacle(Task task) {
        return rivals(task)
                .filter(other -> mayRun(other.task()) || (other.precedence() > 0 && isAboutToRun(other.task())))
                .findFirst()
                .map(other -> new WaitReason.Storage(other.storage().description(), service(other.task()).name()));
    }

    /** Whether a rival may ever outrank the task while its service and stack stay as they are. */
    boolean mayLoseStorage(Task task) {
        return WrittenStorage.of(draft.spec(task), task.slot()).stream()
                .anyMatch(storage -> rank(task, storage) != Rank.CURRENT);
    }

    /**
     * Whether the task must stop because a rival of higher rank is prepared and waits only for the storage. The running
     * task is thus not stopped for a rival whose image is missing.
     */
    boolean mustYield(Task task) {
        return rivals(task)
                .filter(otherWriter -> otherWriter.precedence() > 0)
                .map(OtherWriter::task)
                .anyMatch(other ->
                        other.desired() == Desired.READY && other.phase() == Phase.READY && other.waitsFor(WaitReason.Storage.class));
    }

    

    private static boolean mayRun(Task task) {
        return task.desired() != Desired.READY && (task.wanted() || task.node().isPresent());
    }

    /**
     * Whether the task is prepared or follows an earlier task of its slot. This includes a pending restart, so that a
     * rival does not take the storage between two attempts.
     */
    private static boolean isAboutToRun(Task task) {
        return task.staying() && (task.phase() == Phase.READY || task.after().isPresent());
    }

    private Stream<OtherWriter> rivals(Task task) {
        return WrittenStorage.of(draft.spec(task), task.slot()).stream().flatMap(storage -> {
            var ownRank = rank(task, storage);
            return index().getOrDefault(storage.name(), new TreeMap<>()).entrySet().stream()
                    .filter(entry -> !entry.getKey().equals(task.service()))
                    .filter(entry -> ownRank.isDeparting() || anyDeparting(entry.getKey(), entry.getValue(), storage))
                    .flatMap(entry -> entry.getValue().stream())
                    .flatMap(key -> draft.state().tasks().get(key).stream())
                    .filter(other -> mayShareStorage(task, other, storage))
                    .filter(other -> areRivals(task, ownRank, other, rank(other, storage), storage))
                    .map(other ->
                            new OtherWriter(other, storage, rank(other, storage).compareTo(ownRank)));
        });
    }

    /**
     * Whether any of the service's tasks is departing. Avoids comparing every pair of tasks of services that simply
     * share the storage.
     */
    private boolean anyDeparting(ServiceId service, List<TaskKey> tasks, WrittenStorage storage) {
        return departures
                .computeIfAbsent(service, _ -> new TreeMap<>())
                .computeIfAbsent(
                        storage.name(),
                        _ -> tasks.stream()
                                .flatMap(key -> draft.state().tasks().get(key).stream())
                                .anyMatch(task -> rank(task, storage).isDeparting()));
    }

    /**
     * Whether the two tasks may access the same data. A task on a different, lost node is ignored, as it is when a
     * slot's task is replaced.
     */
    private boolean mayShareStorage(Task task, Task other, WrittenStorage storage) {
        if (task.node().isEmpty() || other.node().isEmpty() || task.node().equals(other.node())) {
            return true;
        }
        return !draft.isLost(other.node()) && (!storage.local() || isShared(task, storage) || isShared(other, storage));
    }

    private boolean isShared(Task task, WrittenStorage storage) {
        return task.node()
                .flatMap(draft.state().nodes()::get)
                .map(Node::description)
                .flatMap(Node.Description::engine)
                .filter(engine -> engine.sharedVolumes().contains(storage.name()))
                .isPresent();
    }

    private boolean areRivals(Task task, Rank rank, Task other, Rank otherRank, WrittenStorage storage) {
        if (!rank.isDeparting() && !otherRank.isDeparting()) {
            return false;
        }
        if ((!rank.isDeparting() && updatesStartFirst(task))
                || (!otherRank.isDeparting() && updatesStartFirst(other))) {
            return false;
        }
        if ((rank.isDeparting() && sharedBeforeDeparture(other, task))
                || (otherRank.isDeparting() && sharedBeforeDeparture(task, other))) {
            return false;
        }
        if (rank == Rank.REMOVED || otherRank == Rank.REMOVED) {
            return true;
        }
        // A pre-deploy or `stackctl run` task is meant to run alongside the service's running tasks.
        return RunOnce.source(draft.spec(task)).isEmpty()
                && RunOnce.source(draft.spec(other)).isEmpty()
                && !declaredTogether(task, other, storage);
    }

    private boolean updatesStartFirst(Task task) {
        var spec = draft.spec(task);
        return !spec.mode().job() && spec.order(spec.update()) == Rollout.Order.START_FIRST;
    }

    private boolean declaredTogether(Task task, Task other, WrittenStorage storage) {
        return stack(service(task)).stream()
                .flatMap(stack -> Stream.concat(stack.current().stream(), stack.settledBefore().stream()))
                .anyMatch(revision -> declares(revision, task, storage) && declares(revision, other, storage));
    }

    private boolean declares(StackRevision revision, Task task, WrittenStorage storage) {
        return Release.key(revision, task.service())
                .flatMap(draft.state().specs()::get)
                .filter(spec -> storage.isWrittenBy(spec, task.slot()))
                .isPresent();
    }

    /** Whether a service outside the departing task's stack already shared the storage before the departure. */
    private boolean sharedBeforeDeparture(Task task, Task departing) {
        var service = service(task);
        var leaving = service(departing);
        var since = isPruned(leaving)
                ? stack(leaving).flatMap(Stack::current).orElseThrow().at()
                : leaving.updatedAt();
        return !service.removing()
                && (service.stack().isEmpty() || !service.stack().equals(leaving.stack()))
                && service.updatedAt().isBefore(since);
    }

    private Rank rank(Task task, WrittenStorage storage) {
        return ranks.computeIfAbsent(task.spec(), _ -> new TreeMap<>())
                .computeIfAbsent(storage.name(), _ -> computeRank(task, storage));
    }

    private Rank computeRank(Task task, WrittenStorage storage) {
        var service = service(task);
        if (service.removing()) {
            return Rank.REMOVED;
        }
        var target = targetSpec(service);
        if (!task.spec().equals(target)
                && draft.state()
                        .specs()
                        .get(target)
                        .filter(spec -> !storage.isWrittenBy(spec, task.slot()))
                        .isPresent()) {
            return Rank.DEPARTING;
        }
        var fallback = stack(service).flatMap(Stack::settledBefore);
        if (isPruned(service)) {
            return fallback.flatMap(revision -> Release.key(revision, service.id()))
                            .isPresent()
                    ? Rank.FALLBACK
                    : Rank.DEPARTING;
        }
        boolean replaceable = Release.failure(service).isPresent()
                && fallback.stream()
                        .flatMap(revision -> revision.services().values().stream())
                        .anyMatch(key -> stack(service)
                                .flatMap(Stack::current)
                                .filter(current -> current.result() != StackRevision.Result.SETTLED
                                        && Release.key(current, key.service()).isEmpty())
                                .isPresent());
        return replaceable ? Rank.FAILED : Rank.CURRENT;
    }

    /**
     * The spec that the service is meant to reach. That is the spec in the stack's current revision while pre-deploy
     * commands run, and after the service has rolled back on its own; otherwise the service's own spec.
     */
    private SpecKey targetSpec(Service service) {
        return stack(service)
                .flatMap(Stack::current)
                .flatMap(revision -> Release.key(revision, service.id())
                        .filter(key -> revision.waits() || key.version().compareTo(service.version()) > 0))
                .orElse(service.spec());
    }

    private boolean isPruned(Service service) {
        return !service.preDeploy()
                && stack(service)
                        .flatMap(Stack::current)
                        .filter(revision -> Release.key(revision, service.id()).isEmpty())
                        .isPresent();
    }

    private Optional<Stack> stack(Service service) {
        return service.stack().flatMap(draft.state().stacks()::get);
    }

    private Service service(Task task) {
        return draft.state().services().get(task.service()).orElseThrow();
    }

    /**
     * The tasks that have not ended, by the storage that they write. Missing specs are skipped, because a quarantined
     * service may have lost one.
     */
    private Map<String, Map<ServiceId, List<TaskKey>>> index() {
        if (index != null) {
            return index;
        }
        var writers = new TreeMap<String, Map<ServiceId, List<TaskKey>>>();
        var state = draft.state();
        for (var service : state.services()) {
            boolean mounts = state.specs()
                    .get(service.spec())
                    .filter(spec -> !AnonymousVolumes.mounts(spec).isEmpty())
                    .isPresent();
            for (var task : state.tasks().of(service.id())) {
                if (task.alive() && (mounts || !task.version().equals(service.version()))) {
                    state.specs().get(task.spec()).stream()
                            .flatMap(spec -> WrittenStorage.of(spec, task.slot()).stream())
                            .forEach(storage -> writers.computeIfAbsent(storage.name(), _ -> new TreeMap<>())
                                    .computeIfAbsent(service.id(), _ -> new ArrayList<>())
                                    .add(task.key()));
                }
            }
        }
        index = writers;
        return writers;
    }
}
