package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.control.loop.RootRotation;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.trust.Principal;
import io.stackctl.port.TargetChange;
import io.stackctl.rollout.NetworkSidecars;
import io.stackctl.rollout.SlotWait;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.schedule.Capacity;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.view.RememberedDeploys;
import io.stackctl.view.StackPhase;
import io.stackctl.volume.VolumeNames;
import io.stackctl.wire.DeployRecordCodec;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.QuarantineCodec;
import io.stackctl.wire.ServiceCodec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.StackCodec;
import io.stackctl.wire.TaskCodec;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.ListServicesReply;
import io.stackctl.wire.proto.ListServicesRequest;
import io.stackctl.wire.proto.ListStacksReply;
import io.stackctl.wire.proto.ListTasksReply;
import io.stackctl.wire.proto.ListTasksRequest;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.NodeRejectionMessage;
import io.stackctl.wire.proto.ServiceStateMessage;
import io.stackctl.wire.proto.StackStatusMessage;
import io.stackctl.wire.proto.StackSummaryMessage;
import io.stackctl.wire.proto.VersionedSpecMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds listing responses from one cluster state. They never include secret values. */
public final class Listings {
    private final ClusterState state;

    private final Table<Workload, Quarantine> quarantines;

    public Listings(ClusterState state) {
        this(state, state.quarantines());
    }

    private Listings(ClusterState state, Table<Workload, Quarantine> quarantines) {
        this.state = state;
        this.quarantines = quarantines;
    }

    /** Creates listings that include the quarantines that the leader has not stored yet, or cannot store. */
    static Listings of(ClusterState state, Quarantines quarantines) {
        return new Listings(state, quarantines.forClients(state));
    }

    /** Takes the whole state, because a record lasts as long as volumes that a grant's part of the state may lack. */
    static ListStacksReply rememberedDeploys(ClusterState state, Grant grant) {
        var reply = ListStacksReply.newBuilder();
        state.deployRecords()
                .values()
                .filter(record -> (grant.isAdmin() || grant.covers(record.stack())) && record.isInUse(state))
                .forEach(record ->
                        reply.addRememberedDeploys(DeployRecordCodec.toMessage(RememberedDeploys.of(state, record))));
        return reply.build();
    }

    ListStacksReply stacks() {
        var reply = ListStacksReply.newBuilder();
        for (var stack : state.stacks()) {
            if (!stack.removing()) {
                reply.addStacks(StackSummaryMessage.newBuilder()
                        .setStack(StackCodec.toMessage(stack))
                        .setServices(StackPhase.services(state, stack).size()));
            }
        }
        return reply.build();
    }

    ListServicesReply services(ListServicesRequest request) {
        var found = new ArrayList<Service>();
        var reply = ListServicesReply.newBuilder();
        if (request.getNamesOrIdsCount() == 0) {
            found.addAll(inStack(request.getStack()));
        }
        for (var name : request.getNamesOrIdsList()) {
            Lookup.service(state, name).ifPresentOrElse(found::add, () -> reply.addNotFound(name));
        }
        boolean full = request.getNamesOrIdsCount() > 0;
        found.forEach(service -> reply.addServices(full ? detailedService(service) : service(service)));
        return reply.addAllNodes(nodes()).build();
    }

