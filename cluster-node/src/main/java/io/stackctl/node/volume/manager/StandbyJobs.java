package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.leader.LeaderTerm;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.standby.FinalCopies;
import io.stackctl.standby.GroupImages;
import io.stackctl.standby.StandbyOperations;
import io.stackctl.standby.StandbyWork;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.proto.SyncCommand;
import io.stackctl.wire.proto.SyncInstall;
import io.stackctl.wire.proto.SyncSend;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out one item of {@link StandbyWork} and records its result. The caller reserves the volumes. */
record StandbyJobs(Publisher publisher, ControlLoop loop, VolumeNodes nodes, LeaderTerm term) {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyJobs.class);

    void copy(StandbyWork.CopyJob job, boolean besideMove, BooleanSupplier wanted)
            throws StatusException, InterruptedException {
        String id = UUID.randomUUID().toString();
        String subject = "the standby copy of " + job.volumes().getFirst();
        store("begin " + subject, (state, now) -> StandbyOperations.beginCopy(state, job, id, now));
        boolean withoutEngine = StandbyWork.copiesWithoutEngine(publisher.state(), job);
        // Without the engine, no writer is paused, so the copy is void once tasks can start again.
        AbortCheck check = whileTrue(() ->
                wanted.getAsBoolean() && (!withoutEngine || StandbyWork.copiesWithoutEngine(publisher.state(), job)));
        VolumeSync sync;
        try {
            sync = new VolumeSync(
                            publisher.state(),
                            nodes,
                            ClientProgress.withoutClient(),
                            job.volumes(),
                            job.from(),
                            job.to())
                    .withoutEngine(withoutEngine)
                    .checkingWriters(FinalCopies.checksWriters(publisher.state(), job));
            sync.run(id, SyncSend.Pass.CONSISTENT, 0, check);
            if (withoutEngine) {
                check.check();
            }
        } catch (StatusException | RuntimeException failure) {
            String error = report(subject, failure, wanted);
            // A move may occupy the only room for a mirror. That is no reason to relocate a standby.
            boolean temporary = failure instanceof SyncImpossible && job.keep().isPresent() && besideMove;
            store(
                    "fail " + subject,
                    (state, now) -> temporary
                            ? StandbyOperations.postponeCopy(state, job, error, now)
                            : StandbyOperations.recordFailure(state, job.volumes(), job.to(), error, now));
            return;
        }
        store(
                "record " + subject,
                (state, now) -> StandbyOperations.recordCopy(state, job, id, sync.hadNoWriters(), now));
    }

    void install(StandbyWork.Install job, BooleanSupplier wanted) throws StatusException, InterruptedException {
        String subject = "the promotion of " + job.volumes().getFirst();
        var commit = new ChangeVolumes(
                "commit " + subject, (state, now) -> StandbyOperations.commitPromotion(state, job, now));
        commit.dryRun().applyAndAwait(loop, publisher);
        var command = SyncCommand.newBuilder()
                .addAllVolumes(job.volumes())
                .setInstall(SyncInstall.newBuilder().setCopy(job.copy()));
        List<String> kept;
        try {
            kept = nodes.run(job.node(), command, whileTrue(wanted));
        } catch (StatusException | RuntimeException failure) {
            String error = report(subject, failure, wanted);
            store(
                    "fail " + subject,
                    (state, now) -> failure instanceof CopyLost
                            ? StandbyOperations.rejectCopy(state, job, error, now)
                            : StandbyOperations.failPromotion(state, job, error, now));
            return;
        }
        new KeptCopyReport(publisher, job.node(), kept).store(loop);
        commit.applyAndAwait(loop, publisher);
        LOG.info(
                "promoted the standby of {} on node {}{}",
                String.join(", ", job.volumes()),
                VolumeReasons.name(publisher.state(), job.node()),
                kept.isEmpty() ? "" : ", and kept that node's previous data as " + String.join(", ", kept));
    }

    /** {@code volumes} includes all that must move with those of the job. Once the tasks stop, the job is no longer listed as due. */
    void switchOver(StandbyWork.Switchover job, List<String> volumes, BooleanSupplier wanted)
            throws StatusException, InterruptedException {
        String subject = "the switchover of " + job.volumes().getFirst();
        var move = new LiveMove(publisher, loop, nodes, ClientProgress.withoutClient(), volumes, job.from(), job.to());
        try {
            // Fails if a container that the cluster cannot stop mounts a volume.
            var _ = NodeCopies.query(publisher.state(), nodes, job.from(), volumes, false, whileTrue(wanted));
            VolumeSync sync = move.prepare(0, whileTrue(wanted));
            var _ = move.complete(
                    sync,
                    SyncInstall.newBuilder().addAllRedundant(StandbyWork.redundantOnTarget(publisher.state(), job)));
            store("record " + subject, (state, _) -> StandbyOperations.recordSwitchover(state, job));
        } catch (StatusException | RuntimeException failure) {
            String error = report(subject, failure, () -> true);
            if (failure instanceof ImageMissing) {
                // No task was stopped, so the switchover needs no backoff. It is due again once the node has the image.
                store(
                        "postpone " + subject,
                        (state, _) ->
                                GroupImages.recordCheck(state, job.volumes().getFirst(), job.to(), Optional.of(error)));
                return;
            }
            store(
                    "fail " + subject,
                    (state, now) -> StandbyOperations.recordFailure(state, job.volumes(), job.to(), error, now));
        }
    }

    /** Logs the failure and returns its text. Throws instead if the work was canceled, or is left to the next leader. */
    private String report(String subject, Exception failure, BooleanSupplier wanted)
            throws StatusException, InterruptedException {
        String error =
                Refusals.reason(failure instanceof StatusException status ? status : Replies.internal(Bug.of(failure)));
        whileTrue(wanted).check();
        LOG.warn("{} failed: {}", subject, BackupSchedule.errorSummary(error));
        return error;
    }

    private AbortCheck whileTrue(BooleanSupplier wanted) {
        return () -> {
            if (!term.isCurrent() || !wanted.getAsBoolean()) {
                throw Refusals.refused("it was canceled by a change in the cluster");
            }
        };
    }

    private void store(String reason, BiFunction<ClusterState, Instant, VolumeOperations.Outcome> operation)
            throws StatusException, InterruptedException {
        new ChangeVolumes(reason, operation).applyAndAwait(loop, publisher);
    }
}
