package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSchedule;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.Planned;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.wire.retry.Deadline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;

/** Applies one of the {@link VolumeOperations} to the cluster state. */
public record ChangeVolumes(
        RequestId id, String reason, BiFunction<ClusterState, Instant, VolumeOperations.Outcome> operation)
        implements Request<Revision> {
    /** Creates the request for one step of a volume transfer. It is never retried, so it gets a random request ID. */
    public ChangeVolumes(String reason, BiFunction<ClusterState, Instant, VolumeOperations.Outcome> operation) {
        this(new RequestId(UUID.randomUUID().toString()), reason, operation);
    }

    public Revision apply(ControlLoop loop) throws StatusException, InterruptedException {
        return Replies.await(loop.submit(this));
    }

    /** Also waits until the published state includes the changes, for a caller that reads it next. */
    void applyAndAwait(ControlLoop loop, Publisher publisher) throws StatusException, InterruptedException {
        Revision revision = apply(loop);
        var deadline = Deadline.after(VolumeLimits.NODE_TIMEOUT);
        for (Revision seen = publisher.state().revision();
                seen.compareTo(revision) < 0;
                seen = publisher.state().revision()) {
            if (deadline.hasExpired()) {
                throw Refusals.refused("the cluster did not respond in time");
            }
            var _ = publisher.awaitAfter(seen, VolumeLimits.POLL_INTERVAL);
        }
    }

    /** Returns a request that changes nothing, but is refused whenever this one would be. */
    ChangeVolumes dryRun() {
        return new ChangeVolumes(
                reason,
                operation.andThen(outcome -> outcome instanceof VolumeOperations.Outcome.Refused
                        ? outcome
                        : new VolumeOperations.Outcome.Accepted(List.of())));
    }

    @Override
    public Planned<Revision> plan(ClusterState state, Context context) {
        return switch (operation.apply(state, context.now())) {
            case VolumeOperations.Outcome.Accepted(var changes) -> {
                var all = new ArrayList<>(changes);
                // Backup schedules follow the wall clock.
                all.addAll(BackupSchedule.afterRelocation(state, changes, Instant.now()));
                yield new Planned.Accepted<>(all, revision -> revision);
            }
            case VolumeOperations.Outcome.Refused(var message) ->
                new Planned.Refused<>(RequestError.of(RequestError.Kind.CONFLICT, message));
        };
    }

    @Override
    public Revision replyToRetry(RequestResult result) {
        return result.revision();
    }
}
