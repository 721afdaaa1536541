package io.stackctl.standby;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.StandbyState.Step;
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
import java.util.stream.Stream;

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

    /**
     * Records that the target has the complete copy on its disk. {@code noWriters} is the source's confirmation that
     * no container could write the volumes.
     */
    public static Outcome recordCopy(ClusterState state, CopyJob job, String id, boolean noWriters, Instant now) {
        Optional<StandbyGroup> group = groupOf(state, job);
        if (group.isEmpty() || !group.get().volumes().stream().allMatch(volume -> isAttempting(volume, id))) {
            return OUT_OF_DATE;
        }
        StandbyState before = group.get().standby();
        Instant dataAt = Collections.min(List.of(before.attempt().orElseThrow().startedAt(), now));
        var copy = new StandbyState.Copy(
                id,
                job.to().value(),
                dataAt,
                false,
                before.imageErrorOn(job.to().value()),
                noWriters);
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
        StandbyState before = group.get().standby();
        // Only one failure is stored, so copies and switchovers that both keep failing continue each other's count.
        Optional<StandbyState.Failure> previous = copying && mayRepeatFailedCopy(group.get())
                ? before.failureOf(Step.COPY).or(() -> before.failureOf(Step.SWITCHOVER))
                : before.failureDelaying(step);
        return new Outcome.Accepted(
                edit(group.get().volumes(), standby -> failed(standby, previous, step, to, error, now)));
    }

    /** Records a failed copy whose cause is temporary and is not the target's fault, so that the standby stays on its node. */
    public static Outcome postponeCopy(ClusterState state, CopyJob job, String error, Instant now) {
        Optional<StandbyGroup> group = groupOf(state, job);
        if (group.isEmpty() || group.get().standby().attempt().isEmpty()) {
            return UNCHANGED;
        }
        int count = group.get()
                .standby()
                .failureOf(Step.COPY)
                .map(StandbyState.Failure::count)
                .orElse(1);
        var failure = new StandbyState.Failure(Step.COPY, job.to().value(), now, count, summary(error));
        return new Outcome.Accepted(edit(
                group.get().volumes(),
                standby -> standby.withAttempt(Optional.empty()).withFailure(Optional.of(failure))));
    }

    /** False if a copy has succeeded since the last failure, or if the attempt began too soon after it was due to be a retry. */
    private static boolean mayRepeatFailedCopy(StandbyGroup group) {
        StandbyState standby = group.standby();
        if (standby.copy().isEmpty() || standby.failure().isEmpty()) {
            return true;
        }
        Instant dataAt = standby.copy().get().dataAt();
        Instant firstRetry = dataAt.plus(group.policy().interval()).plus(StandbyLimits.FIRST_RETRY_DELAY);
        return dataAt.isBefore(standby.failure().get().at())
                && !standby.attempt().orElseThrow().startedAt().isBefore(firstRetry);
    }

    /**
     * Records that the copy is missing or damaged, unless a newer one has replaced it. It stays recorded, so that its remains are
     * kept, and a forced promotion can use it if its disk was only unmounted.
     */
    public static Outcome recordUnusable(ClusterState state, String copyId, String error, Instant now) {
        List<LocalVolume> volumes = state.volumes()
                .values()
                .filter(volume -> !volume.hasTransferOrRestore())
                .filter(volume -> volume.standby()
                        .flatMap(StandbyState::copy)
                        .filter(copy -> copy.id().equals(copyId))
                        .isPresent())
                .toList();
        return new Outcome.Accepted(edit(volumes, standby -> {
            StandbyState.Copy copy = standby.copy().orElseThrow();
            StandbyState marked =
                    standby.withCopy(Optional.of(new StandbyState.Copy(copyId, copy.node(), copy.dataAt(), true)));
            // A copy in progress is the repair, and a failure would cancel it.
            return standby.attempt().isPresent()
                    ? marked
                    : failed(marked, standby.failureOf(Step.COPY), Step.COPY, new NodeId(copy.node()), error, now);
        }));
    }

    static StandbyState failed(
            StandbyState standby,
            Optional<StandbyState.Failure> previous,
            Step step,
            NodeId node,
            String error,
            Instant now) {
        int count = previous.map(StandbyState.Failure::count).orElse(0) + 1;
        var failure = new StandbyState.Failure(step, node.value(), now, count, summary(error));
        return standby.withAttempt(Optional.empty()).withFailure(Optional.of(failure));
    }

    static String summary(String error) {
        int[] kept = TerminalText.singleLine(error)
                .codePoints()
                .limit(StandbyLimits.MAX_ERROR_LENGTH)
                .toArray();
        return new String(kept, 0, kept.length);
    }

    /** After a switchover from a host that is shutting down, records that a later one may replace the old copy there. */
    public static Outcome recordSwitchover(ClusterState state, StandbyWork.Switchover job) {
        NodeId node = job.from();
        if (state.nodes().get(node).filter(Node::hasAnnouncedShutdown).isEmpty()) {
            return UNCHANGED;
        }
        List<LocalVolume> volumes = job.volumes().stream()
                .flatMap(name -> state.volumes().get(name).stream())
                .filter(volume ->
                        volume.standby().isPresent() && volume.copies().get(node) == LocalVolume.Copy.RETIRED)
                .toList();
        return new Outcome.Accepted(edit(
                volumes,
                standby ->
                        standby.withRedundantOn(Stream.concat(standby.redundantOn().stream(), Stream.of(node.value()))
                                .distinct()
                                .toList())));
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
                now,
                FinalCopies.hasEveryWrite(promotion.volumes()));
        ClusterState after = state.with(changes);
        List<LocalVolume> moved = install.volumes().stream()
                .map(name -> after.volumes().get(name).orElseThrow())
                .toList();
        return new Outcome.Accepted(edit(moved, standby -> OldCopies.afterFailover(standby, failover)));
    }

    public static Outcome failPromotion(ClusterState state, Install install, String error, Instant now) {
        if (!StandbyWork.dueInstalls(state).contains(install)) {
            return UNCHANGED;
        }
        return new Outcome.Accepted(new Promotion(VolumeOperations.of(state, install.transfer())).cancel(error, now));
    }

    /** Like {@link #failPromotion}, if the node has found the copy missing or damaged. */
    public static Outcome rejectCopy(ClusterState state, Install install, String error, Instant now) {
        if (!StandbyWork.dueInstalls(state).contains(install)) {
            return UNCHANGED;
        }
        List<Change> canceled = new Promotion(VolumeOperations.of(state, install.transfer())).cancel(error, now);
        // These changes replace the same volumes' records, so they include the cancellation.
        return recordUnusable(state.with(canceled), install.copy(), error, now);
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