    /** {@code fullState} includes the stacks that the caller may not see, because their tasks occupy the nodes too. */
    ListTasksReply tasks(ListTasksRequest request, ClusterState fullState) {
        var reply = ListTasksReply.newBuilder();
        var found = new ArrayList<Service>();
        if (request.getServicesCount() == 0) {
            found.addAll(inStack(request.getStack()));
        }
        for (var name : request.getServicesList()) {
            Lookup.service(state, name).ifPresentOrElse(found::add, () -> reply.addNotFound(name));
        }
        if (request.getExplainPlacement()
                && !found.isEmpty()
                && fullState.specs().contains(found.getFirst().spec())) {
            Capacity.rejections(fullState, found.getFirst().spec())
                    .forEach(rejection -> reply.addRejections(NodeRejectionMessage.newBuilder()
                            .setNodeId(rejection.node().value())
                            .setReason(rejection.reason())));
        }
        var nodes = new TreeSet<>(request.getNodesList());
        for (var service : found) {
            if (!nodes.isEmpty() && !runsOn(service, nodes)) {
                continue;
            }
            reply.addServices(service(service, nodes));
            state.specs()
                    .get(service.spec())
                    .ifPresent(spec -> reply.addAllPinnedVolumes(pinnedVolumes(fullState, spec)));
            olderSpecs(service)
                    .forEach(key -> reply.addSpecs(VersionedSpecMessage.newBuilder()
                            .setServiceId(key.service().value())
                            .setVersion(key.version().value())
                            .setSpec(SpecCodec.toMessage(state.spec(key)))));
        }
        return reply.addAllNodes(nodes()).build();
    }

