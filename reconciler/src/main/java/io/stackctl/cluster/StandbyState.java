package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the cluster knows about a volume's standby. Nodes are given by their IDs.
 *
 * @param sourceLostAt when the volume's node was marked down or removed; empty while it is up
 * @param writersStoppedAt since when no task has used the volume, while its node cannot run any
 * @param rebootExpected whether the volume's node is shutting down in an orderly way, or may have done so since its daemon was stopped
 * @param redundantOn the nodes whose old copy was handed over completely when their host shut down
 * @param oldCopies the copies that failovers have left behind, oldest first
 */
public record StandbyState(
        Optional<Copy> copy,
        Optional<Attempt> attempt,
        Optional<Failure> failure,
        Optional<Promotion> promotion,
        Optional<Failover> lastFailover,
        Optional<Instant> sourceLostAt,
        Optional<Instant> writersStoppedAt,
        boolean rebootExpected,
        List<String> redundantOn,
        List<OldCopy> oldCopies) {
    public static final StandbyState EMPTY = new StandbyState(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            List.of(),
            List.of());

    public StandbyState {
        redundantOn = List.copyOf(redundantOn);
        oldCopies = List.copyOf(oldCopies);
    }

    /**
     * The newest complete copy.
     *
     * @param id shared by the volumes that were copied at the same instant
     * @param dataAt the copy has every write before this time
     * @param outdated whether the volume has been restored, imported or moved since, or the copy was found missing or damaged
     * @param imageError present if the node lacks an image of the group's services
     * @param noWriters whether the source confirmed that no container could write the volumes before or after it read them
     */
    public record Copy(
            String id, String node, Instant dataAt, boolean outdated, Optional<String> imageError, boolean noWriters) {
        public Copy(String id, String node, Instant dataAt, boolean outdated) {
            this(id, node, dataAt, outdated, Optional.empty(), false);
        }

        public Copy withImageError(Optional<String> other) {
            return new Copy(id, node, dataAt, outdated, other, noWriters);
        }
    }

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

    /** A completed promotion. It is {@code lossless} if the copy was made after the last write. */
    public record Failover(String from, String to, Instant dataAt, Instant at, boolean lossless) {}

    /** The copy on the node that a failover left. {@code keptAs} is its name once other data has taken its place. */
    public record OldCopy(Failover failover, Optional<String> keptAs) {
        public boolean hasOriginalNameOn(String node) {
            return keptAs.isEmpty() && failover.from().equals(node);
        }
    }

    public StandbyState withOldCopies(List<OldCopy> other) {
        return new StandbyState(
                copy,
                attempt,
                failure,
                promotion,
                lastFailover,
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                other);
    }

    public StandbyState withCopy(Optional<Copy> other) {
        return new StandbyState(
                other,
                attempt,
                failure,
                promotion,
                lastFailover,
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                oldCopies);
    }

    public StandbyState withAttempt(Optional<Attempt> other) {
        return new StandbyState(
                copy,
                other,
                failure,
                promotion,
                lastFailover,
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                oldCopies);
    }

    public StandbyState withFailure(Optional<Failure> other) {
        return new StandbyState(
                copy,
                attempt,
                other,
                promotion,
                lastFailover,
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                oldCopies);
    }

    public StandbyState withPromotion(Optional<Promotion> other) {
        return new StandbyState(
                copy,
                attempt,
                failure,
                other,
                lastFailover,
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                oldCopies);
    }

    public StandbyState withFailover(Failover other) {
        return new StandbyState(
                copy,
                attempt,
                failure,
                promotion,
                Optional.of(other),
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                oldCopies);
    }

    public StandbyState withSourceLostAt(Optional<Instant> other) {
        return new StandbyState(
                copy,
                attempt,
                failure,
                promotion,
                lastFailover,
                other,
                writersStoppedAt,
                rebootExpected,
                redundantOn,
                oldCopies);
    }

    public StandbyState withHandover(Optional<Instant> stoppedAt, boolean reboots) {
        return new StandbyState(
                copy,
                attempt,
                failure,
                promotion,
                lastFailover,
                sourceLostAt,
                stoppedAt,
                reboots,
                redundantOn,
                oldCopies);
    }

    public StandbyState withRedundantOn(List<String> other) {
        return new StandbyState(
                copy,
                attempt,
                failure,
                promotion,
                lastFailover,
                sourceLostAt,
                writersStoppedAt,
                rebootExpected,
                other,
                oldCopies);
    }

    /** The cluster stops only its tasks, so only the source can tell that nothing else writes. */
    public boolean hasEveryWrite() {
        return hasFinalCopy() && copy.orElseThrow().noWriters();
    }

    /** Whether the copy was begun after the volume's tasks had stopped. */
    public boolean hasFinalCopy() {
        return copy.isPresent()
                && !copy.get().outdated()
                && writersStoppedAt.filter(copy.get().dataAt()::isAfter).isPresent();
    }

    public Optional<Failure> failureOf(Step step) {
        return failure.filter(last -> last.step() == step);
    }

    /** A failed copy also delays a switchover, which needs the same nodes. Nothing else delays another kind of step. */
    public Optional<Failure> failureDelaying(Step step) {
        return failure.filter(last -> last.step() == step || (last.step() == Step.COPY && step == Step.SWITCHOVER));
    }

    public Optional<String> imageErrorOn(String node) {
        return copy.filter(_ -> hasCopyOn(node)).flatMap(Copy::imageError);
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
                kept,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                lastFailover,
                Optional.empty(),
                Optional.empty(),
                false,
                redundantOn.stream().filter(other -> !other.equals(node)).toList(),
                oldCopies.stream().filter(old -> !old.hasOriginalNameOn(node)).toList());
    }
}
