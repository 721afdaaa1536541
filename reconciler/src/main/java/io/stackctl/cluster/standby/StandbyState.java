package io.stackctl.cluster.standby;

import java.time.Instant;
import java.util.Optional;

/**
 * What the cluster knows about a volume's standby. Nodes are given by their IDs.
 *
 * @param sourceLostAt when the volume's node was marked down or removed; empty while it is up
 */
public record StandbyState(
        Optional<Copy> copy,
        Optional<Attempt> attempt,
        Optional<Failure> failure,
        Optional<Promotion> promotion,
        Optional<Failover> lastFailover,
        Optional<Instant> sourceLostAt) {
    public static final StandbyState EMPTY = new StandbyState(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * The newest complete copy.
     *
     * @param id shared by the volumes that were copied at the same instant
     * @param dataAt the copy has every write before this time
     * @param outdated whether the volume has been restored, imported or moved since, or the copy was found missing or damaged
     */
    public record Copy(String id, String node, Instant dataAt, boolean outdated) {}

    /** The copy that is being made. No other may be recorded. */
    public record Attempt(String id, String node, Instant startedAt) {}

    /** The kinds of work that can fail. */
    public enum Step {
        COPY,
        SWITCHOVER,
        PROMOTION
    }

    /** {@code count} is the number of consecutive failures. */
    public record Failure(Step step, String node, Instant at, int count, String error) {}

    /**
     * Marks the volume's transfer as the promotion of its standby.
     *
     * @param requiresLeases whether a writer without a lease must report that it has stopped
     * @param fenced whether the volume's tasks have stopped
     */
    public record Promotion(boolean automatic, boolean requiresLeases, boolean fenced) {}

    /** A completed promotion. */
    public record Failover(String from, String to, Instant dataAt, Instant at) {}

    public StandbyState withCopy(Optional<Copy> other) {
        return new StandbyState(other, attempt, failure, promotion, lastFailover, sourceLostAt);
    }

    public StandbyState withAttempt(Optional<Attempt> other) {
        return new StandbyState(copy, other, failure, promotion, lastFailover, sourceLostAt);
    }

    public StandbyState withFailure(Optional<Failure> other) {
        return new StandbyState(copy, attempt, other, promotion, lastFailover, sourceLostAt);
    }

    public StandbyState withPromotion(Optional<Promotion> other) {
        return new StandbyState(copy, attempt, failure, other, lastFailover, sourceLostAt);
    }

    public StandbyState withFailover(Failover other) {
        return new StandbyState(copy, attempt, failure, promotion, Optional.of(other), sourceLostAt);
    }

    public StandbyState withSourceLostAt(Optional<Instant> other) {
        return new StandbyState(copy, attempt, failure, promotion, lastFailover, other);
    }

    public Optional<Failure> failureOf(Step step) {
        return failure.filter(last -> last.step() == step);
    }

    /** A failed copy also delays a switchover, which needs the same nodes. Nothing else delays another kind of step. */
    public Optional<Failure> failureDelaying(Step step) {
        return failure.filter(last -> last.step() == step || (last.step() == Step.COPY && step == Step.SWITCHOVER));
    }

    public boolean hasCopyOn(String node) {
        return copy.isPresent() && copy.get().node().equals(node);
    }

    /** The state after a move, an import or a restore has put the volume's data on the node. */
    public StandbyState afterReplacementOn(String node) {
        Optional<Copy> kept = hasCopyOn(node)
                ? Optional.empty()
                : copy.map(old -> new Copy(old.id(), old.node(), old.dataAt(), true));
        return new StandbyState(
                kept, Optional.empty(), Optional.empty(), Optional.empty(), lastFailover, Optional.empty());
    }
}
