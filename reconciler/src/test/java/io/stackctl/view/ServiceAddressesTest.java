package io.stackctl.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Vxlan;
import io.stackctl.plan.Specs;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests virtual IPs in the desired node state. */
class ServiceAddressesTest {
    private static final NetworkId BACK = new NetworkId("back");
    private static final NodeId NODE = new NodeId("n1");
    private static final Serving IN = new Serving.InRotation(Revision.ZERO);

    private final DesiredNodeStates start = DesiredNodeStates.of(ClusterState.EMPTY.with(List.of(
            new Change.PutNode(node("n1", true)),
            new Change.PutNode(node("n2", true)),
            new Change.PutNode(node("apart", false)),
            new Change.PutNetwork(network()),
            spec("web"),
            spec("db"),
            new Change.PutService(service("web", "10.9.0.100")),
            new Change.PutTask(task("web", 1, "n1", "10.9.0.12", IN)),
            new Change.PutTask(task("web", 2, "n2", "10.9.0.11", IN)),
            new Change.PutTask(task("web", 3, "n2", "10.9.0.13", Serving.PENDING)),
            new Change.PutTask(task("web", 4, "apart", "10.9.0.14", IN)))));

    @Test
    void anAddressRoutesToTheTasksThatServeAndCanBeReached() {
        assertThat(served(start)).isEqualTo("[10.9.0.100=[10.9.0.11, 10.9.0.12]]");
    }

    @Test
    void connectionsAreNotHeldAtAnAddressOnANetworkThatTheServiceHasLeft() {
        var port = new PortSpec(
                80,
                Optional.of(8080),
                PortSpec.Protocol.TCP,
                PortSpec.PublishMode.INGRESS,
                Optional.empty(),
                Optional.of(Duration.ofSeconds(30)),
                false);
        var web = service("web", "10.9.0.100").withPorts(List.of(port));
        var attached = ClusterState.EMPTY.with(
                List.of(new Change.PutNetwork(network()), spec("web"), new Change.PutService(web)));
        var left =
                attached.with(new Change.PutSpec(web.spec(), attached.spec(web).withNetworks(List.of())));

        assertThat(Frontends.of(attached, web, List.of()).getFirst().parkedServicePort())
                .contains(new Frontend.ServicePort(List.of(address("10.9.0.100")), 80));
        assertThat(Frontends.of(left, web, List.of()).getFirst().parkedServicePort())
                .isEmpty();
    }

    @Test
    void anAddressWithoutAServingTaskStaysSoThatCallersAreRefusedAtOnce() {
        var none = follow(
                new Change.PutTask(task("web", 1, "n1", "10.9.0.12", Serving.OUT)),
                new Change.RemoveTask(task("web", 2, "n2", "10.9.0.11", IN).key()));
        assertThat(served(none)).isEqualTo("[10.9.0.100=[]]");
    }

    @Test
    void anAddressGoesWithItsServiceAndMayBeTheNextOnesAtOnce() {
        var next = follow(
                new Change.PutService(service("db", "10.9.0.100")),
                new Change.RemoveService(new ServiceId("web")),
                new Change.PutTask(task("db", 1, "n1", "10.9.0.20", IN)));
        assertThat(served(next)).isEqualTo("[10.9.0.100=[10.9.0.20]]");
    }

    @Test
    void aTaskThatComesOrGoesIsReportedAlone() {
        var next = follow(new Change.PutTask(task("web", 3, "n2", "10.9.0.13", IN)));
        var delta = NodeStateDelta.between(start.desiredState(NODE), next.desiredState(NODE), Comparisons.UNCACHED)
                .services();
        assertThat(delta.removed()).isEmpty();
        assertThat(delta.changed().get(BACK))
                .isEqualTo(Map.of(
                        address("10.9.0.100"),
                        new AddressChange(new TreeSet<>(List.of(address("10.9.0.13"))), new TreeSet<>())));
    }

