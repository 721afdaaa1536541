package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.release.Release;
import io.stackctl.rollout.Migrations;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.TasksBySpec;
import io.stackctl.storage.WrittenStorage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the data that a release's new images may have upgraded, and that the old images could then refuse or damage. */
public final class UpgradedStorage {
    private static final Slot ANY_SLOT = new Slot.Replica(1);

    private final ClusterState state;
    private final StackRevision target;
    private final boolean presumesUnwritten;
    private final SortedMap<TaskKey, Task> presumed = new TreeMap<>();

    /**
     * @param target the revision to which the release would return
     * @param presumesUnwritten whether to answer as if every task that can be stopped to find out had ended without a write
     */
    UpgradedStorage(ClusterState state, StackRevision target, boolean presumesUnwritten) {
        this.state = state;
        this.target = target;
        this.presumesUnwritten = presumesUnwritten;
    }

    /** The new service that has taken over the data of a pruned one with another image, and does not hand it back by default. */
    public static Optional<Service> successor(Release release, ServiceSpec pruned) {
        return release.rollbackTarget()
                .filter(_ -> release.revision().result() != StackRevision.Result.SETTLED)
                .flatMap(target -> release.services()
                        .filter(live -> target.specOf(live.id()).isEmpty()
                                && release.usesDefaultAction(release.cluster().spec(live)))
                        .filter(live -> new UpgradedStorage(release.cluster(), target, false)
                                .of(live, pruned)
                                .isPresent())
                        .findFirst());
    }

    /** The storage of {@code earlier} that the service may have written with another image. */
    Optional<Mount> of(Service live, ServiceSpec earlier) {
        return atRisk(state.spec(live), earlier)
                .filter(mount -> mayBeWritten(live, earlier, mount))
                .findFirst();
    }

    /** The storage of another service's spec {@code earlier} that {@code writer} may have written with a new image. */
    Optional<Mount> sharedWith(Service writer, ServiceSpec earlier) {
        ServiceSpec current = state.spec(writer);
        ServiceSpec own = target.specOf(writer.id()).map(state::spec).orElse(earlier);
        return common(current, earlier)
                .filter(mount -> !hasSameImage(current, own) && mayBeWritten(writer, own, mount))
                .findFirst();
    }

    /** The live tasks on whose presumed end the answers so far depend. */
    List<Task> presumedUnwritten() {
        return List.copyOf(presumed.values());
    }

    /** Whether {@code planned} would give another image the data of {@code earlier}. A project's unwritten files are no data. */
    static boolean isAtRisk(ClusterState state, ServiceSpec planned, ServiceSpec earlier) {
        return atRisk(planned, earlier)
                .anyMatch(mount -> mount.place() != Mount.Place.PROJECT
                        || TasksBySpec.matching(state, earlier::keepsTasksOf)
                                .anyMatch(task -> task.shouldRun() && !mount.isOriginalFor(task)));
    }

    /** Whether these tasks of {@code spec} may have written the data of {@code earlier} with another image. For clients, which lack the state. */
    public static boolean isWrittenBy(List<Task> tasks, ServiceSpec spec, ServiceSpec earlier) {
        return atRisk(spec, earlier)
                .anyMatch(mount -> tasks.stream().anyMatch(task -> mayHaveStarted(task) && mount.mayBeWrittenBy(task)));
    }

    private static Stream<Mount> atRisk(ServiceSpec current, ServiceSpec earlier) {
        return hasSameImage(current, earlier) ? Stream.empty() : common(current, earlier);
    }

    /** The data that both specs write, unless two versions may use it. */
    private static Stream<Mount> common(ServiceSpec current, ServiceSpec earlier) {
        // A node may have found the data of an anonymous volume only after the earlier spec was stored.
        boolean sameVolumes = current.name().equals(earlier.name())
                && AnonymousVolumes.generationInNames(current) == AnonymousVolumes.generationInNames(earlier);
        return Mounts.of(current).stream()
                .filter(mount -> mount.writesData() && !mount.concurrent())
                .filter(mount -> WrittenStorage.of(current, mount, ANY_SLOT)
                        .filter(storage -> (sameVolumes && mount.place() == Mount.Place.ANONYMOUS)
                                || storage.isWrittenBy(earlier, ANY_SLOT))
                        .isPresent());
    }

