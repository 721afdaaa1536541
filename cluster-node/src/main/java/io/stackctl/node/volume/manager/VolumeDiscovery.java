package io.stackctl.node.volume.manager;

import io.grpc.Context;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.api.DiscoveredVolumes;
import io.stackctl.node.control.api.VolumeSurvey;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.trust.Principal;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import io.stackctl.volume.VolumeMount;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.VolumeQuery;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks the nodes for the volumes that services are about to mount and whose location the cluster has not recorded yet.
 */
public final class VolumeDiscovery implements VolumeSurvey {
    private final Publisher publisher;
    private final VolumeNodes nodes;

    public VolumeDiscovery(Publisher publisher, AgentService agents, CommandBroker broker) {
        this.publisher = publisher;
        this.nodes = new VolumeNodes(publisher, agents, broker);
    }

    @Override
    public DiscoveredVolumes find(List<ServiceSpec> services) throws StatusException, InterruptedException {
        var deadline = Deadline.after(VolumeLimits.DISCOVERY_WAIT);
        while (true) {
            boolean wereConnected = allConnectedOrDown();
            var queryDeadline = Deadline.after(VolumeLimits.DISCOVERY_TIMEOUT);
            var found = search(services);
            var unsearched = VolumeAdoption.of(publisher.state(), found.services(), found.survey())
                    .unsearched();
            // A node that refused the query in time, as one without an engine does, has responded.
            boolean allResponded = wereConnected && allConnectedOrDown() && !queryDeadline.hasExpired();
            if (unsearched.isEmpty() || allResponded) {
                return found;
            }
            if (deadline.hasExpired()) {
                throw Refusals.refused(String.join("\n", unsearched));
            }
            Thread.sleep(VolumeLimits.DISCOVERY_PAUSE);
            // A deploy that the user has interrupted must not be applied a minute later.
            if (Context.current().isCancelled()) {
                throw ClientProgress.disconnected();
            }
        }
    }

    private boolean allConnectedOrDown() {
        return publisher
                .state()
                .nodes()
                .values()
                .allMatch(node -> node.status().state() == Node.State.DOWN || nodes.isConnected(node.id()));
    }

    private DiscoveredVolumes search(List<ServiceSpec> services) {
        var state = publisher.state();
        var permitted = VolumeAdoption.volumesWithoutLocation(state, services).isEmpty()
                ? List.<ServiceSpec>of()
                : permittedServices(state, services);
        var names = VolumeAdoption.volumesWithoutLocation(state, permitted);
        var found = new TreeMap<NodeId, SortedMap<String, EngineVolumeState>>();
        if (!names.isEmpty()) {
            var query = VolumeQuery.newBuilder()
                    .addAllNames(names)
                    .setDiscover(true)
                    .build();
            nodes.queryAllNodes(query, VolumeLimits.DISCOVERY_TIMEOUT).volumes().forEach((node, volumes) -> {
                var kinds = new TreeMap<String, EngineVolumeState>();
                volumes.forEach((name, volume) -> kinds.put(name, kind(volume)));
                found.put(node, kinds);
            });
        }
        return new DiscoveredVolumes(
                names.isEmpty() ? List.of() : permitted, new VolumeAdoption.NodeVolumeReports(found));
    }

    @Override
    public void requireExternalVolumes(List<ServiceSpec> services) throws StatusException {
        var state = publisher.state();
        var candidates = services.stream()
                .filter(spec -> !ExternalVolumes.unconfirmed(state, spec).isEmpty())
                .toList();
        ExternalVolumes.require(state, permittedServices(state, candidates), nodes);
    }

    /** The result names containers, so it is limited to the services that the caller may deploy. */
    @Override
    public List<String> checkOtherWriters(List<ServiceSpec> services) throws StatusException {
        var state = publisher.state();
        var grant = Principal.current().grant();
        return ForeignWriters.check(
                state,
                services.stream()
                        .filter(VolumeMount::any)
                        .filter(spec -> grant.role() == Grant.Role.ADMIN
                                || new SpecPolicy(grant).check(state, spec).isEmpty())
                        .toList(),
                nodes);
    }

    @Override
    public List<DataLossMessage> withoutEmptyVolumes(List<DataLossMessage> losses, ClusterState before) {
        return EmptyVolumes.without(losses, before, nodes);
    }

    @Override
    public Set<String> emptyVolumes(List<String> names) {
        return EmptyVolumes.among(names, publisher.state(), nodes);
    }

    private static EngineVolumeState kind(EngineVolumeMessage volume) {
        if (volume.getShared() || !volume.getDriver().equals("local")) {
            return EngineVolumeState.SHARED;
        }
        return volume.getEmpty() ? EngineVolumeState.EMPTY : EngineVolumeState.DATA;
    }

    /** Discovery reveals which node has a volume, so it is limited to the volumes that the caller may mount. */
    private static List<ServiceSpec> permittedServices(ClusterState state, List<ServiceSpec> services) {
        var grant = Principal.current().grant();
        var policy = new SpecPolicy(grant);
        return services.stream()
                .filter(service -> grant.role() == Grant.Role.ADMIN
                        || policy.check(state, service).stream()
                                .noneMatch(violation -> violation.needs().kind() == Permission.Kind.VOLUME))
                .toList();
    }
}
