package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of one reconciler pass.
 *
 * @param changes the changes in the order in which they must be applied; empty if there is nothing to do
 * @param wakeAt when the next tick is due even if the state does not change; empty if no timer is pending
 */
public record Tick(List<Change> changes, Optional<Instant> wakeAt) {
    public Tick {
        changes = List.copyOf(changes);
    }
}
