package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.plan.NetworkPlans;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.stream.Stream;

/**
 * Briefly delays a request that removes networks with standalone containers. Nodes report containers asynchronously, so
 * the client may already have removed them. The planner refuses the request if they remain.
 */
final class DetachmentWait {
    private final Publisher publisher;

    DetachmentWait(Publisher publisher) {
        this.publisher = publisher;
    }

    void beforeRemovingNetworks(List<String> namesOrIds) throws InterruptedException {
        var state = publisher.state();
        await(namesOrIds.stream().flatMap(name -> Lookup.network(state, name).stream()));
    }

    void beforeRemovingStacks(List<String> stacks) throws InterruptedException {
        await(networksOf(publisher.state(), stacks));
    }

    /** {@code docker stack rm} removes the stack together with its last service. */
    void beforeRemovingServices(List<String> namesOrIds, String stack) throws InterruptedException {
        if (stack.isEmpty()) {
            return;
        }
        var state = publisher.state();
        var removed = namesOrIds.stream()
                .flatMap(name -> Lookup.service(state, name).stream())
                .map(Service::id)
                .toList();
        await(networksOf(state, List.of(stack))
                .filter(network -> state.services()
                        .values()
                        .filter(service -> !service.removing() && !service.preDeploy())
                        .filter(service -> service.stack().equals(network.stack()))
                        .allMatch(service -> removed.contains(service.id()))));
    }

    void beforeDeploying(StackSpec stack) throws InterruptedException {
        var state = publisher.state();
        await(networksOf(state, List.of(stack.name())).filter(live -> NetworkPlans.isRecreatedBy(state, live, stack)));
    }

    private static Stream<Network> networksOf(ClusterState state, List<String> stacks) {
        return state.networks()
                .values()
                .filter(network -> !network.removing() && !network.ranges().isEmpty())
                .filter(network -> network.stack()
                        .flatMap(id -> state.stacks().get(id))
                        .filter(stack -> stacks.contains(stack.name()))
                        .isPresent());
    }

    private void await(Stream<Network> removed) throws InterruptedException {
        var networks = removed.toList();
        var deadline = Deadline.after(RequestLimits.DETACHMENT_TIMEOUT);
        while (!publisher.closed()) {
            var state = publisher.state();
            if (deadline.hasExpired()
                    || networks.stream().noneMatch(network -> NetworkPlans.hasStandaloneContainers(state, network))) {
                return;
            }
            var _ = publisher.awaitAfter(state.revision(), deadline.remaining());
        }
    }
}
