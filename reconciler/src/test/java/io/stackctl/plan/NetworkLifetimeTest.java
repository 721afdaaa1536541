package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.release.Release;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks what prevents removing or recreating a network, and rollbacks to before it was recreated. */
class NetworkLifetimeTest {
    private static final NetworkSpec BACK = Specs.network("demo_back");
    private static final Subnet SUBNET =
            new Subnet(Ipv4Address.parse("10.9.0.0").orElseThrow(), 24);
    private static final String RECREATED = "network \"demo_back\": it was recreated after revision 1";
    private static final String CONTAINER = "debug on node node-a";

    private final Deploys deploys = new Deploys("node-a");

    private static StackSpec stack(String used, NetworkSpec back) {
        return Specs.withNetworks(
                Specs.stack("demo", Specs.service("demo_web", used)), back, Specs.network("demo_spare"));
    }

    /** Revision 1 is the only settled revision, and revision 3 recreates its internal network. */
    private void recreateWithoutInternal() {
        deploys.deploy(stack("demo_back", Specs.internal(BACK)));
        deploys.settle();
        deploys.deploy(stack("demo_spare", Specs.internal(BACK)));
        var unsettled = Owners.stack(deploys.state(), "demo").orElseThrow();
        deploys.settle();
        deploys.change(new Change.PutStack(unsettled));
        deploys.deploy(stack("demo_back", BACK));
    }

    private Planned rollback(Optional<Long> to) {
        return StackRollback.plan(deploys.state(), "demo", to, false, deploys.context());
    }

    private Network attachContainer(Node.State nodeState) {
        var node = Deploys.node("node-a").with(new Node.NodeStatus(nodeState, "", "10.0.0.1"), Deploys.NOW);
        var network = Owners.network(deploys.state(), BACK.name())
                .orElseThrow()
                .withRanges(Immutable.sorted(Map.of(node.id(), SUBNET)));
        var container = new AttachedContainer(network.id(), SUBNET.first(), List.of("debug", "alias"));
        deploys.change(new Change.PutNetwork(network));
        deploys.change(new Change.PutNode(node.with(node.description().withAttached(List.of(container)), Deploys.NOW)));
        return network;
    }

    @Test
    void aRollbackOntoARecreatedNetworkIsRefused() {
        recreateWithoutInternal();
        deploys.settle();

        assertThat(((Planned.Refused) rollback(Optional.of(1L)))
                        .reasons()
                        .getFirst()
                        .message())
                .startsWith(RECREATED);
        assertThat(rollback(Optional.of(2L))).isInstanceOf(Planned.Accepted.class);
    }

    @Test
    void anAbortNamesTheRecreatedNetwork() {
        recreateWithoutInternal();

        assertThat(((Planned.Accepted) rollback(Optional.empty())).plan().warnings())
                .anyMatch(warning -> warning.startsWith(RECREATED));
    }

    @Test
    void anAutomaticRollbackNamesTheRecreatedNetworkInTheHistory() {
        recreateWithoutInternal();
        var state = deploys.state();
        var release =
                Release.of(state, Owners.stack(state, "demo").orElseThrow()).orElseThrow();

        var planned = FailedRelease.rollBack(
                release,
                Deploys.NOW,
                deploys.context().ids(),
                new CreationOrder(state.revision().next(), 0));
        deploys.apply(((Planned.Accepted) planned).plan().changes());

        assertThat(Owners.stack(deploys.state(), "demo")
                        .orElseThrow()
                        .revisions()
                        .getLast()
                        .message())
                .contains(RECREATED);
    }

    @Test
    void aStandaloneContainerBlocksStackRemovalUnlessItsNodeIsDown() {
        deploys.deploy(stack("demo_back", BACK));
        attachContainer(Node.State.READY);
        var refused = (StackRemoval.Outcome.Refused) StackRemoval.plan(deploys.state(), "demo", Deploys.NOW);
        assertThat(refused.reasons().getFirst().message()).contains(CONTAINER);

        attachContainer(Node.State.DOWN);
        assertThat(StackRemoval.plan(deploys.state(), "demo", Deploys.NOW))
                .isInstanceOf(StackRemoval.Outcome.Removing.class);
    }

    @Test
    void aStandaloneContainerBlocksNetworkRemoval() {
        deploys.change(new Change.PutNetwork(NetworkPlans.newNetwork(BACK, Optional.empty(), deploys.context())));
        var network = attachContainer(Node.State.READY);

        var refused = (NetworkPlans.Outcome.Refused) NetworkPlans.remove(deploys.state(), network, false);

        assertThat(refused.why().message()).contains(CONTAINER);
    }

    @Test
    void aStandaloneContainerBlocksRecreation() {
        deploys.deploy(stack("demo_spare", BACK));
        attachContainer(Node.State.READY);

        assertThat(deploys.refused(stack("demo_spare", Specs.internal(BACK))))
                .singleElement()
                .asString()
                .contains(CONTAINER);
    }

    @Test
    void aStandaloneContainerPostponesPruning() {
        deploys.deploy(Specs.stack("demo", Specs.service("demo_web")));
        deploys.settle();
        var owner = Owners.stack(deploys.state(), "demo").orElseThrow().id();
        deploys.change(new Change.PutNetwork(NetworkPlans.newNetwork(BACK, Optional.of(owner), deploys.context())));
        attachContainer(Node.State.READY);
        assertThat(Pruning.removals(deploys.state(), Deploys.NOW)).isEmpty();
        assertThat(deploys.deploy(Specs.stack("demo", Specs.service("demo_web")))
                        .warnings())
                .anyMatch(warning -> warning.startsWith("cannot prune") && warning.contains(CONTAINER));

        deploys.change(new Change.PutNode(Deploys.node("node-a")));
        assertThat(Pruning.removals(deploys.state(), Deploys.NOW)).hasSize(1);
    }

    @Test
    void theRemedyForAFixedSubnetIncludesAnotherSubnet() {
        var pools = List.of(new NetworkSpec.Pool(SUBNET, Optional.empty(), Optional.empty()));
        var fixed = new NetworkSpec(
                BACK.name(), "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), pools);
        deploys.deploy(stack("demo_back", fixed));

        assertThat(deploys.refused(stack("demo_back", Specs.internal(fixed))))
                .anyMatch(message -> message.contains("also needs another subnet"));
    }
}
