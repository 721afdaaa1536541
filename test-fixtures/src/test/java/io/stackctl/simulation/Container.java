package io.stackctl.simulation;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.spec.Lease;
import java.util.Optional;

/** The actual state of a task's container, which may differ from the cluster's view. */
final class Container {
    final Slot slot;
    final Optional<Lease> lease;
    Phase phase = Phase.ACCEPTED;
    boolean starting;
    boolean stopping;
    boolean survivedKill;
    /** The process exited while the engine was unresponsive, so its exit status is unknown. */
    boolean gone;
    /** The node was marked down while the container ran, so the cluster may have started a replacement. */
    boolean abandoned;

    Container(Slot slot, Optional<Lease> lease) {
        this.slot = slot;
        this.lease = lease;
    }

    boolean ended() {
        return phase.terminal();
    }

    /** Returns whether the container has a running process. */
    boolean live() {
        return !gone && (phase == Phase.STARTING || phase == Phase.RUNNING);
    }
}
