package io.stackctl.standby;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.standby.StandbyState;
import io.stackctl.cluster.standby.StandbyState.Step;
import io.stackctl.standby.StandbyWork.CopyJob;
import io.stackctl.standby.StandbyWork.Install;
import io.stackctl.template.TerminalText;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The state changes with which the leader begins {@link StandbyWork} and records its results. */
public final class StandbyOperations {
    private static final Outcome UNCHANGED = new Outcome.Accepted(List.of());
    private static final Outcome OUT_OF_DATE =
            new Outcome.Refused("the volumes changed while their standby was being copied");

    private StandbyOperations() {}

    /** Must be committed before the source is read, because {@code now} becomes the time of the copy's data. */
    public static Outcome beginCopy(ClusterState state, CopyJob job, String id, Instant now) {
        Optional<StandbyGroup> group = groupOf(state, job);
        if (group.isEmpty()) {
            return OUT_OF_DATE;
        }
        var attempt = new StandbyState.Attempt(id, job.to().value(), now);
        return new Outcome.Accepted(edit(group.get().volumes(), standby -> standby.withAttempt(Optional.of(attempt))));
    }

    /** Records that the target has the complete copy on its disk. */
    public static Outcome recordCopy(ClusterState state, CopyJob job, String id, Instant now) {
        Optional<StandbyGroup> group = groupOf(state, job);
        if (group.isEmpty() || !group.get().volumes().stream().allMatch(volume -> isAttempting(volume, id))) {
            return OUT_OF_DATE;
        }
        StandbyState before = group.get().standby();
        Instant dataAt = Collections.min(List.of(before.attempt().orElseThrow().startedAt(), now));
        var copy = new StandbyState.Copy(id, job.to().value(), dataAt, false);
        // A successful copy does not show that the next switchover will succeed.
        Optional<StandbyState.Failure> failure =
                StandbyWork.isDrained(state, group.get()) ? before.failureOf(Step.SWITCHOVER) : Optional.empty();
        return new Outcome.Accepted(edit(
                group.get().volumes(),
                standby -> standby.withCopy(Optional.of(copy))
                        .withAttempt(Optional.empty())
                        .withFailure(failure)));
    }

    /** Empty if the job no longer describes its group. */
    private static Optional<StandbyGroup> groupOf(ClusterState state, CopyJob job) {
        return StandbyGroups.containing(state, job.volumes().getFirst())
                .filter(group -> !group.isBusy()
                        && group.source().isPresent()
                        && state.nodes().contains(job.to()))
                .filter(group -> StandbyWork.copyJob(group, job.to()).equals(job));
    }

    private static boolean isAttempting(LocalVolume volume, String id) {
        return volume.standby()
                .flatMap(StandbyState::attempt)
                .filter(attempt -> attempt.id().equals(id))
                .isPresent();
    }

    /** Records that a copy or a switchover has failed, unless another operation has superseded it. */
    public static Outcome recordFailure(
            ClusterState state, List<String> volumes, NodeId to, String error, Instant now) {
        Optional<StandbyGroup> group = StandbyGroups.containing(state, volumes.getFirst());
        if (group.isEmpty()) {
            return UNCHANGED;
        }
        boolean copying = group.get().standby().attempt().isPresent();
        if (!copying && !StandbyWork.isDrained(state, group.get())) {
            return UNCHANGED;
        }
        Step step = copying ? Step.COPY : Step.SWITCHOVER;
        return new Outcome.Accepted(edit(group.get().volumes(), standby -> failed(standby, step, to, error, now)));
    }

    static StandbyState failed(StandbyState standby, Step step, NodeId node, String error, Instant now) {
        int count =
                standby.failureDelaying(step).map(StandbyState.Failure::count).orElse(0) + 1;
        var failure = new StandbyState.Failure(step, node.value(), now, count, summary(error));
        return standby.withAttempt(Optional.empty()).withFailure(Optional.of(failure));
    }

    private static String summary(String error) {
        int[] kept = TerminalText.singleLine(error)
                .codePoints()
                .limit(StandbyLimits.MAX_ERROR_LENGTH)
                .toArray();
        return new String(kept, 0, kept.length);
    }

    /** Begins {@code volume promote}. The reconciler then stops the tasks, and waits for their leases. */
    public static Outcome beginPromotion(
            ClusterState state, String volume, boolean force, String transfer, Instant now) {
        return PromotionRules.beginManually(state, volume, force, transfer, now);
    }

    /** Makes the installed copy the current one, and retires the old one. */
    public static Outcome commitPromotion(ClusterState state, Install install, Instant now) {
        if (!StandbyWork.dueInstalls(state).contains(install)) {
            return new Outcome.Refused("the promotion was canceled");
        }
        Outcome outcome = VolumeOperations.commit(state, install.transfer());
        if (!(outcome instanceof Outcome.Accepted(var changes))) {
            return outcome;
        }
        var promotion = new Promotion(VolumeOperations.of(state, install.transfer()));
        var failover = new StandbyState.Failover(
                promotion.from().value(),
                promotion.to().value(),
                promotion.copy().dataAt(),
                now);
        ClusterState after = state.with(changes);
        List<LocalVolume> moved = install.volumes().stream()
                .map(name -> after.volumes().get(name).orElseThrow())
                .toList();
        return new Outcome.Accepted(edit(moved, standby -> standby.withFailover(failover)));
    }

    public static Outcome failPromotion(ClusterState state, Install install, String error, Instant now) {
        if (!StandbyWork.dueInstalls(state).contains(install)) {
            return UNCHANGED;
        }
        return new Outcome.Accepted(new Promotion(VolumeOperations.of(state, install.transfer())).cancel(error, now));
    }

    static List<Change> edit(List<LocalVolume> volumes, UnaryOperator<StandbyState> edit) {
        var changes = new ArrayList<Change>();
        for (LocalVolume volume : volumes) {
            StandbyState after = edit.apply(volume.standby().orElse(StandbyState.EMPTY));
            changes.add(new Change.PutVolume(volume.withStandby(Optional.of(after))));
        }
        return changes;
    }
}
