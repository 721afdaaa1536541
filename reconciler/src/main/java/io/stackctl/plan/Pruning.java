package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Removes objects that a stack owns but that are not in its current revision, because they were pruned or a rollback
 * went back to before they existed. They are removed only after the revision has settled, so that a failed rollout
 * finds everything in place.
 */
public final class Pruning {
    private Pruning() {}

    /** Returns the removals for all stacks whose current revision has settled. */
    public static List<Change> removals(ClusterState state, Instant now) {
        var settled = new TreeMap<StackId, StackRevision>();
        var services = new TreeSet<ServiceId>();
        for (var stack : state.stacks()) {
            stack.current()
                    .filter(revision -> !stack.removing() && revision.result() == StackRevision.Result.SETTLED)
                    .ifPresent(revision -> {
                        settled.put(stack.id(), revision);
                        revision.services().values().forEach(key -> services.add(key.service()));
                    });
        }
        var changes = new ArrayList<Change>();
        for (var service : state.services()) {
            if (!service.removing()
                    && !service.preDeploy()
                    && service.stack().filter(settled::containsKey).isPresent()
                    && !services.contains(service.id())) {
                changes.add(new Change.PutService(service.markedForRemoval(now)));
            }
        }
        var after = state.with(changes);
        for (var network : state.networks()) {
            var revision = network.stack().flatMap(stack -> Optional.ofNullable(settled.get(stack)));
            if (!network.removing()
                    && revision.isPresent()
                    && !isNeededByRevision(state, network)
                    && StandaloneContainerCheck.check(state, network).isEmpty()
                    && ObjectUsage.of(after).ofNetwork(network.name()).isEmpty()) {
                changes.add(new Change.PutNetwork(network.markedForRemoval()));
            }
        }
        return changes;
    }

    /** Whether a retained revision references the network. Its spec is stored nowhere else, so a rollback needs it. */
    private static boolean isNeededByRevision(ClusterState state, Network network) {
        return network.stack()
                .flatMap(id -> state.stacks().get(id))
                .filter(stack -> stack.revisions().stream()
                        .anyMatch(revision -> revision.networks().contains(network.id())))
                .isPresent();
    }
}
