package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.HostDestination;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RepositoryDamage;
import io.stackctl.backup.RestoreOperations;
import io.stackctl.backup.RestoreRefusal;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.MissingSourceCheck;
import io.stackctl.node.volume.manager.NodeCall;
import io.stackctl.node.volume.manager.NodeCopies;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.SuccessorImages;
import io.stackctl.node.volume.manager.VolumeListing;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.spec.Namespace;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.BackupResult;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.proto.VolumeRestore;
import io.stackctl.wire.retry.Deadline;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores volumes: downloads and verifies all backups, stops the tasks that use the volumes, swaps in the restored
 * data, and commits the result. The caller must hold the volumes' locks in {@link Reservations}.
 */
record RestoreRunner(
        VolumeNodes nodes,
        Reservations reservations,
        CompletedRestores completed,
        Operation operation,
        List<PlannedRestore> restores) {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreRunner.class);

    /** What to download. Only the first round is downloaded while the services run. */
    private record Downloads(
            List<List<PlannedRestore>> rounds, List<BackupSnapshot> snapshots, boolean skipSpaceCheck) {}

    private Downloads downloads(List<BackupSnapshot> snapshots, boolean skipSpaceCheck) {
        return new Downloads(
                HostDestination.outermostFirst(new BackupSources(operation.state()), restores),
                snapshots,
                skipSpaceCheck);
    }

    /** Fails if the restore could not begin now. */
    void check(ClusterState stateAtPlanning, List<BackupSnapshot> snapshots)
            throws StatusException, InterruptedException {
        if (RestoreOperations.begin(operation.state(), stateAtPlanning, restores)
                instanceof Outcome.Refused(var reason)) {
            throw Refusals.refused(reason);
        }
        var sources = new BackupSources(operation.state());
        for (var planned : restores) {
            MissingSourceCheck.run(operation.state(), nodes, planned.volume(), operation);
            var _ = hostPath(sources, planned, snapshot(planned, snapshots));
        }
    }

    private Optional<String> hostPath(BackupSources sources, PlannedRestore planned, BackupSnapshot snapshot)
            throws StatusException {
        try {
            return HostDestination.of(operation.state(), sources, planned, snapshot);
        } catch (RestoreRefusal refusal) {
            throw Refusals.refused(String.valueOf(refusal.getMessage()));
        }
    }

    /** Until the downloads are complete, a failure changes nothing. If it fails after that, the leader retries the restore. */
    void start(
            ClusterState stateAtPlanning, List<BackupSnapshot> snapshots, RestoreTicket ticket, boolean skipSpaceCheck)
            throws StatusException, InterruptedException {
        check(stateAtPlanning, snapshots);
        var calls = new ArrayList<NodeCall>();
        var currentGuard = new AtomicReference<AbortCheck>(operation);
        try {
            Downloads downloads = downloads(snapshots, skipSpaceCheck);
            try {
                pullImages();
                stage(
                        downloads,
                        0,
                        () -> Objects.requireNonNull(currentGuard.get()).check(),
                        calls);
                // A deploy or a prune may have happened during the download.
                pullImages();
            } catch (StatusException failure) {
                throw failure.getStatus()
                        .withDescription(
                                Operation.reason(failure) + "; this attempt changed no data and stopped no service")
                        .asException(failure.getTrailers());
            }
            operation.reportStep("Stopping the services and replacing their data");
            ticket.stopping().report(operation);
            operation.apply(
                    ticket.beginRequest(),
                    "begin the restore of " + describeVolumes(),
                    state -> RestoreOperations.begin(state, stateAtPlanning, restores));
            currentGuard.set(operation.withoutClient());
            try {
                swap(downloads, calls, ticket.commitRequest());
            } catch (StatusException failure) {
                if (failure.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                    throw failure;
                }
                requireNotCanceled();
                throw Refusals.refused(
                        Operation.reason(failure)
                                + "; the services stay stopped while the leader retries the restore, see `stackctl backup status`");
            }

        } finally {
            calls.forEach(NodeCall::close);
        }
    }

    private void pullImages() throws StatusException, InterruptedException {
        for (PlannedRestore planned : restores) {
            new SuccessorImages(operation.state(), nodes, planned.node(), operation)
                    .pull(List.of(planned.volume()), planned.restore().from(), operation::reportStep);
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
            Downloads downloads = downloads(snapshots, false);
            stage(downloads, 0, this::requireNotCanceled, calls);
            swap(downloads, calls, new RequestId(UUID.randomUUID().toString()));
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
        return planned.snapshotIn(snapshots)
                .orElseThrow(() -> Refusals.refused("the backup of volume " + planned.volume()
                        + " is no longer in the repository; restore another one"));
    }

    private void stage(Downloads downloads, int round, AbortCheck guard, List<NodeCall> calls)
            throws StatusException, InterruptedException {
        var state = operation.state();
        var users = VolumeUsers.of(state);
        var sources = new BackupSources(state);
        for (var planned : downloads.rounds().get(round)) {
            var snapshot = snapshot(planned, downloads.snapshots());
            var command = VolumeRestore.newBuilder()
                    .setRepository(OpenRepository.of(state, planned.restore().repository())
                            .access())
                    .setSnapshot(snapshot.id())
                    .setSkipSpaceCheck(downloads.skipSpaceCheck())
                    .setReportDamage(true)
                    .setBegun(planned.isIn(state))
                    .addAllNestedPaths(nestedPaths(sources, planned))
                    .setHostPath(hostPath(sources, planned, snapshot).orElse(""))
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
            if (command.getHostPath().isEmpty()) {
                // Check early: a standalone container that uses the volume would make this swap fail after others have
                // succeeded.
                var _ = NodeCopies.query(state, nodes, planned.node(), List.of(planned.volume()), false, guard);
            }
            operation.reportStep(
                    "Downloading " + planned.volume() + " on " + VolumeReasons.name(state, planned.node()));
            calls.add(nodes.open(planned.node(), VolumeCommand.newBuilder().setRestore(command), guard));
            requireIntact(planned.restore().repository(), operation.awaitResult(calls.getLast()));
        }
    }

    private List<String> nestedPaths(BackupSources sources, PlannedRestore outer) {
        Optional<Path> parent = sources.hostPath(outer.volume()).map(Path::of);
        if (parent.isEmpty()) {
            return List.of();
        }
        return restores.stream()
                .filter(other -> other.node().equals(outer.node()))
                .flatMap(other -> sources.hostPath(other.volume()).map(Path::of).stream())
                .filter(path -> path.startsWith(parent.get()) && !path.equals(parent.get()))
                .map(path -> parent.get().relativize(path).toString())
                .toList();
    }

    private void requireIntact(String repository, BackupResult download) throws StatusException, InterruptedException {
        if (!download.getDamage().isEmpty()) {
            operation.store(
                    "record the damage of repository " + repository,
                    state -> RepositoryDamage.record(state, repository, Instant.now(), download.getDamage()));
            throw Refusals.refused(download.getDamage());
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

    private void swap(Downloads downloads, List<NodeCall> calls, RequestId commit)
            throws StatusException, InterruptedException {
        var detached = operation.withoutClient();
        var deadline = Deadline.after(BackupLimits.TASK_STOP_TIMEOUT);
        while (!RestoreOperations.tasksYetToStop(operation.state(), restores).isEmpty()) {
            requireNotCanceled();
            detached.sleepBeforeNextPoll(deadline, "the tasks of " + describeVolumes() + " did not stop in time");
        }
        try (var _ = reservations.reserve(Reservations.LockSet.forSwap(restores), detached)) {
            activate(downloads, calls, commit, detached);
        }
    }

    private void activate(Downloads downloads, List<NodeCall> calls, RequestId commit, Operation detached)
            throws StatusException, InterruptedException {
        var kept = new HashMap<PlannedRestore, String>();
        for (int round = 0; round < downloads.rounds().size(); round++) {
            int first = round == 0 ? 0 : calls.size();
            if (round > 0) {
                new RestoreRunner(nodes, reservations, completed, detached, restores)
                        .stage(downloads, round, this::requireNotCanceled, calls);
            }
            // Confirms with a quorum that this manager still leads.
            detached.store("confirm the restore of " + describeVolumes(), _ -> List.of());
            requireNotCanceled();
            for (var call : calls.subList(first, calls.size())) {
                call.send(ExecInput.newBuilder().setActivate(true));
            }
            var results = calls.listIterator(first);
            for (var planned : downloads.rounds().get(round)) {
                kept.put(planned, detached.awaitResult(results.next()).getKept());
            }
        }
        detached.apply(
                commit,
                "commit the restore of " + describeVolumes(),
                state -> RestoreOperations.commit(state, restores));
        for (var planned : restores) {
            completed.add(planned, operation.state().revision(), Objects.requireNonNull(kept.get(planned)));
            LOG.info(
                    "restored {} on node {} from snapshot {}",
                    planned.volume(),
                    VolumeReasons.name(operation.state(), planned.node()),
                    planned.restore().snapshot());
        }
    }

    private String describeVolumes() {
        return "volume " + restores.getFirst().volume()
                + (restores.size() > 1 ? " and " + (restores.size() - 1) + " more" : "");
    }
}
