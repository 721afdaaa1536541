package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.ChangeVolumes;
import io.stackctl.node.volume.manager.ClientProgress;
import io.stackctl.node.volume.manager.NodeCall;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.wire.proto.BackupProgress;
import io.stackctl.wire.proto.BackupResult;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One backup operation on the leader. It is aborted when its client disconnects or this manager's term as leader ends.
 */
record Operation(Publisher publisher, ControlLoop loop, OptionalLong term, Optional<ClientProgress> client)
        implements AbortCheck {
    private static final Logger LOG = LoggerFactory.getLogger(Operation.class);

    static Operation begin(Publisher publisher, ControlLoop loop, Optional<ClientProgress> client) {
        return new Operation(publisher, loop, loop.leaderTerm(), client);
    }

    /** Returns this operation without its client, for steps that must complete even if the client disconnects. */
    Operation withoutClient() {
        return new Operation(publisher, loop, term, Optional.empty());
    }

    Operation withClient(ClientProgress progress) {
        return new Operation(publisher, loop, term, Optional.of(progress));
    }

    ClusterState state() {
        return publisher.state();
    }

    @Override
    public void check() throws StatusException {
        if (term.isEmpty() || !loop.leaderTerm().equals(term)) {
            throw Status.UNAVAILABLE
                    .withDescription(Replies.unknownOutcome("the leader has changed"))
                    .asException();
        }
        if (client.isPresent()) {
            client.get().check();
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
        var revision = new ChangeVolumes(id, reason, (state, _) -> change.apply(state)).apply(loop);
        detached.await(() -> state().revision().compareTo(revision) >= 0, "the cluster did not respond in time");
    }

    void store(String reason, Function<ClusterState, List<Change>> changes)
            throws StatusException, InterruptedException {
        apply(reason, changes.andThen(Outcome.Accepted::new));
    }

    void await(BooleanSupplier condition, String timeoutMessage) throws StatusException, InterruptedException {
        long deadline = System.nanoTime() + BackupLimits.TASK_STOP_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            sleepBeforeNextPoll(deadline, timeoutMessage);
        }
    }

    void sleepBeforeNextPoll(long deadline, String timeoutMessage) throws StatusException, InterruptedException {
        check();
        if (System.nanoTime() - deadline > 0) {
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
        var output = call.next();
        var phase = BackupProgress.Phase.UNSPECIFIED;
        while (!output.hasBackup()) {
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
