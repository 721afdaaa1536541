package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Platform;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that allocated subnets avoid the addresses of other networks and of nodes. */
class AddressSpaceTest {
    @Test
    void whatIsTakenIsDistinguishedFromItsNeighbors() {
        var taken = AddressSpace.of(Stream.of("10.0.2.0/24", "10.0.1.0/24", "10.0.0.0/16", "10.9.0.7/32")
                .map(AddressSpaceTest::subnet)
                .toList());
        assertThat(List.of("10.0.0.0/8", "10.0.255.255/32", "10.9.0.0/24", "10.9.0.7/32"))
                .allMatch(text -> taken.overlaps(subnet(text)));
        assertThat(List.of("9.0.0.0/8", "10.1.0.0/16", "10.9.0.6/32", "10.9.0.8/29", "255.0.0.0/8"))
                .noneMatch(text -> taken.overlaps(subnet(text)));
    }

    @Test
    void aNetworkTakesNothingThatANodeHasOrReaches() {
        assertThat(served(host("10.0.0.9", "10.0.0.0/23"), host("10.0.2.200")).subnet())
                .contains(subnet("10.0.3.0/24"));
    }

    /** In a cloud network, the subnets next to a node's own are reached through the default route. */
    @Test
    void aNetworkStaysOutOfTheRangeAroundEachNode() {
        var nodes = new HostNetworks[] {host("10.0.1.9", "10.0.1.0/24"), host("10.1.7.9", "10.1.7.0/24")};
        assertThat(served(state("10.0.0.0/8", false, nodes)).subnet()).contains(subnet("10.2.0.0/24"));
        assertThat(served(state("10.0.0.0/8", true, nodes)).subnet()).contains(subnet("10.2.0.0/20"));
        assertThat(served(state("10.0.0.0/8", false, host("10.0.1.9", "10.0.0.0/8")))
                        .subnet())
                .contains(subnet("10.1.0.0/24"));
    }

    @Test
    void aPoolWithinTheRangeAroundANodeIsStillUsed() {
        var node = host("10.0.1.9", "10.0.1.0/24");
        assertThat(served(state("10.0.128.0/17", false, node)).subnet()).contains(subnet("10.0.128.0/24"));
        assertThat(served(state("10.0.128.0/17", true, node)).subnet()).contains(subnet("10.0.128.0/20"));
    }

    @Test
    void anExistingNetworkKeepsItsSubnetWhenANodeAppearsNextToIt() {
        var empty = state("10.0.0.0/8", false);
        var later = empty.with(List.of(
                new Change.PutNetwork(served(empty)), new Change.PutNode(node("n0", host("10.0.1.9", "10.0.0.0/16")))));
        assertThat(served(later).subnet()).contains(subnet("10.0.0.0/24"));
    }

    /** Otherwise a corporate route to the whole private range would leave no subnet available. */
    @Test
    void aRouteToAWholePoolIsPassedOverAndAddressesInItAreNot() {
        assertThat(served(host("10.0.0.9", "10.0.0.0/8"), host("10.0.1.1", "10.0.0.0/8"))
                        .subnet())
                .contains(subnet("10.0.2.0/24"));
    }

    @Test
    void whereNothingIsLeftTheNodesThatHaveItAreNamed() {
        var host = host("10.0.0.9", "10.0.0.0/23", "10.0.2.0/23");
        assertThat(served(host).subnet()).isEmpty();
        assertThat(Subnets.waitReason(state(host), served(host)))
                .isEqualTo(
                        "all address pools of the cluster are in use by networks or by the addresses and routes of these nodes: n0; specify a subnet for the network");
    }

    /** Returns the network after subnet allocation. */
    private static Network served(HostNetworks... hosts) {
        return served(state(hosts));
    }

    private static Network served(ClusterState state) {
        var observed = new Observed(Tasks.START, Tasks.START, Immutable.emptyMap());
        var draft = new TickDraft(state, observed, () -> "id", TickWork.everything(state));
        Subnets.allocate(draft);
        return draft.state().networks().values().findFirst().orElseThrow();
    }

    private static ClusterState state(HostNetworks... hosts) {
        return state("10.0.0.0/22", false, hosts);
    }

    private static ClusterState state(String pool, boolean attachable, HostNetworks... hosts) {
        var settings = new ClusterSettings(
                Optional.empty(),
                2,
                5,
                List.of(subnet(pool)),
                24,
                Optional.empty(),
                Duration.ofSeconds(5),
                Optional.empty());
        var spec = new NetworkSpec(
                "net", "overlay", Immutable.emptyMap(), false, attachable, Immutable.emptyMap(), List.of());
        var network = new Network(
                new NetworkId("net"),
                Optional.empty(),
                spec,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                Tasks.START,
                false);
        var state = ClusterState.EMPTY.with(List.of(new Change.PutSettings(settings), new Change.PutNetwork(network)));
        for (int index = 0; index < hosts.length; index++) {
            state = state.with(new Change.PutNode(node("n" + index, hosts[index])));
        }
        return state;
    }

    private static Node node(String name, HostNetworks networks) {
        var description = new Node.Description(
                name, new Platform("linux", "x86_64"), 1, 1, Immutable.emptyMap(), 2, Optional.empty());
        return new Node(
                new NodeId(name),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description.with(networks),
                new Node.NodeStatus(Node.State.READY, "", "192.0.2.1:2377"),
                Tasks.START,
                Tasks.START);
    }

    private static HostNetworks host(String address, String... routes) {
        return HostNetworks.of(
                List.of(Ipv4Address.parse(address).orElseThrow()),
                Stream.of(routes).map(AddressSpaceTest::subnet).toList());
    }

    private static Subnet subnet(String text) {
        return Subnet.parse(text).orElseThrow();
    }
}