    /** The task history proves the opposite only if it reaches back to the earlier image, or the service is new. */
    private boolean mayBeWritten(Service live, ServiceSpec earlier, Mount mount) {
        List<Task> tasks = state.tasks().of(live.id()).values().toList();
        boolean isNew = target.specOf(live.id()).isEmpty();
        if (tasks.isEmpty()) {
            return live.stopped() || (!isNew && state.spec(live).schedule().isEmpty());
        }
        boolean reachesBack = isNew
                || tasks.stream()
                        .anyMatch(task -> hasSameImage(state.spec(task.spec()), earlier)
                                || (mount.place() == Mount.Place.PROJECT && mount.isOriginalFor(task)));
        List<Task> started = tasks.stream()
                .filter(task -> !task.createdAt().isBefore(target.at())
                        && !hasSameImage(state.spec(task.spec()), earlier)
                        && mayHaveStarted(task))
                .toList();
        if (!reachesBack
                || (!started.isEmpty() && preDeployMayHaveWritten(live, mount))
                || SlotTasks.all(state.tasks().of(live.id())).stream()
                        .anyMatch(slot -> mayHaveDroppedWriter(slot, earlier, mount))) {
            return true;
        }
        List<Task> writers =
                started.stream().filter(task -> mayHaveWritten(task, mount)).toList();
        if (presumesUnwritten && canStopToFindOut(live, writers, mount)) {
            writers.forEach(task -> presumed.put(task.key(), task));
            return false;
        }
        return !writers.isEmpty();
    }

    /** Each replica has its own history, and a full one drops its oldest ended task. */
    private boolean mayHaveDroppedWriter(SlotTasks slot, ServiceSpec earlier, Mount mount) {
        int history = state.settings().taskHistory();
        Predicate<Task> isOld = task -> hasSameImage(state.spec(task.spec()), earlier);
        boolean isComplete = history < 0
                || slot.tasks().size() < history
                || slot.tasks().stream()
                        .anyMatch(task -> (isOld.test(task) && !task.alive())
                                || (mount.place() == Mount.Place.PROJECT && mount.isOriginalFor(task)));
        return !isComplete
                && (slot.tasks().stream().anyMatch(task -> !isOld.test(task) && mayHaveStarted(task))
                        || slot.tasks().stream().noneMatch(task -> isOld.test(task) || task.phase() == Phase.REJECTED));
    }

    /** The command runs the new image on the service's named volumes and host paths, in a service of its own. */
    private boolean preDeployMayHaveWritten(Service live, Mount mount) {
        if (state.spec(live).preDeploy().isEmpty() || mount.place() == Mount.Place.ANONYMOUS) {
            return false;
        }
        List<Task> runs = TasksBySpec.matching(
                        state, spec -> RunOnce.source(spec).equals(Optional.of(live.name())))
                .filter(task -> !task.createdAt().isBefore(target.at())
                        && state.services()
                                .get(task.service())
                                .filter(Service::preDeploy)
                                .isPresent())
                .toList();
        return runs.isEmpty() || runs.stream().anyMatch(task -> mayHaveStarted(task) && mayHaveWritten(task, mount));
    }

    private boolean mayHaveWritten(Task task, Mount mount) {
        return asMountedBy(task, mount).anyMatch(own -> own.mayBeWrittenBy(task));
    }

    private Stream<Mount> asMountedBy(Task task, Mount mount) {
        return Mounts.of(state.spec(task.spec()), task).stream()
                .filter(own -> !own.readOnly() && own.hasSameFilesAs(mount));
    }

    /**
     * A task may first write as it stops, so only its end shows whether it has. Stopping must cost no more than the rollback would:
     * it interrupts no migration, and at most one serving task, of a service that stops first anyway.
     */
    private boolean canStopToFindOut(Service live, List<Task> writers, Mount mount) {
        ServiceSpec spec = state.spec(live);
        boolean stopsFirst = spec.update().orderUnset() || spec.order(spec.update()) == Rollout.Order.STOP_FIRST;
        long serving = writers.stream()
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .count();
        return !writers.isEmpty()
                && SlotHealth.isLongRunning(spec)
                && !Migrations.isMigration(state, live)
                && serving <= (stopsFirst ? 1 : 0)
                && writers.stream()
                        .allMatch(task -> task.alive()
                                && isObserved(task)
                                && (!task.phase().started()
                                        || asMountedBy(task, mount).allMatch(own -> own.isUnchangedSoFarBy(task))));
    }

    private boolean isObserved(Task task) {
        return task.node()
                .filter(node -> Feature.OBSERVED_STORAGE.existsOn(state, node))
                .flatMap(state.nodes()::get)
                .filter(node -> node.status().state() == Node.State.READY)
                .isPresent();
    }

    /** A task that is allowed to run counts, because its node may start it before it learns of a rollback. */
    static boolean mayHaveStarted(Task task) {
        Status status = task.status();
        if (task.node().isEmpty() || task.phase() == Phase.REJECTED) {
            return false;
        }
        if (task.alive()) {
            return task.desired() != Desired.READY;
        }
        return task.phase() != Phase.SHUTDOWN
                || status.runningSince().isPresent()
                || status.exitCode().isPresent();
    }

    static boolean hasSameImage(ServiceSpec first, ServiceSpec second) {
        return first.container().image().equals(second.container().image());
    }
}
