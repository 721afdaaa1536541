package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ServiceId;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeMount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/*
 * A tick has room for a fixed number of changes. If it examined a whole backlog, it would take seconds, the early
 * stages would use up that limit, and no task would start until all had been created.
 */
/**
 * Spreads a large backlog over consecutive ticks, in ID order. A round is a series of ticks that examines every service
 * that may need changes.
 */
final class TickBatches {
    /**
     * A task that must be created counts as this many existing tasks, because it needs a change and most existing tasks
     * need none.
     */
    private static final int NEW_TASK_WEIGHT = 4;

    /**
     * The inputs with which the round began. If they have changed when the round ends, the services that it examined
     * first may have new work.
     */
    private record RoundStart(ClusterState state, Observed observed) {}

    private final int tasksPerTick;
    private Optional<RoundStart> start = Optional.empty();

    /** The last service of the latest batch and of the one before it. Empty at the start of a round. */
    private Optional<ServiceId> cursor = Optional.empty();

    private Optional<ServiceId> previousCursor = Optional.empty();

    /**
     * The earliest timer seen in this round. It is tracked here because {@link TickCache} keeps only the timers of idle
     * services.
     */
    private Optional<Instant> timer = Optional.empty();

    TickBatches(int tasksPerTick) {
        this.tasksPerTick = tasksPerTick;
    }

    /** Returns the next batch of the work. If there is more to examine, the batch requests another tick immediately. */
    TickWork next(TickWork allWork, ClusterState state, Observed observed) {
        if (cursor.isEmpty()) {
            start = Optional.of(new RoundStart(state, observed));
            timer = Optional.empty();
        }
        // Keep the timers of idle services too: one that this round has already passed may be due before the round
        // ends.
        timer = WakeConditions.earliest(timer, allWork.wakeAt());
        previousCursor = cursor;
        var batch = new ArrayList<ServiceId>();
        long weight = 0;
        boolean more = false;
        for (var id : allWork.dirtyServices()) {
            var spec = state.spec(state.services().get(id).orElseThrow());
            if (inEveryTick(spec)) {
                batch.add(id);
            } else if (previousCursor.filter(done -> id.compareTo(done) <= 0).isEmpty()) {
                more = weight >= tasksPerTick;
                if (!more) {
                    batch.add(id);
                    weight += weight(spec, state.tasks().of(id).size());
                    cursor = Optional.of(id);
                }
            }
        }
        if (!more) {
            cursor = Optional.empty();
        }
        var wakeAt = more || changedSinceStart(state, observed) ? Optional.of(observed.now()) : timer;
        return new TickWork(batch, allWork.sweeps(), wakeAt);
    }

    /** Records the outcome of the latest batch. A batch whose changes exceeded the tick's limit is examined again. */
    void finish(TickDraft draft) {
        timer = WakeConditions.earliest(timer, draft.wakeConditions().earliestTimer());
        if (draft.isExhausted()) {
            cursor = previousCursor;
        }
    }

    @SuppressWarnings("ReferenceEquality") // An equal but distinct state only costs another round.
    private boolean changedSinceStart(ClusterState state, Observed observed) {
        var first = start.orElseThrow();
        return previousCursor.isPresent()
                && (first.state() != state
                        || !first.observed().nodes().equals(observed.nodes())
                        || !first.observed().skipped().equals(observed.skipped()));
    }

    /**
     * Whether the service is in every batch, because other services rely on it being examined. {@link VolumeLocator}
     * must record a shared volume before any task that uses it is placed. Global tasks get the first choice of a node,
     * and {@link StartOrder} assumes that they have been created. {@link NamespaceJoins} must see every change of a
     * namespace's owner.
     */
    private static boolean inEveryTick(ServiceSpec spec) {
        return spec.mode().onEachNode() || VolumeMount.any(spec) || Colocation.hasPeers(spec);
    }

    private static long weight(ServiceSpec spec, int tasks) {
        int wanted = switch (spec.mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int concurrent, int _) -> concurrent;
            case Mode.Global _, Mode.GlobalJob _ -> tasks;
        };
        return 1 + tasks + (long) NEW_TASK_WEIGHT * Math.max(0, wanted - tasks);
    }
}
