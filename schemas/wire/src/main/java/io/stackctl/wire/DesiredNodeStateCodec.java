package io.stackctl.wire;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.view.TaskAssignment;
import io.stackctl.view.Transit;
import io.stackctl.view.Tunnel;
import io.stackctl.wire.proto.AssignedFileMessage;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ContentKindMessage;
import io.stackctl.wire.proto.NetworkAssignmentMessage;
import io.stackctl.wire.proto.ServiceSpecMessage;
import io.stackctl.wire.proto.TaskAddressMessage;
import io.stackctl.wire.proto.TaskAssignmentMessage;
import io.stackctl.wire.proto.TunnelMessage;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts a desired node state, in full or as a delta, to and from messages. The sender adds the contents of secrets
 * and configs.
 */
public final class DesiredNodeStateCodec {
    private static final String KEY_SEPARATOR = "/";
    private static final SharedEncoder<ServiceId, ServiceSpec, ServiceSpecMessage> SPEC =
            new SharedEncoder<>((_, spec) -> SpecCodec.toMessage(spec));

    private DesiredNodeStateCodec() {}

    /** Encodes a complete desired node state. The receiver discards everything that is not in it. */
    public static Assignments.Builder toMessage(DesiredNodeState nodeState) {
        return toMessage(nodeState, Comparisons.UNCACHED);
    }

    /** {@code comparisons} is shared by all callers that send the same networks and ports to other nodes. */
    public static Assignments.Builder toMessage(DesiredNodeState nodeState, Comparisons comparisons) {
        var empty = new DesiredNodeState(
                Revision.ZERO, nodeState.node(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), List.of());
        return toMessage(NodeStateDelta.between(empty, nodeState, comparisons), Optional.empty(), comparisons)
                .setComplete(true)
                .setRevision(nodeState.revision().value());
    }

    /** Encodes the changes since the previously sent state. */
    public static Assignments.Builder toMessage(NodeStateDelta delta) {
        return toMessage(delta, Optional.empty(), Comparisons.UNCACHED);
    }

    /**
     * {@code knownTransit}: the routing mesh state that the receiver already has, if the receiver accepts a delta
     * instead of the complete list of nodes.
     */
    public static Assignments.Builder toMessage(
            NodeStateDelta delta, Optional<Transit> knownTransit, Comparisons comparisons) {
        var message = Assignments.newBuilder();
        delta.tasks().values().forEach(task -> message.addTasks(task(task, comparisons)));
        delta.removedTasks().forEach(key -> message.addRemovedTasks(text(key)));
        delta.networks().values().forEach(network -> message.addNetworks(network(network)));
        delta.removedNetworks().forEach(id -> message.addRemovedNetworks(id.value()));
        ZoneCodec.add(message, delta, comparisons);
        delta.removedZones().forEach(id -> message.addRemovedZones(id.value()));
        FrontendCodec.add(message, delta, comparisons);
        EndpointCodec.add(message, delta, comparisons);
        delta.transit()
                .map(transit -> TransitCodec.toMessage(transit, knownTransit, comparisons))
                .ifPresent(message::setTransit);
        VirtualIpCodec.add(message, delta.services(), comparisons);
        return message;
    }