    @Test
    void aNameResolvesToTheAddressOnNodesThatKnowItAndToTheTasksOnOthers() {
        assertThat(names(start)).containsEntry("web", addresses("10.9.0.11", "10.9.0.12", "10.9.0.14"));
        var node = start.state().nodes().get(NODE).orElseThrow();
        var knows = node.with(node.description().withServiceAddresses(true), Instant.EPOCH);
        assertThat(names(follow(new Change.PutNode(knows))))
                .containsEntry("web", addresses("10.9.0.100"))
                .containsEntry("tasks.web", addresses("10.9.0.11", "10.9.0.12", "10.9.0.14"));
    }

    @Test
    void aServiceThatIsSwitchedToItsTasksIsFoundByThemAtOnce() {
        var node = start.state().nodes().get(NODE).orElseThrow();
        var key = new SpecKey(new ServiceId("web"), SpecVersion.FIRST.next());
        var switched = follow(
                new Change.PutNode(node.with(node.description().withServiceAddresses(true), Instant.EPOCH)),
                new Change.PutSpec(key, Specs.endpoint(Specs.service("web", "back"), EndpointMode.DNSRR)),
                new Change.PutService(
                        service("web", "10.9.0.100").moved(key.version(), Progress.SETTLED, Instant.EPOCH)));
        assertThat(names(switched)).containsEntry("web", addresses("10.9.0.11", "10.9.0.12", "10.9.0.14"));
        assertThat(served(switched)).startsWith("[10.9.0.100=");
    }

    /**
     * A container reported by a node counts only if its address is in that node's range. Any other address may belong
     * to a task.
     */
    @Test
    void aContainerThatIsNoTaskIsFoundByItsNameButTakesNoneFromAService() {
        var node = start.state().nodes().get(new NodeId("n2")).orElseThrow();
        var attached = List.of(
                new AttachedContainer(BACK, address("10.9.0.11"), List.of("thief")),
                new AttachedContainer(BACK, address("10.9.0.241"), List.of("debug", "web")));
        var range = network()
                .withRanges(Immutable.sorted(
                        Map.of(node.id(), Subnet.parse("10.9.0.240/28").orElseThrow())));
        var joined = follow(
                new Change.PutNetwork(range),
                new Change.PutNode(node.with(node.description().withAttached(attached), Instant.EPOCH)));
        assertThat(names(joined))
                .containsEntry("debug", addresses("10.9.0.241"))
                .containsEntry("web", addresses("10.9.0.11", "10.9.0.12", "10.9.0.14"))
                .doesNotContainKey("thief");
        assertThat(reached(joined).get(address("10.9.0.241"))).contains("192.0.2.1");

        var left = joined.next(
                joined.state().with(new Change.PutNode(node)).restoredAs(new Revision(2), Instant.EPOCH),
                List.of(new Change.PutNode(node)),
                ViewGuard.NONE);
        assertThat(names(left)).doesNotContainKey("debug");
        assertThat(reached(left).get(address("10.9.0.241"))).isEmpty();
    }

    /**
     * When a node forwards a client's IPv6 connection to a task on another node, that node must know where to send the
     * reply.
     */
    @Test
    void nodesKnowEachOthersBridgesWhereContainersHaveIpv6Addresses() {
        var other = new NodeId("n2");
        SortedMap<NodeId, Ipv4Address> both =
                Immutable.sorted(Map.of(NODE, address("10.9.0.1"), other, address("10.9.0.2")));
        var network = network().with(both, Optional.empty());
        assertThat(reached(follow(new Change.PutNetwork(network))).contains(address("10.9.0.2")))
                .isFalse();

        var joined = follow(new Change.PutNetwork(
                network.with(Ipv6Subnet.parse("fd00:9::/64").orElseThrow())));
        assertThat(reached(joined).get(address("10.9.0.2"))).contains("192.0.2.1");

        // A task reuses the bridge's former address.
        var changes = List.<Change>of(
                new Change.RemoveNode(other),
                new Change.PutNetwork(network()),
                new Change.PutTask(task("web", 2, "n1", "10.9.0.2", IN)));
        var after = joined.state().with(changes).restoredAs(new Revision(2), Instant.EPOCH);
        var left = joined.next(after, changes, ViewGuard.NONE);
        assertThat(left.desiredState(NODE))
                .isEqualTo(DesiredNodeStates.of(after).desiredState(NODE));
        assertThat(reached(left).contains(address("10.9.0.2"))).isTrue();
    }

