package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TransitPort;
import io.stackctl.plan.Specs;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the allocation of virtual IPs and transit ports to services. */
class ServiceAllocationTest {
    private static final ServiceId SERVICE = new ServiceId("service");
    private static final ServiceId OTHER = new ServiceId("other");

    private ClusterState state = ClusterState.EMPTY.with(List.of(
            new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT)),
            new Change.PutNetwork(network("back", "10.9.0.0/24")),
            new Change.PutNetwork(network("front", "10.8.0.0/24"))));

    @Test
    void aServiceHasOneOnEachOfItsNetworksAndKeepsItOverUpdates() {
        deploy(on("back", "front"));
        var given = addresses();
        assertThat(given).containsOnlyKeys(new NetworkId("back"), new NetworkId("front"));
        deploy(on("front", "back"));
        assertThat(addresses()).isEqualTo(given);
    }

    @Test
    void aServiceWhoseNameResolvesToItsTasksHasNone() {
        deploy(Specs.endpoint(on("back"), EndpointMode.DNSRR));
        assertThat(addresses()).isEmpty();
        deploy(on("back"));
        assertThat(addresses()).hasSize(1);
        put(new Change.PutTask(task("10.9.0.77", Phase.RUNNING)));
        deploy(Specs.endpoint(on("back"), EndpointMode.DNSRR));
        assertThat(addresses()).isEmpty();
    }

    @Test
    void aServiceGetsItsAddressBackAfterLeavingANetworkOrUsingDnsrr() {
        deploy(on("back", "front"));
        var given = addresses();
        deploy(on("front"));
        deploy(Specs.endpoint(on("front"), EndpointMode.DNSRR));
        assertThat(addresses()).isEmpty();
        deploy(on("back", "front"));
        assertThat(addresses()).isEqualTo(given);
    }

    @Test
    void aReservationEndsWithTheLastSpecThatHasTheNetwork() {
        deploy(on("back", "front"));
        deploy(Specs.endpoint(on("front"), EndpointMode.DNSRR));
        assertThat(service().addresses()).hasSize(2);
        put(new Change.RemoveSpec(new SpecKey(SERVICE, SpecVersion.FIRST)));
        assertThat(service().addresses()).containsOnlyKeys(new NetworkId("front"));
    }

    @Test
    void aFullSubnetGivesAReservedAddressToAnotherService() {
        put(new Change.PutNetwork(network("back", "10.9.0.0/30")));
        deploy(on("back"));
        deploy(OTHER, on("back"));
        assertThat(state.services().get(OTHER).orElseThrow().addresses()).isEmpty();
        deploy(on("front"));
        assertThat(state.services().get(OTHER).orElseThrow().addresses()).containsValue(address("10.9.0.2"));
        assertThat(service().addresses()).containsOnlyKeys(new NetworkId("front"));
    }

    @Test
    void aFullSubnetGivesAReservedAddressToATask() {
        put(new Change.PutNetwork(network("back", "10.9.0.0/30")));
        deploy(on("back"));
        deploy(Specs.endpoint(on("back"), EndpointMode.DNSRR));
        assertThat(addressOfNewTask()).isEqualTo(address("10.9.0.2"));
        assertThat(service().addresses()).isEmpty();
    }

    @Test
    void aReservedAddressYieldsToAFixedAddress() {
        deploy(on("back", "front"));
        var named = new NetworkAttachment("back", List.of(), Immutable.emptyMap(), Ipv4Address.parse("10.9.0.2"));
        deploy(Specs.endpoint(on("back").withNetworks(List.of(named)), EndpointMode.DNSRR));
        assertThat(addressOfNewTask()).isEqualTo(address("10.9.0.2"));
        assertThat(service().addresses()).containsOnlyKeys(new NetworkId("front"));
    }

    @Test
    void aReservedAddressDoesNotDelayTheRemovalOfItsNetwork() {
        deploy(on("back", "front"));
        deploy(on("front"));
        var back = state.networks().get(new NetworkId("back")).orElseThrow();
        put(new Change.PutNetwork(back.markedForRemoval()));
        var draft = draft();
        UnreferencedObjects.removeNetworks(draft);
        state = state.with(draft.changes());
        assertThat(state.networks().contains(back.id())).isFalse();
        assertThat(service().addresses()).containsOnlyKeys(new NetworkId("front"));
    }

    private Ipv4Address addressOfNewTask() {
        var draft = draft();
        new Replicator().run(draft);
        put(draft.changes().toArray(Change[]::new));
        return state.tasks()
                .of(SERVICE)
                .values()
                .findFirst()
                .orElseThrow()
                .addresses()
                .getFirst()
                .address();
    }

    @Test
    void aServiceThatWasStoredWithoutAnAddressGetsOne() {
        deploy(on("back"));
        var stored = state.services().values().findFirst().orElseThrow();
        state = state.with(new Change.PutService(stored.withoutAddress(new NetworkId("back"))));
        assertThat(addresses()).isEmpty();
        put(new Change.PutSettings(state.settings()));
        assertThat(addresses()).hasSize(1);
    }

    @Test
    void whereASubnetIsFullAServiceGetsOneAsSoonAsATaskEnds() {
        put(new Change.PutNetwork(network("back", "10.9.0.0/30")));
        put(new Change.PutTask(task("10.9.0.2", Phase.RUNNING)));
        deploy(on("back"));
        assertThat(addresses()).isEmpty();
        put(new Change.PutTask(task("10.9.0.2", Phase.SHUTDOWN)));
        assertThat(addresses()).containsValue(address("10.9.0.2"));
    }

    @Test
    void anAddressThatASpecNamesForItsTaskIsLeftToIt() {
        var named = new NetworkAttachment("back", List.of(), Immutable.emptyMap(), Ipv4Address.parse("10.9.0.2"));
        deploy(on("back").withNetworks(List.of(named)));
        assertThat(addresses()).containsValue(address("10.9.0.3"));
    }

    @Test
    void aNetworkIsLeftWhenTheLastTaskOnItHasEnded() {
        deploy(on("back", "front"));
        var both = addresses();
        put(new Change.PutTask(task("10.9.0.77", Phase.RUNNING)));
        deploy(on("front"));
        assertThat(addresses()).isEqualTo(both);
        put(new Change.PutTask(task("10.9.0.77", Phase.SHUTDOWN)));
        assertThat(addresses()).containsOnlyKeys(new NetworkId("front"));
    }

    @Test
    void aPublishedPortKeepsItsNumberBetweenNodesAndNoOtherGetsIt() {
        var web = Specs.port(80, 8080, PortSpec.PublishMode.INGRESS);
        var other = Specs.port(443, 8080, PortSpec.PublishMode.INGRESS);
        deploy(Specs.ports(on("back"), web, Specs.port(22, 22, PortSpec.PublishMode.HOST)));
        var first = transit();
        assertThat(first).extracting(TransitPort::published).containsExactly(80);
        state = state.restoredAs(state.revision().next(), Tasks.START);
        deploy(Specs.ports(on("back"), other, web));
        assertThat(transit()).hasSize(2).containsAll(first);
        assertThat(transit()).extracting(TransitPort::number).doesNotHaveDuplicates();
    }

    private List<TransitPort> transit() {
        return state.services().get(SERVICE).orElseThrow().transit();
    }

    private void deploy(ServiceSpec spec) {
        deploy(SERVICE, spec);
    }

    private void deploy(ServiceId id, ServiceSpec spec) {
        var live = state.services().get(id);
        var version = live.map(service -> service.version().next()).orElse(SpecVersion.FIRST);
        var next = live.map(service -> service.moved(version, Progress.SETTLED, Tasks.START))
                .orElseGet(() -> new Service(
                        id,
                        Optional.empty(),
                        spec.name(),
                        version,
                        Optional.empty(),
                        Progress.SETTLED,
                        List.of(),
                        Tasks.START,
                        Tasks.START,
                        false));
        put(new Change.PutSpec(new SpecKey(id, version), spec), new Change.PutService(next));
    }

    private void put(Change... changes) {
        state = state.with(List.of(changes));
        var draft = draft();
        new Allocator().run(draft);
        ReservedAddresses.releaseExpired(draft);
        state = state.with(draft.changes());
    }

    private TickDraft draft() {
        var observed = new Observed(Tasks.START, Tasks.START, Immutable.emptyMap());
        return new TickDraft(state, observed, () -> "id", TickWork.everything(state));
    }

    private Service service() {
        return state.services().get(SERVICE).orElseThrow();
    }

    private SortedMap<NetworkId, Ipv4Address> addresses() {
        return VirtualIps.inUse(state, service());
    }

    private static ServiceSpec on(String... networks) {
        return Specs.service("web", "")
                .withNetworks(Stream.of(networks)
                        .map(name -> new NetworkAttachment(name, List.of(), Immutable.emptyMap(), Optional.empty()))
                        .toList());
    }

    /** Returns the only task of the first spec version. */
    private static Task task(String address, Phase phase) {
        return Tasks.task(1, "n1", phase).addressed(List.of(new TaskAddress(new NetworkId("back"), address(address))));
    }

    private static Ipv4Address address(String text) {
        return Ipv4Address.parse(text).orElseThrow();
    }

    private static Network network(String name, String subnet) {
        return new Network(
                new NetworkId(name),
                Optional.empty(),
                Specs.network(name),
                Subnet.parse(subnet),
                Immutable.emptyMap(),
                Optional.empty(),
                Tasks.START,
                false);
    }
}