    /**
     * Applies a message to the previous state and returns the result. A complete message replaces the previous state.
     */
    public static DesiredNodeState fromMessage(Assignments message, NodeId node, Optional<DesiredNodeState> before)
            throws DecodeException {
        return Decoding.decode(message, checked -> {
            var base = checked.getComplete() ? Optional.<DesiredNodeState>empty() : before;
            var from = base.orElse(new DesiredNodeState(
                    Revision.ZERO, node, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), List.of()));
            return delta(checked, from.transit()).appliedTo(from, new Revision(checked.getRevision()));
        });
    }

    private static NodeStateDelta delta(Assignments message, Optional<Transit> knownTransit) throws DecodeException {
        var tasks = new TreeMap<TaskKey, TaskAssignment>();
        for (var task : message.getTasksList()) {
            var assignment = task(task);
            tasks.put(assignment.key(), assignment);
        }
        var removedTasks = new TreeSet<TaskKey>();
        for (var key : message.getRemovedTasksList()) {
            removedTasks.add(key(key));
        }
        var networks = new TreeMap<NetworkId, NetworkAssignment>();
        for (var network : message.getNetworksList()) {
            networks.put(new NetworkId(network.getId()), network(network));
        }
        return new NodeStateDelta(
                tasks,
                removedTasks,
                networks,
                ids(message.getRemovedNetworksList()),
                ZoneCodec.readFull(message),
                ids(message.getRemovedZonesList()),
                FrontendCodec.readFull(message),
                EndpointCodec.readAdded(message),
                EndpointCodec.readRemoved(message),
                Decoding.when(
                        message.hasTransit(),
                        message.getTransit(),
                        transit -> TransitCodec.fromMessage(transit, knownTransit)),
                VirtualIpCodec.read(message),
                ZoneCodec.readDelta(message),
                FrontendCodec.readDelta(message));
    }

    private static SortedSet<NetworkId> ids(List<String> values) {
        var ids = new TreeSet<NetworkId>();
        values.forEach(value -> ids.add(new NetworkId(value)));
        return ids;
    }

    private static String text(TaskKey key) {
        return key.service().value() + KEY_SEPARATOR + key.task().value();
    }

    private static TaskKey key(String text) throws DecodeException {
        int separator = text.indexOf(KEY_SEPARATOR);
        if (separator < 0) {
            throw new DecodeException("invalid key of a removed task, expected SERVICE/TASK: " + text);
        }
        return new TaskKey(new ServiceId(text.substring(0, separator)), new TaskId(text.substring(separator + 1)));
    }

    private static TaskAssignmentMessage task(TaskAssignment task, Comparisons cache) {
        var message = TaskAssignmentMessage.newBuilder()
                .setServiceId(task.key().service().value())
                .setTaskId(task.key().task().value())
                .setVersion(task.version().value())
                .setSlot(TaskCodec.slot(task.slot()))
                .setDesired(TaskCodec.DESIRED.toMessage(task.desired()))
                .setSpec(SPEC.encode(task.key().service(), task.spec(), cache))
                .addAllPredecessorPorts(task.predecessorPorts());
        task.origin().ifPresent(origin -> message.setOrigin(origin.value()));
        task.addresses()
                .forEach(address -> message.addAddresses(TaskAddressMessage.newBuilder()
                        .setNetwork(address.network().value())
                        .setAddress(address.address().bits())));
        ScopeCodec.toMessage(task.spec()).ifPresent(message::setScope);
        task.files().forEach(file -> message.addFiles(file(file)));
        return message.build();
    }

    private static TaskAssignment task(TaskAssignmentMessage message) throws DecodeException {
        return new TaskAssignment(
                new TaskKey(new ServiceId(message.getServiceId()), new TaskId(message.getTaskId())),
                new SpecVersion(message.getVersion()),
                TaskCodec.slot(message.getSlot()),
                TaskCodec.DESIRED.fromMessage(message.getDesired()),
                ScopeCodec.withScope(SpecCodec.read(message.getSpec()), message.hasScope(), message.getScope()),
                Decoding.each(message.getAddressesList(), TaskCodec::address),
                Decoding.each(message.getFilesList(), DesiredNodeStateCodec::file),
                message.getPredecessorPortsList(),
                Decoding.when(message.hasOrigin(), message.getOrigin(), TaskId::new));
    }

    private static AssignedFileMessage file(AssignedFile file) {
        return AssignedFileMessage.newBuilder()
                .setKind(kind(file.content().kind()))
                .setId(file.content().id())
                .setReference(FileCodec.toMessage(file.reference()))
                .build();
    }

    private static AssignedFile file(AssignedFileMessage message) throws DecodeException {
        return new AssignedFile(key(message.getKind(), message.getId()), FileCodec.read(message.getReference()));
    }

    /** Returns the key of a secret or config from its kind and ID in a message. */
    public static AssignedFile.ContentKey key(ContentKindMessage kind, String id) throws DecodeException {
        return switch (kind) {
            case CONTENT_KIND_SECRET -> new AssignedFile.ContentKey(AssignedFile.Kind.SECRET, id);
            case CONTENT_KIND_CONFIG -> new AssignedFile.ContentKey(AssignedFile.Kind.CONFIG, id);
            case CONTENT_KIND_UNSPECIFIED, UNRECOGNIZED ->
                throw new DecodeException("unknown kind of secret or config: upgrade this node");
        };
    }

    public static ContentKindMessage kind(AssignedFile.Kind kind) {
        return switch (kind) {
            case SECRET -> ContentKindMessage.CONTENT_KIND_SECRET;
            case CONFIG -> ContentKindMessage.CONTENT_KIND_CONFIG;
        };
    }

    private static NetworkAssignmentMessage network(NetworkAssignment network) {
        var message = NetworkAssignmentMessage.newBuilder()
                .setId(network.id().value())
                .setSpec(NetworkSpecCodec.toMessage(network.spec()))
                .setSubnet(network.subnet().toString())
                .setGateway(network.gateway().toString());
        network.tunnel()
                .ifPresent(tunnel -> message.setTunnel(TunnelMessage.newBuilder()
                        .setVxlan(NetworkCodec.vxlan(tunnel.vxlan()))
                        .setPort(tunnel.port())));
        network.range().map(Scalars::toMessage).ifPresent(message::setRange);
        network.ipv6().map(Scalars::toMessage).ifPresent(message::setIpv6);
        return message.build();
    }

    private static NetworkAssignment network(NetworkAssignmentMessage message) throws DecodeException {
        return new NetworkAssignment(
                new NetworkId(message.getId()),
                NetworkSpecCodec.read(message.getSpec()),
                Subnet.parse(message.getSubnet())
                        .orElseThrow(() -> new DecodeException(message.getSubnet() + " is not a valid subnet")),
                address(message.getGateway()),
                Decoding.when(
                        message.hasTunnel(),
                        message.getTunnel(),
                        tunnel -> new Tunnel(NetworkCodec.vxlan(tunnel.getVxlan()), tunnel.getPort())),
                Decoding.when(message.hasRange(), message.getRange(), Scalars::fromMessage),
                Decoding.when(message.hasIpv6(), message.getIpv6(), Scalars::fromMessage));
    }

    static Ipv4Address address(String text) throws DecodeException {
        return Ipv4Address.parse(text).orElseThrow(() -> new DecodeException(text + " is not a valid IPv4 address"));
    }
}