    /**
     * Applies the changes, and checks that incremental updates produce the same desired node state as a full rebuild.
     */
    private DesiredNodeStates follow(Change... changes) {
        var after = start.state().with(List.of(changes)).restoredAs(new Revision(1), Instant.EPOCH);
        var next = start.next(after, List.of(changes), ViewGuard.NONE);
        var again = DesiredNodeStates.of(after).desiredState(NODE);
        var before = start.desiredState(NODE);
        assertThat(next.desiredState(NODE)).isEqualTo(again);
        assertThat(NodeStateDelta.between(before, again, Comparisons.UNCACHED).appliedTo(before, new Revision(1)))
                .isEqualTo(again);
        assertThat(NodeStateDelta.inDetail(before, again).appliedTo(before, new Revision(1)))
                .isEqualTo(again);
        return next;
    }

    private static String served(DesiredNodeStates nodeStates) {
        return String.valueOf(nodeStates.desiredState(NODE).services().get(BACK));
    }

    private static Map<String, List<Ipv4Address>> names(DesiredNodeStates nodeStates) {
        return Objects.requireNonNull(nodeStates.desiredState(NODE).zones().get(BACK))
                .names();
    }

    private static Table<Ipv4Address, String> reached(DesiredNodeStates nodeStates) {
        return Objects.requireNonNull(nodeStates.desiredState(NODE).endpoints().get(BACK));
    }

    private static List<Ipv4Address> addresses(String... all) {
        return Stream.of(all).map(ServiceAddressesTest::address).toList();
    }

    private static Node node(String id, boolean reached) {
        var description = new Node.Description(
                        id, new Platform("linux", "x86_64"), 1, 1, Immutable.emptyMap(), 2, Optional.empty())
                .with(reached ? Optional.of(new DataPath("", 1500)) : Optional.empty());
        return new Node(
                new NodeId(id),
                1,
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                Immutable.emptyMap(),
                description,
                new Node.NodeStatus(Node.State.READY, "", "192.0.2.1:2377"),
                Instant.EPOCH,
                Instant.EPOCH);
    }

    private static Network network() {
        SortedMap<NodeId, Ipv4Address> gateways = Immutable.sorted(Map.of(NODE, address("10.9.0.1")));
        return new Network(
                        BACK,
                        Optional.empty(),
                        Specs.network("back"),
                        Subnet.parse("10.9.0.0/24"),
                        gateways,
                        Optional.empty(),
                        Instant.EPOCH,
                        false)
                .with(new Vxlan(Vxlan.FIRST, 1450, false));
    }

    private static Service service(String name, String address) {
        return new Service(
                        new ServiceId(name),
                        Optional.empty(),
                        name,
                        SpecVersion.FIRST,
                        Optional.empty(),
                        Progress.SETTLED,
                        List.of(),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        false)
                .withAddresses(Immutable.sorted(Map.of(BACK, address(address))));
    }

    private static Task task(String service, int replica, String node, String address, Serving serving) {
        return new Task(
                new TaskKey(new ServiceId(service), new TaskId(service + replica)),
                SpecVersion.FIRST,
                new Slot.Replica(replica),
                Optional.of(new NodeId(node)),
                Desired.RUNNING,
                Status.of(Phase.RUNNING, Instant.EPOCH, ""),
                serving,
                new CreationOrder(Revision.ZERO, replica),
                Instant.EPOCH,
                Optional.empty(),
                Instant.EPOCH,
                Attempts.NONE,
                List.of(new TaskAddress(BACK, address(address))),
                Optional.empty());
    }

    private static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    private static Change spec(String name) {
        return new Change.PutSpec(new SpecKey(new ServiceId(name), SpecVersion.FIRST), Specs.service(name, "back"));
    }
}
