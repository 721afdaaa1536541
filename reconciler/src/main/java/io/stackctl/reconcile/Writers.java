package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.plan.UpgradedStorage;
import io.stackctl.reconcile.WriterRanks.Rank;
import io.stackctl.release.Release;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.TasksBySpec;
import io.stackctl.storage.WrittenStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two services from writing the same storage at once while one of them takes it over from the other. Their tasks are
 * then {@linkplain #areRivals rivals}. A task never starts while a rival may run, and the one with the higher {@link Rank}
 * gets the storage. An instance is valid for one stage.
 */
final class Writers {
    /** A task's use of one storage. */
    private record Writer(Task task, WrittenStorage storage, Rank rank) {
        boolean outranks(Writer other) {
            return rank.compareTo(other.rank) > 0;
        }

        boolean isDeparting() {
            return rank.isDeparting();
        }
    }

    private final TickDraft draft;
    private final WriterRanks ranks;
    private final Map<ServiceId, Map<String, Boolean>> departures = new TreeMap<>();
    private @Nullable Map<String, Map<ServiceId, List<TaskKey>>> liveTasksByStorage;

    Writers(TickDraft draft) {
        this.draft = draft;
        this.ranks = new WriterRanks(draft);
    }

    /** Why the task must not start yet; empty if no rival is in its way. */
    Optional<WaitReason> waitReason(Task task) {
        for (Writer own : writers(task)) {
            Optional<Writer> blocker = findBlocker(own);
            if (blocker.isPresent()) {
                String writer = service(blocker.get()).name();
                return Optional.of(new WaitReason.Storage(own.storage().description(), writer));
            }
            if (own.rank() == Rank.FALLBACK) {
                Optional<Service> successor = Release.of(draft.state(), service(own))
                        .flatMap(release -> UpgradedStorage.successor(release, draft.spec(task)));
                if (successor.isPresent()) {
                    return Optional.of(new WaitReason.Storage(
                            own.storage().description(), successor.get().name()));
                }
            }
        }
        return Optional.empty();
    }

    /** The rival that {@link #waitReason} describes. */
    Optional<Task> blockingTask(Task task) {
        return writers(task).stream()
                .flatMap(own -> findBlocker(own).stream())
                .map(Writer::task)
                .findFirst();
    }

    private Optional<Writer> findBlocker(Writer own) {
        return findRival(own, rival -> mayRun(rival.task()) || (rival.outranks(own) && isAboutToRun(rival.task())));
    }

    /** Whether the task must stop for a rival. It keeps running if, for example, the rival's image is missing. */
    boolean mustYield(Task task) {
        for (Writer own : writers(task)) {
            Optional<Writer> successor =
                    findRival(own, rival -> rival.outranks(own) && waitsOnlyForStorage(rival.task()));
            if (successor.isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a rival may ever outrank the task while its service and stack stay as they are. */
    boolean mayLoseStorage(Task task) {
        for (Writer writer : writers(task)) {
            if (writer.rank() != Rank.CURRENT) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayRun(Task task) {
        return task.desired() != Desired.READY
                && (task.shouldRun() || task.node().isPresent());
    }

    /** Includes a pending restart, so that a rival does not take the storage between two attempts. */
    private static boolean isAboutToRun(Task task) {
        return task.occupiesSlot()
                && (task.phase() == Phase.READY || task.after().isPresent());
    }

    private static boolean waitsOnlyForStorage(Task task) {
        return task.desired() == Desired.READY
                && task.phase() == Phase.READY
                && task.waitsFor(WaitReason.Storage.class);
    }

    private Optional<Writer> findRival(Writer own, Predicate<Writer> matches) {
        WrittenStorage storage = own.storage();
        for (Map.Entry<ServiceId, List<TaskKey>> entry :
                liveTasksWriting(storage).entrySet()) {
            if (entry.getKey().equals(own.task().service())) {
                continue;
            }
            if (!own.isDeparting() && !anyDeparting(entry.getKey(), entry.getValue(), storage)) {
                continue; // Avoids comparing every pair of tasks of services that simply share the storage.
            }
            for (TaskKey key : entry.getValue()) {
                Optional<Writer> other = findWriter(key, storage);
                if (other.isPresent() && areRivals(own, other.get()) && matches.test(other.get())) {
                    return other;
                }
            }
        }
        return Optional.empty();
    }

    /** Whether two writers of different services must not run at the same time. */
    private boolean areRivals(Writer own, Writer other) {
        if (!own.isDeparting() && !other.isDeparting()) {
            return false;
        }
        if (!mayAccessSameData(own, other)) {
            return false;
        }
        if (takesOverStartFirst(own) || takesOverStartFirst(other)) {
            return false;
        }
        if (sharedBeforeDeparture(own, other) || sharedBeforeDeparture(other, own)) {
            return false;
        }
        if (own.rank() == Rank.REMOVED || other.rank() == Rank.REMOVED) {
            return true;
        }
        return !isOneOff(own) && !isOneOff(other) && !areDeclaredTogether(own, other);
    }

    private boolean mayAccessSameData(Writer own, Writer other) {
        Optional<NodeId> ownNode = own.task().node();
        Optional<NodeId> otherNode = other.task().node();
        if (ownNode.isEmpty() || otherNode.isEmpty() || ownNode.equals(otherNode)) {
            return true;
        }
        if (draft.isLost(otherNode)) {
            return false; // It is ignored, as it is when a slot's task is replaced.
        }
        return !own.storage().local() || engineReportsSharedVolume(own) || engineReportsSharedVolume(other);
    }

    private boolean engineReportsSharedVolume(Writer writer) {
        Optional<Node> node = writer.task().node().flatMap(draft.state().nodes()::get);
        Optional<Node.Engine> engine = node.flatMap(found -> found.description().engine());
        return engine.isPresent()
                && engine.get().sharedVolumes().contains(writer.storage().name());
    }

    /** A service with start-first updates accepts two writers at once. */
    private boolean takesOverStartFirst(Writer writer) {
        ServiceSpec spec = draft.spec(writer.task());
        return !writer.isDeparting() && !spec.mode().job() && spec.order(spec.update()) == Rollout.Order.START_FIRST;
    }

    /** Whether {@code leaving} departs, and {@code outsider} already shared the storage from outside its stack. */
    private boolean sharedBeforeDeparture(Writer leaving, Writer outsider) {
        Service service = service(outsider);
        if (!leaving.isDeparting() || service.removing()) {
            return false;
        }
        boolean sameStack = service.stack().isPresent()
                && service.stack().equals(service(leaving).stack());
        return !sameStack && service.updatedAt().isBefore(ranks.departureTime(service(leaving)));
    }

    /** A pre-deploy or {@code stackctl run} task is meant to run alongside the service's running tasks. */
    private boolean isOneOff(Writer writer) {
        return RunOnce.source(draft.spec(writer.task())).isPresent();
    }

    /** Whether the stack's current or last settled revision has both as writers. */
    private boolean areDeclaredTogether(Writer own, Writer other) {
        Optional<Stack> stack = service(own).stack().flatMap(draft.state().stacks()::get);
        Predicate<StackRevision> declaresBoth = revision -> declares(revision, own) && declares(revision, other);
        return stack.flatMap(Stack::current).filter(declaresBoth).isPresent()
                || stack.flatMap(Stack::settledBefore).filter(declaresBoth).isPresent();
    }

    private boolean declares(StackRevision revision, Writer writer) {
        Task task = writer.task();
        Optional<ServiceSpec> spec =
                Release.key(revision, task.service()).flatMap(draft.state().specs()::get);
        return spec.isPresent() && writer.storage().isWrittenBy(spec.get(), task.slot());
    }

    private boolean anyDeparting(ServiceId service, List<TaskKey> tasks, WrittenStorage storage) {
        Predicate<TaskKey> departs =
                key -> findWriter(key, storage).filter(Writer::isDeparting).isPresent();
        Map<String, Boolean> byStorage = departures.computeIfAbsent(service, _ -> new TreeMap<>());
        return byStorage.computeIfAbsent(storage.name(), _ -> tasks.stream().anyMatch(departs));
    }

    /** One for each storage that the task writes. */
    private List<Writer> writers(Task task) {
        List<Writer> writers = new ArrayList<>();
        for (WrittenStorage storage : WrittenStorage.of(draft.spec(task), task.slot())) {
            writers.add(new Writer(task, storage, ranks.of(task, storage)));
        }
        return writers;
    }

    private Optional<Writer> findWriter(TaskKey key, WrittenStorage storage) {
        return draft.state().tasks().get(key).map(task -> new Writer(task, storage, ranks.of(task, storage)));
    }

    private Service service(Writer writer) {
        return draft.state().services().get(writer.task().service()).orElseThrow();
    }

    private Map<ServiceId, List<TaskKey>> liveTasksWriting(WrittenStorage storage) {
        if (liveTasksByStorage == null) {
            liveTasksByStorage = indexLiveTasks(draft.state());
        }
        return liveTasksByStorage.getOrDefault(storage.name(), Immutable.emptyMap());
    }

    /** Missing specs are skipped, because a quarantined service may have lost one. */
    private static Map<String, Map<ServiceId, List<TaskKey>>> indexLiveTasks(ClusterState state) {
        Map<String, Map<ServiceId, List<TaskKey>>> index = new TreeMap<>();
        var withMounts = TasksBySpec.matching(
                state, spec -> !AnonymousVolumes.mounts(spec).isEmpty());
        for (Task task : withMounts.toList()) {
            if (!task.alive() || !state.services().contains(task.service())) {
                continue;
            }
            for (WrittenStorage storage : WrittenStorage.of(state.spec(task.spec()), task.slot())) {
                index.computeIfAbsent(storage.name(), _ -> new TreeMap<>())
                        .computeIfAbsent(task.service(), _ -> new ArrayList<>())
                        .add(task.key());
            }
        }
        return index;
    }
}
