package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.backup.manager.Reservations.LockSet;
import io.stackctl.node.control.leader.LeaderTerm;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.ChangeVolumes;
import io.stackctl.node.volume.manager.ClientProgress;
import io.stackctl.node.volume.manager.NodeCall;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.wire.proto.BackupProgress;
import io.stackctl.wire.proto.BackupResult;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One backup operation on the leader. It is aborted when its client disconnects, this manager's term as leader ends,
 * or a repository that it has reserved is removed.
 */
record Operation(Publisher publisher, LeaderTerm term, Optional<ClientProgress> client, List<Held> held)
        implements AbortCheck {
    private static final Logger LOG = LoggerFactory.getLogger(Operation.class);

    /** A reservation, with those of its repositories that existed when it was made. */
    record Held(Reservation<LockSet> reservation, List<String> repositories) {}

    static Operation begin(Publisher publisher, ControlLoop loop, Optional<ClientProgress> client) {
        return begin(publisher, LeaderTerm.of(loop), client);
    }

    static Operation begin(Publisher publisher, LeaderTerm term, Optional<ClientProgress> client) {
        return new Operation(publisher, term, client, new CopyOnWriteArrayList<>());
    }

    /** Returns this operation without its client, for steps that must complete even if the client disconnects. */
    Operation withoutClient() {
        return new Operation(publisher, term, Optional.empty(), held);
    }

    /** Returns an operation for concurrent work, which has its own reservations and reports in the background. */
    Operation fork() {
        return new Operation(publisher, term, client.map(ClientProgress::inBackground), new CopyOnWriteArrayList<>());
    }

    void hold(Reservation<LockSet> reservation) {
        held.removeIf(earlier -> earlier.reservation().isClosed());
        held.add(new Held(reservation, existing(reservation.claim().repositories())));
    }

    /** See {@link Reservations#giveWay}. */
    void giveWay() {
        held.forEach(entry -> Reservations.giveWay(entry.reservation()));
    }

    List<String> existing(List<String> repositories) {
        return repositories.stream()
                .filter(state().backupRepositories()::contains)
                .toList();
    }

    void requireNotRemoved(List<String> repositories) throws StatusException {
        for (String name : repositories) {
            if (!state().backupRepositories().contains(name)) {
                throw Refusals.refused("repository " + name + " was removed from the cluster");
            }
        }
    }

    ClusterState state() {
        return publisher.state();
    }

    @Override
    public void check() throws StatusException {
        if (!term.isCurrent()) {
            throw Status.UNAVAILABLE
                    .withDescription(Replies.unknownOutcome("the leader has changed"))
                    .asException();
        }
        if (client.isPresent()) {
            client.get().check();
        }
        for (Held entry : held) {
            if (!entry.reservation().isClosed()) {
                requireNotRemoved(entry.repositories());
            }
        }
    }

    void reportStep(String text) throws StatusException, InterruptedException {
        if (client.isPresent()) {
            client.get().reportStep(text);
        }
    }

    void warn(String text) throws StatusException, InterruptedException {
        if (client.isPresent()) {
            client.get().warn(text);
        } else {
            LOG.warn("{}", BackupSchedule.errorSummary(text));
        }
    }

    void reportCommitted(String text) throws StatusException, InterruptedException {
        if (client.isPresent()) {
            client.get().reportCommitted(text);
        }
    }

    /** Commits the changes, and waits until {@link #state} has them. */
    void apply(String reason, Function<ClusterState, Outcome> change) throws StatusException, InterruptedException {
        apply(new RequestId(UUID.randomUUID().toString()), reason, change);
    }

    void apply(RequestId id, String reason, Function<ClusterState, Outcome> change)
            throws StatusException, InterruptedException {
        var detached = withoutClient();
        detached.check();
        var revision = new ChangeVolumes(id, reason, (state, _) -> change.apply(state)).apply(term.loop());
        detached.await(() -> state().revision().compareTo(revision) >= 0, "the cluster did not respond in time");
    }

    void store(String reason, Function<ClusterState, List<Change>> changes)
            throws StatusException, InterruptedException {
        apply(reason, changes.andThen(Outcome.Accepted::new));
    }

    void await(BooleanSupplier condition, String timeoutMessage) throws StatusException, InterruptedException {
        var deadline = Deadline.after(BackupLimits.TASK_STOP_TIMEOUT);
        while (!condition.getAsBoolean()) {
            sleepBeforeNextPoll(deadline, timeoutMessage);
        }
    }

    void sleepBeforeNextPoll(Deadline deadline, String timeoutMessage) throws StatusException, InterruptedException {
        check();
        if (deadline.hasExpired()) {
            throw Refusals.refused(timeoutMessage);
        }
        TimeUnit.NANOSECONDS.sleep(BackupLimits.POLL_INTERVAL.toNanos());
    }

    void reportCopied(long bytes, long expected) throws InterruptedException {
        if (client.isPresent() && bytes > 0) {
            client.get().reportCopied(bytes, expected);
        }
    }

    private void reportPhase(BackupProgress.Phase phase) throws StatusException, InterruptedException {
        switch (phase) {
            case COPYING -> reportStep("  Copying changed files on the node");
            case UPLOADING -> reportStep("  Uploading to the repository");
            case UNSPECIFIED, UNRECOGNIZED -> {}
        }
    }

    /** Waits for a node's backup result, and forwards its progress and warnings. */
    BackupResult awaitResult(NodeCall call) throws StatusException, InterruptedException {
        return awaitResult(call, _ -> {});
    }

    BackupResult awaitResult(NodeCall call, Consumer<ExecOutput> heartbeats)
            throws StatusException, InterruptedException {
        var output = call.next();
        var phase = BackupProgress.Phase.UNSPECIFIED;
        while (!output.hasBackup()) {
            heartbeats.accept(output);
            BackupProgress progress = output.getBackupProgress();
            if (progress.getPhase() != phase) {
                phase = progress.getPhase();
                reportPhase(phase);
            }
            reportCopied(output.getCopied(), progress.getExpected());
            output = call.next();
        }
        for (var warning : output.getBackup().getWarningsList()) {
            warn(warning);
        }
        return output.getBackup();
    }

    static String reason(StatusException failure) {
        return Objects.requireNonNullElse(
                failure.getStatus().getDescription(),
                failure.getStatus().getCode().name());
    }
}