    private static List<String> pinnedVolumes(ClusterState state, ServiceSpec spec) {
        var names = new ArrayList<String>();
        for (MountSpec mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.Volume volume
                    && VolumeNames.of(spec, volume).stream().anyMatch(name -> isPinned(state, name))) {
                volume.name().ifPresent(names::add);
            }
        }
        return names;
    }

    private static boolean isPinned(ClusterState state, String name) {
        return state.volumes()
                .get(name)
                .filter(volume -> !volume.nodes().isEmpty())
                .filter(volume ->
                        state.settings().waitsForVolumes() || volume.standby().isPresent())
                .isPresent();
    }

    private static ListNodesReply.Builder nodesReply() {
        var reply = ListNodesReply.newBuilder();
        var grant = Principal.current().grant();
        return grant.isAdmin() ? reply : reply.setCallerGrant(TrustCodec.toMessage(grant));
    }

    ListNodesReply managers() {
        return nodesReply()
                .addAllNodes(state.nodes()
                        .values()
                        .filter(node -> node.role() == Node.Role.MANAGER)
                        .map(Listings::forClients)
                        .toList())
                .build();
    }

    ListNodesReply nodes(String self, String leader, List<NodeId> unreachable) {
        return nodesReply()
                .addAllNodes(nodes())
                .setSelf(self)
                .setLeader(leader)
                .addAllSilent(unreachable.stream().map(NodeId::value).toList())
                .addAllNeedingRotation(RootRotation.pendingNodes(state).stream()
                        .map(node -> node.id().value())
                        .toList())
                .build();
    }

    public StackStatusMessage status(String name, boolean includeRemoving) {
        var status = status(name);
        var stack = StackPhase.find(state, name, includeRemoving);
        if (stack.isEmpty()) {
            return status.setPhase(StackCodec.toMessage(StackPhase.ABSENT)).build();
        }
        stack.get()
                .current()
                .ifPresent(current -> status.setStackRevision(current.number())
                        .setOrigin(StackCodec.originToMessage(current.origin(), current.message())));
        StackPhase.rollbackReason(stack.get()).ifPresent(status::setWhyBack);
        StackPhase.services(state, stack.get()).forEach(service -> status.addServices(service(service)));
        return status.setPhase(StackCodec.toMessage(StackPhase.of(state, stack.get())))
                .build();
    }

    /**
     * Returns the status of a single service in the form of a stack status. The service version serves as the stack
     * revision.
     */
    public StackStatusMessage serviceStatus(String name, ServiceId id) {
        var status = status(name);
        var found = state.services().get(id);
        found.ifPresent(service -> status.addServices(service(service))
                .setStackRevision(service.version().value()));
        return status.setPhase(StackCodec.toMessage(found.map(StackPhase::of).orElse(StackPhase.ABSENT)))
                .build();
    }

    private StackStatusMessage.Builder status(String name) {
        return StackStatusMessage.newBuilder()
                .setRevision(state.revision().value())
                .setName(name)
                .setAt(Nanos.of(state.at()))
                .addAllNodes(nodes());
    }

    private List<Service> inStack(String name) {
        if (name.isEmpty()) {
            return state.services()
                    .values()
                    .filter(service -> !service.removing())
                    .sorted(Comparator.comparing(Service::name))
                    .toList();
        }
        return StackPhase.find(state, name, false)
                .map(stack -> StackPhase.services(state, stack))
                .orElse(List.of());
    }

    private boolean runsOn(Service service, SortedSet<String> nodes) {
        var taskNodes = new TreeSet<String>();
        state.tasks().of(service.id()).forEach((_, task) -> task.node().ifPresent(node -> taskNodes.add(node.value())));
        taskNodes.retainAll(nodes);
        return !taskNodes.isEmpty();
    }

    private ServiceStateMessage service(Service service) {
        return service(service, new TreeSet<>());
    }

    /** Includes the previous spec, if it is still stored. */
    private ServiceStateMessage detailedService(Service service) {
        var message = service(service).toBuilder();
        service.previous()
                .map(version -> new SpecKey(service.id(), version))
                .filter(state.specs()::contains)
                .ifPresent(key -> message.setPreviousSpec(SpecCodec.toMessage(state.spec(key))));
        return message.build();
    }

    /**
     * Builds the message for a service and its tasks.
     *
     * @param nodes include only the tasks on these nodes; empty for all nodes
     */
    private ServiceStateMessage service(Service service, SortedSet<String> nodes) {
        var message = ServiceStateMessage.newBuilder()
                .setService(ServiceCodec.toMessage(service))
                .setSpec(SpecCodec.toMessage(state.spec(service)))
                .addAllStalledRestores(SlotWait.Restore.stalledVolumes(state, service));
        specBeforeTargetChange(service).map(SpecCodec::toMessage).ifPresent(message::setPreviousSpec);
        service.stack().flatMap(id -> state.stacks().get(id)).map(Stack::name).ifPresent(message::setStackName);
        quarantines.get(Workload.of(service)).map(QuarantineCodec::toMessage).ifPresent(message::setQuarantine);
        VirtualIps.inUse(state, service)
                .forEach((id, address) -> state.networks()
                        .get(id)
                        .flatMap(Network::subnet)
                        .ifPresent(subnet -> message.addVirtualAddresses(
                                Pairs.message(id.value(), address + "/" + subnet.prefix()))));
        state.tasks().of(service.id()).forEach((_, task) -> {
            if (nodes.isEmpty()
                    || task.node().map(node -> nodes.contains(node.value())).orElse(false)) {
                message.addTasks(TaskCodec.toMessage(task));
            }
        });
        return message.build();
    }

    /** A client needs the previous spec to explain a rollout's wait for a new target. */
    private Optional<ServiceSpec> specBeforeTargetChange(Service service) {
        return service.previous()
                .flatMap(version -> state.specs().get(new SpecKey(service.id(), version)))
                .filter(previous ->
                        !TargetChange.between(previous, state.spec(service)).isEmpty())
                .filter(_ -> Stream.concat(Stream.of(service), NetworkSidecars.of(state, service).stream())
                        .anyMatch(member -> member.progress() instanceof Progress.Rolling));
    }

    private SortedSet<SpecKey> olderSpecs(Service service) {
        var keys = new TreeSet<SpecKey>();
        state.tasks().of(service.id()).forEach((_, task) -> keys.add(task.spec()));
        keys.remove(service.spec());
        return keys;
    }

    private List<NodeMessage> nodes() {
        return state.nodes().values().map(Listings::forClients).toList();
    }

    /** Every role may list the nodes, but not the volumes of other stacks. */
    private static NodeMessage forClients(Node node) {
        NodeMessage.Builder message = NodeCodec.toMessage(node).toBuilder();
        message.getDescriptionBuilder().clearUnrecordedVolumes();
        return message.build();
    }
}
