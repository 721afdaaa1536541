package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.Answered;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.trust.Principal;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeAdoption;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import io.stackctl.wire.proto.DataLossMessage;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Asks the nodes for the volumes that services are about to mount and whose location the cluster has not recorded yet.
 */
public final class VolumeDiscovery {
    private final Publisher publisher;
    private final VolumeNodes nodes;

    public VolumeDiscovery(Publisher publisher, AgentService agents, CommandBroker broker) {
        this.publisher = publisher;
        this.nodes = new VolumeNodes(publisher, agents, broker);
    }

    /** What the nodes reported about the volumes of these services. */
    public record Findings(List<ServiceSpec> services, VolumeAdoption.NodeVolumeReports survey) {
        /** Returns the state with the discovered volume locations, against which the services would be planned. */
        public ClusterState applyLocations(ClusterState state) throws StatusException {
            var adoption = VolumeAdoption.of(state, services, survey);
            if (!adoption.refusals().isEmpty()) {
                throw Refusals.refused(String.join("\n", adoption.refusals()));
            }
            return state.with(adoption.changes());
        }

        public List<String> notes(ClusterState state) {
            return VolumeAdoption.of(state, services, survey).notes();
        }

        /** Wraps the request so that it also records the volume locations. Nothing is recorded if it is refused. */
        public <T> Request<T> wrap(Request<T> request) {
            return services.isEmpty() ? request : new RequestWithLocations<>(request, this);
        }
    }

    private record RequestWithLocations<T>(Request<T> request, Findings findings) implements Request<T> {
        @Override
        public RequestId id() {
            return request.id();
        }

        @Override
        public String reason() {
            return request.reason();
        }

        @Override
        public Planned<T> plan(ClusterState state, Context context) {
            var adoption = VolumeAdoption.of(state, findings.services(), findings.survey());
            if (!adoption.refusals().isEmpty()) {
                return new Planned.Refused<>(
                        RequestError.of(RequestError.Kind.CONFLICT, String.join("\n", adoption.refusals())));
            }
            return switch (request.plan(state.with(adoption.changes()), context)) {
                case Planned.Refused<T> refused -> refused;
                case Planned.Accepted<T>(var changes, var reply) ->
                    new Planned.Accepted<>(
                            Stream.concat(adoption.changes().stream(), changes.stream())
                                    .toList(),
                            reply);
            };
        }

        @Override
        public T replyToRetry(Answered result) {
            return request.replyToRetry(result);
        }
    }

    public Findings find(List<ServiceSpec> services) {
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
        return new Findings(names.isEmpty() ? List.of() : permitted, new VolumeAdoption.NodeVolumeReports(found));
    }

    /**
     * Omits the data loss warnings for discarded anonymous volumes that are empty. {@code before} is the cluster state
     * before the plan is applied.
     */
    public List<DataLossMessage> withoutEmptyVolumes(List<DataLossMessage> losses, ClusterState before) {
        return EmptyVolumes.without(losses, before, nodes);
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
