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
import io.stackctl.node.volume.manager.Guard;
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

/** Restores volumes: download and verify all of them, stop their tasks, swap, commit. The caller holds the reservation. */
record RestoreRunner(VolumeNodes nodes, Reservations reservations, Operation operation, List<PlannedRestore> restores) {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreRunner.class);

    /** Until the downloads are complete, a failure changes nothing. After that, the leader resumes the restore. */
    void start(ClusterState planned, List<BackupSnapshot> snapshots) throws StatusException, InterruptedException {
        if (RestoreOperations.begin(operation.state(), planned, restores) instanceof Outcome.Refused(var why)) {
            throw Refusals.refused(why);
        }
        var calls = new ArrayList<NodeCall>();
        var current = new AtomicReference<Guard>(operation);
        try {
            stage(snapshots, () -> Objects.requireNonNull(current.get()).check(), calls);
            operation.step("Stopping the services and replacing their data");
            operation.apply(
                    "begin the restore of " + names(), state -> RestoreOperations.begin(state, planned, restores));
            current.set(operation.withoutClient());
            List<String> results;
            try {
                results = swap(calls);
            } catch (StatusException failure) {
                requireWanted();
                throw Refusals.refused(
                        Operation.reason(failure)
                                + "; the services stay stopped while the leader retries the restore, see `stackctl backup status`");
            }
            for (var result : results) {
                operation.committed(result);
            }
        } finally {
            calls.forEach(NodeCall::close);
        }
    }

    /** Completes restores that are in the state. */
    void resume() throws StatusException, InterruptedException {
        var calls = new ArrayList<NodeCall>();
        try {
            var snapshots = new ArrayList<BackupSnapshot>();
            for (var name : restores.stream()
                    .map(one -> one.restore().repository())
                    .distinct()
                    .toList()) {
                snapshots.addAll(OpenRepository.of(operation.state(), name).snapshots(this::requireWanted));
            }
            stage(snapshots, this::requireWanted, calls);
            var _ = swap(calls);
        } catch (StatusException failure) {
            LOG.warn("cannot restore {}: {}", names(), BackupSchedule.summary(Operation.reason(failure)));
            operation.store(
                    "record the restore of " + names(),
                    state -> RestoreOperations.failed(state, restores, Operation.reason(failure)));
            throw failure;
        } finally {
            calls.forEach(NodeCall::close);
        }
    }

    private void requireWanted() throws StatusException {
        operation.withoutClient().check();
        if (!restores.stream().allMatch(one -> one.isIn(operation.state()))) {
            throw Refusals.refused("the restore was canceled");
        }
    }

    static BackupSnapshot snapshot(PlannedRestore one, List<BackupSnapshot> snapshots) throws StatusException {
        return snapshots.stream()
                .filter(snapshot -> snapshot.id().equals(one.restore().snapshot()))
                .findFirst()
                .orElseThrow(() -> Refusals.refused("the backup of volume " + one.volume()
                        + " is no longer in the repository; restore another one"));
    }

    static String describe(ClusterState state, PlannedRestore one, BackupSnapshot snapshot) {
        return one.volume() + " on " + VolumeReasons.name(state, one.node()) + " from backup " + snapshot.backup()
                + " of " + snapshot.time().truncatedTo(ChronoUnit.SECONDS)
                + (snapshot.live() ? ", which was taken without a pause and may be inconsistent" : "");
    }

    private void stage(List<BackupSnapshot> snapshots, Guard guard, List<NodeCall> calls)
            throws StatusException, InterruptedException {
        var state = operation.state();
        var users = VolumeUsers.of(state);
        for (var one : restores) {
            var snapshot = snapshot(one, snapshots);
            var command = VolumeRestore.newBuilder()
                    .setRepository(
                            OpenRepository.of(state, one.restore().repository()).access())
                    .setSnapshot(snapshot.id())
                    .addAllTags(snapshot.tags())
                    .setDirectory(one.restore().directory())
                    .setName(Refusals.validName(one.volume()));
            VolumeListing.mounts(users, one.volume())
                    .findFirst()
                    .ifPresentOrElse(
                            mount -> command.addAllLabels(Pairs.toMessages(mount.labels()))
                                    .addAllOptions(
                                            Pairs.toMessages(mount.maker().options())),
                            () -> stack(one, snapshot)
                                    .ifPresent(stack -> command.addAllLabels(
                                            Pairs.toMessages(new TreeMap<>(Map.of(Namespace.LABEL, stack))))));
            // A container that is not a task would make this swap fail after others have succeeded.
            var _ = NodeCopies.query(state, nodes, one.node(), List.of(one.volume()), false, guard);
            operation.step("Downloading " + describe(state, one, snapshot));
            calls.add(nodes.open(one.node(), VolumeCommand.newBuilder().setRestore(command), guard));
            var _ = operation.result(calls.getLast());
        }
    }

    /** The stack that a volume is named after, which has the place of the backup's stack in its name. */
    private static Optional<String> stack(PlannedRestore one, BackupSnapshot snapshot) {
        var saved = one.restore().directory();
        return snapshot.stacks().stream()
                .filter(stack ->
                        saved.startsWith(stack + "_") && one.volume().endsWith(saved.substring(stack.length())))
                .findFirst()
                .map(stack -> one.volume().substring(0, one.volume().length() - saved.length() + stack.length()));
    }

    private List<String> swap(List<NodeCall> calls) throws StatusException, InterruptedException {
        var detached = operation.withoutClient();
        long end = System.nanoTime() + BackupLimits.TASKS.toNanos();
        while (!RestoreOperations.stopping(operation.state(), restores).isEmpty()) {
            requireWanted();
            detached.pause(end, "the tasks of " + names() + " did not stop in time");
        }
        try (var _ = reservations.reserve(Reservations.Needs.toSwap(restores), detached)) {
            return activate(calls, detached);
        }
    }

    private List<String> activate(List<NodeCall> calls, Operation detached)
            throws StatusException, InterruptedException {
        // Confirms with a quorum that this manager still leads.
        detached.store("confirm the restore of " + names(), _ -> List.of());
        requireWanted();
        for (var call : calls) {
            call.send(ExecInput.newBuilder().setActivate(true));
        }
        var results = new ArrayList<String>();
        for (int index = 0; index < calls.size(); index++) {
            var one = restores.get(index);
            var kept = detached.result(calls.get(index)).getKept();
            var hostname = VolumeReasons.name(operation.state(), one.node());
            results.add("Restored " + one.volume() + " on node " + hostname
                    + (kept.isEmpty()
                            ? ""
                            : ". The data that it replaced stays until you run: stackctl volume rm --node " + hostname
                                    + " " + kept));
        }
        detached.apply("commit the restore of " + names(), state -> RestoreOperations.commit(state, restores));
        results.forEach(result -> LOG.info("{}", result));
        return results;
    }

    /** Waits until the slots that mount the volumes have running tasks. One that waits for other data is only reported. */
    void awaitServices() throws StatusException, InterruptedException {
        var since = operation.state();
        var users = VolumeUsers.of(since);
        var names = restores.stream()
                .flatMap(one -> users.of(one.volume()).stream())
                .map(VolumeUsers.User::spec)
                .filter(spec -> !VolumeMount.isOneOff(spec))
                .map(ServiceSpec::name)
                .toList();
        long end = System.nanoTime() + BackupLimits.STARTING.toNanos();
        for (var service : since.services()) {
            if (!names.contains(service.name())
                    || service.removing()
                    || ProjectLifecycle.isOneShot(since.spec(service))) {
                continue;
            }
            if (service.stopped() || since.tasks().of(service.id()).values().noneMatch(Task::staying)) {
                operation.warn("service " + service.name() + " was not running; start it with `stackctl start "
                        + service.name() + "`");
                continue;
            }
            operation.step("Starting " + service.name());
            var failure = "the data is restored, but service " + service.name()
                    + " is not running; see `stackctl service ps " + service.name() + "`";
            while (!hasStarted(service, failure)) {
                operation.pause(end, failure);
            }
        }
    }

    private boolean hasStarted(Service service, String failure) throws StatusException, InterruptedException {
        var tasks = operation
                .state()
                .tasks()
                .of(service.id())
                .values()
                .filter(Task::staying)
                .toList();
        if (tasks.isEmpty()) {
            throw Refusals.refused(failure);
        }
        var starting = tasks.stream()
                .filter(task -> task.phase() != Phase.RUNNING
                        && !(task.node().isPresent() && VolumeOperations.lost(operation.state(), task)))
                .toList();
        var waits = starting.stream()
                .flatMap(task -> task.volumeWait().stream())
                .filter(why -> restores.stream()
                        .noneMatch(one -> why.startsWith(VolumeReasons.restoring(one.volume(), one.restore()))))
                .toList();
        if (!waits.isEmpty() && waits.size() == starting.size()) {
            operation.warn("service " + service.name() + " still waits: " + waits.getFirst());
        }
        return waits.size() == starting.size();
    }

    private String names() {
        return "volume " + restores.getFirst().volume()
                + (restores.size() > 1 ? " and " + (restores.size() - 1) + " more" : "");
    }
}
