package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RestoreOperations;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.NodeCall;
import io.stackctl.node.volume.manager.NodeCopies;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.VolumeListing;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.proto.VolumeRestore;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores volumes: downloads and verifies all backups, stops the tasks that use the volumes, swaps in the restored
 * data, and commits the result. The caller must hold the volumes' locks in {@link Reservations}.
 */
record RestoreRunner(VolumeNodes nodes, Reservations reservations, Operation operation, List<PlannedRestore> restores) {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreRunner.class);

    /**
     * Until the downloads are complete, a failure changes nothing. If it fails after that, the leader retries the
     * restore.
     */
    void start(ClusterState stateAtPlanning, List<BackupSnapshot> snapshots)
            throws StatusException, InterruptedException {
        if (RestoreOperations.begin(operation.state(), stateAtPlanning, restores)
                instanceof Outcome.Refused(var reason)) {
            throw Refusals.refused(reason);
        }
        var calls = new ArrayList<NodeCall>();
        var currentGuard = new AtomicReference<AbortCheck>(operation);
        try {
            stage(snapshots, () -> Objects.requireNonNull(currentGuard.get()).check(), calls);
            operation.reportStep("Stopping the services and replacing their data");
            operation.apply(
                    "begin the restore of " + describeVolumes(),
                    state -> RestoreOperations.begin(state, stateAtPlanning, restores));
            currentGuard.set(operation.withoutClient());
            List<String> results;
            try {
                results = swap(calls);
            } catch (StatusException failure) {
                requireNotCanceled();
                throw Refusals.refused(
                        Operation.reason(failure)
                                + "; the services stay stopped while the leader retries the restore, see `stackctl backup status`");
            }
            for (var result : results) {
                operation.reportCommitted(result);
            }
        } finally {
            calls.forEach(NodeCall::close);
        }
    }

    /** Completes the unfinished restores that the cluster state records. */
    void resume() throws StatusException, InterruptedException {
        var calls = new ArrayList<NodeCall>();
        try {
            var snapshots = new ArrayList<BackupSnapshot>();
            for (var name : restores.stream()
                    .map(planned -> planned.restore().repository())
                    .distinct()
                    .toList()) {
                snapshots.addAll(OpenRepository.of(operation.state(), name).snapshots(this::requireNotCanceled));
            }
            stage(snapshots, this::requireNotCanceled, calls);
            var _ = swap(calls);
        } catch (StatusException failure) {
            LOG.warn(
                    "cannot restore {}: {}", describeVolumes(), BackupSchedule.errorSummary(Operation.reason(failure)));
            operation.store(
                    "record the restore of " + describeVolumes(),
                    state -> RestoreOperations.recordFailure(state, restores, Operation.reason(failure)));
            throw failure;
        } finally {
            calls.forEach(NodeCall::close);
        }
    }

    private void requireNotCanceled() throws StatusException {
        operation.withoutClient().check();
        if (!restores.stream().allMatch(planned -> planned.isIn(operation.state()))) {
            throw Refusals.refused("the restore was canceled");
        }
    }

    static BackupSnapshot snapshot(PlannedRestore planned, List<BackupSnapshot> snapshots) throws StatusException {
        return snapshots.stream()
                .filter(snapshot -> snapshot.id().equals(planned.restore().snapshot()))
                .findFirst()
                .orElseThrow(() -> Refusals.refused("the backup of volume " + planned.volume()
                        + " is no longer in the repository; restore another one"));
    }

    static String describe(ClusterState state, PlannedRestore planned, BackupSnapshot snapshot) {
        return planned.volume() + " on " + VolumeReasons.name(state, planned.node()) + " from backup "
                + snapshot.backupId()
                + " of " + snapshot.time().truncatedTo(ChronoUnit.SECONDS)
                + (snapshot.live() ? ", which was taken without a pause and may be inconsistent" : "");
    }

    private void stage(List<BackupSnapshot> snapshots, AbortCheck guard, List<NodeCall> calls)
            throws StatusException, InterruptedException {
        var state = operation.state();
        var users = VolumeUsers.of(state);
        for (var planned : restores) {
            var snapshot = snapshot(planned, snapshots);
            var command = VolumeRestore.newBuilder()
                    .setRepository(OpenRepository.of(state, planned.restore().repository())
                            .access())
                    .setSnapshot(snapshot.id())
                    .addAllTags(snapshot.tags())
                    .setDirectory(planned.restore().directory())
                    .setName(Refusals.requireValidName(planned.volume()));
            VolumeListing.mounts(users, planned.volume())
                    .findFirst()
                    .ifPresentOrElse(
                            mount -> command.addAllLabels(Pairs.toMessages(mount.labels()))
                                    .addAllOptions(Pairs.toMessages(
                                            mount.effectiveDriver().options())),
                            () -> stack(planned, snapshot)
                                    .ifPresent(stack -> command.addAllLabels(
                                            Pairs.toMessages(new TreeMap<>(Map.of(Namespace.LABEL, stack))))));
            // Check early: a standalone container that uses the volume would make this swap fail after others have
            // succeeded.
            var _ = NodeCopies.query(state, nodes, planned.node(), List.of(planned.volume()), false, guard);
            operation.reportStep("Downloading " + describe(state, planned, snapshot));
            calls.add(nodes.open(planned.node(), VolumeCommand.newBuilder().setRestore(command), guard));
            var _ = operation.awaitResult(calls.getLast());
        }
    }

    /**
     * Derives the restored volume's stack from its name. For example, if {@code shop_data} of stack {@code shop} is
     * restored as {@code test_data}, the stack is {@code test}.
     */
    private static Optional<String> stack(PlannedRestore planned, BackupSnapshot snapshot) {
        var directory = planned.restore().directory();
        return snapshot.stacks().stream()
                .filter(stack -> directory.startsWith(stack + "_")
                        && planned.volume().endsWith(directory.substring(stack.length())))
                .findFirst()
                .map(stack ->
                        planned.volume().substring(0, planned.volume().length() - directory.length() + stack.length()));
    }

    private List<String> swap(List<NodeCall> calls) throws StatusException, InterruptedException {
        var detached = operation.withoutClient();
        long deadline = System.nanoTime() + BackupLimits.TASK_STOP_TIMEOUT.toNanos();
        while (!RestoreOperations.tasksYetToStop(operation.state(), restores).isEmpty()) {
            requireNotCanceled();
            detached.sleepBeforeNextPoll(deadline, "the tasks of " + describeVolumes() + " did not stop in time");
        }
        try (var _ = reservations.reserve(Reservations.LockSet.forSwap(restores), detached)) {
            return activate(calls, detached);
        }
    }

    private List<String> activate(List<NodeCall> calls, Operation detached)
            throws StatusException, InterruptedException {
        // Confirms with a quorum that this manager still leads.
        detached.store("confirm the restore of " + describeVolumes(), _ -> List.of());
        requireNotCanceled();
        for (var call : calls) {
            call.send(ExecInput.newBuilder().setActivate(true));
        }
        var results = new ArrayList<String>();
        for (int index = 0; index < calls.size(); index++) {
            var planned = restores.get(index);
            var replacedVolume = detached.awaitResult(calls.get(index)).getKept();
            var hostname = VolumeReasons.name(operation.state(), planned.node());
            results.add("Restored " + planned.volume() + " on node " + hostname
                    + (replacedVolume.isEmpty()
                            ? ""
                            : ". The previous data is kept until you run: stackctl volume rm --node " + hostname + " "
                                    + replacedVolume));
        }
        detached.apply(
                "commit the restore of " + describeVolumes(), state -> RestoreOperations.commit(state, restores));
        results.forEach(result -> LOG.info("{}", result));
        return results;
    }

    /**
     * Waits until the slots that mount the volumes have running tasks. A service that waits for another volume only
     * causes a warning.
     */
    void awaitServices() throws StatusException, InterruptedException {
        var state = operation.state();
        var users = VolumeUsers.of(state);
        var names = restores.stream()
                .flatMap(planned -> users.of(planned.volume()).stream())
                .map(VolumeUsers.User::spec)
                .filter(spec -> !VolumeMount.isOneOff(spec))
                .map(ServiceSpec::name)
                .toList();
        long deadline = System.nanoTime() + BackupLimits.SERVICE_START_TIMEOUT.toNanos();
        for (var service : state.services()) {
            if (!names.contains(service.name())
                    || service.removing()
                    || ProjectLifecycle.isOneShot(state.spec(service))) {
                continue;
            }
            if (service.stopped() || state.tasks().of(service.id()).values().noneMatch(Task::occupiesSlot)) {
                operation.warn("service " + service.name() + " was not running; start it with `stackctl start "
                        + service.name() + "`");
                continue;
            }
            operation.reportStep("Starting " + service.name());
            var failure = "the data is restored, but service " + service.name()
                    + " is not running; see `stackctl service ps " + service.name() + "`";
            while (!hasStarted(service, failure)) {
                operation.sleepBeforeNextPoll(deadline, failure);
            }
        }
    }

    private boolean hasStarted(Service service, String failure) throws StatusException, InterruptedException {
        var tasks = operation
                .state()
                .tasks()
                .of(service.id())
                .values()
                .filter(Task::occupiesSlot)
                .toList();
        if (tasks.isEmpty()) {
            throw Refusals.refused(failure);
        }
        var starting = tasks.stream()
                .filter(task -> task.phase() != Phase.RUNNING
                        && !(task.node().isPresent() && VolumeOperations.isLost(operation.state(), task)))
                .toList();
        var waitReasons = starting.stream()
                .filter(task -> !waitsForRestoredVolume(task))
                .flatMap(task -> task.volumeWait().stream())
                .toList();
        if (!waitReasons.isEmpty() && waitReasons.size() == starting.size()) {
            operation.warn("service " + service.name() + " still waits: " + waitReasons.getFirst());
        }
        return waitReasons.size() == starting.size();
    }

    /** A task keeps this reason after the restore is committed, until the scheduler's next pass. */
    private boolean waitsForRestoredVolume(Task task) {
        return task.waitReason().orElse(null) instanceof WaitReason.Restore restore
                && restores.stream().anyMatch(planned -> planned.volume().equals(restore.volume()));
    }

    private String describeVolumes() {
        return "volume " + restores.getFirst().volume()
                + (restores.size() > 1 ? " and " + (restores.size() - 1) + " more" : "");
    }
}
