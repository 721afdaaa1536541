package io.stackctl.wire;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.wire.proto.AttachedContainerMessage;
import io.stackctl.wire.proto.DataPathMessage;
import io.stackctl.wire.proto.EngineMessage;
import io.stackctl.wire.proto.HostNetworksMessage;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.NodeConditionKindMessage;
import io.stackctl.wire.proto.NodeConditionMessage;
import io.stackctl.wire.proto.NodeDescriptionMessage;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.NodeRoleMessage;
import io.stackctl.wire.proto.NodeStateMessage;
import io.stackctl.wire.proto.NodeStatusMessage;
import io.stackctl.wire.proto.SyncStateMessage;

/** Converts nodes and their descriptions to and from messages. */
public final class NodeCodec {
    private static final EnumTable<Node.Role, NodeRoleMessage> ROLE =
            EnumTable.of(Node.Role.class, NodeRoleMessage.class, "NODE_ROLE_");
    private static final EnumTable<Node.Availability, NodeAvailabilityMessage> AVAILABILITY =
            EnumTable.of(Node.Availability.class, NodeAvailabilityMessage.class, "NODE_AVAILABILITY_");
    private static final EnumTable<Node.State, NodeStateMessage> STATE =
            EnumTable.of(Node.State.class, NodeStateMessage.class, "NODE_STATE_");
    private static final EnumTable<SyncState, SyncStateMessage> SYNC =
            EnumTable.of(SyncState.class, SyncStateMessage.class, "SYNC_STATE_");
    static final EnumTable<NodeCondition.Kind, NodeConditionKindMessage> CONDITION =
            EnumTable.of(NodeCondition.Kind.class, NodeConditionKindMessage.class, "NODE_CONDITION_");

    private NodeCodec() {}

    public static NodeMessage toMessage(Node node) {
        var message = NodeMessage.newBuilder()
                .setId(node.id().value())
                .setIncarnation(node.incarnation())
                .setRole(ROLE.toMessage(node.role()))
                .setAvailability(AVAILABILITY.toMessage(node.availability()))
                .addAllLabels(Pairs.toMessages(node.labels()))
                .setDescription(toMessage(node.description()))
                .setStatus(status(node.status()))
                .setCreatedAt(Scalars.toMessage(node.createdAt()))
                .setUpdatedAt(Scalars.toMessage(node.updatedAt()));
        node.transit().ifPresent(address -> message.setTransit(address.bits()));
        node.conditions()
                .forEach(condition -> message.addConditions(toMessage(condition.kind(), condition.advice())
                        .setBeganAt(Scalars.toMessage(condition.since()))));
        return message.build();
    }

    public static Node fromMessage(NodeMessage message) throws DecodeException {
        return Decoding.decode(message, NodeCodec::read);
    }

    public static NodeRoleMessage toMessage(Node.Role role) {
        return ROLE.toMessage(role);
    }

    public static Node.Role fromMessage(NodeRoleMessage role) throws DecodeException {
        return ROLE.fromMessage(role);
    }

    public static NodeAvailabilityMessage toMessage(Node.Availability availability) {
        return AVAILABILITY.toMessage(availability);
    }

    public static Node.Availability fromMessage(NodeAvailabilityMessage availability) throws DecodeException {
        return AVAILABILITY.fromMessage(availability);
    }

    static Node read(NodeMessage message) throws DecodeException {
        return new Node(
                new NodeId(message.getId()),
                message.getIncarnation(),
                ROLE.fromMessage(message.getRole()),
                AVAILABILITY.fromMessage(message.getAvailability()),
                Pairs.fromMessages(message.getLabelsList()),
                read(message.getDescription()),
                status(message.getStatus()),
                Scalars.fromMessage(message.getCreatedAt()),
                Scalars.fromMessage(message.getUpdatedAt()),
                Decoding.when(message.hasTransit(), message.getTransit(), Ipv4Address::new),
                Decoding.each(
                        message.getConditionsList(),
                        condition -> new NodeCondition(
                                CONDITION.fromMessage(condition.getKind()),
                                advice(condition),
                                Scalars.fromMessage(condition.getBeganAt()))));
    }

    private static NodeStatusMessage.Builder status(Node.NodeStatus status) {
        boolean hostShutdown = status.sync() == SyncState.SHUTTING_DOWN;
        var message = NodeStatusMessage.newBuilder()
                .setState(STATE.toMessage(status.state()))
                .setMessage(status.message())
                .setAddress(status.address())
                .setHostShutdown(hostShutdown)
                .setSync(SYNC.toMessage(hostShutdown ? SyncState.IN_SYNC : status.sync()));
        status.backBy().ifPresent(when -> message.setBackBy(Scalars.toMessage(when)));
        return message;
    }

    private static Node.NodeStatus status(NodeStatusMessage message) throws DecodeException {
        return new Node.NodeStatus(
                STATE.fromMessage(message.getState()),
                message.getMessage(),
                message.getAddress(),
                Decoding.when(message.hasBackBy(), message.getBackBy(), Scalars::fromMessage),
                sync(message));
    }

    private static SyncState sync(NodeStatusMessage message) throws DecodeException {
        if (message.getHostShutdown()) {
            return SyncState.SHUTTING_DOWN;
        }
        return message.hasSync() ? SYNC.fromMessage(message.getSync()) : LegacyText.syncState(message.getMessage());
    }

    public static NodeDescriptionMessage toMessage(Node.Description description) {
        var message = NodeDescriptionMessage.newBuilder()
                .setHostname(description.hostname())
                .setPlatform(PlacementCodec.toMessage(description.platform()))
                .setNanoCpus(description.nanoCpus())
                .setMemoryBytes(description.memoryBytes())
                .addAllGeneric(Pairs.toAmounts(description.generic()))
                .setFormats(description.maxLogFormat())
                .setHeapBytes(description.heapBytes())
                .setServiceAddresses(description.serviceAddresses())
                .setSyncError(description.syncError())
                .addAllUnrecordedVolumes(description.unrecordedVolumes())
                .setVersion(description.version());
        description
                .engine()
                .ifPresent(engine -> message.setEngine(EngineMessage.newBuilder()
                        .setVersion(engine.version())
                        .setApiVersion(engine.apiVersion())
                        .addAllLabels(Pairs.toMessages(engine.labels()))
                        .addAllPlugins(engine.plugins())
                        .addAllSharedVolumes(engine.sharedVolumes())));
        description
                .dataPath()
                .ifPresent(path -> message.setDataPath(DataPathMessage.newBuilder()
                        .setAddress(path.address())
                        .setMtu(path.mtu())
                        .setPorts(path.ports())
                        .setFilter(path.filter())
                        .setWireguardKey(path.wireguardKey())
                        .setBypassChosen(path.bypassChosen())
                        .setIpv6(path.ipv6())
                        .setIpv6Obstacle(path.ipv6Obstacle())));
        description.tooLargeToDouble().forEach(service -> message.addTooLargeToDouble(service.value()));
        if (!description.networks().equals(HostNetworks.NONE)) {
            message.setNetworks(networks(description.networks()));
        }
        description
                .attached()
                .forEach(container -> message.addAttached(AttachedContainerMessage.newBuilder()
                        .setNetwork(container.network().value())
                        .setAddress(container.address().bits())
                        .addAllNames(container.names())));
        return message.build();
    }

    public static Node.Description fromMessage(NodeDescriptionMessage message) throws DecodeException {
        return Decoding.decode(message, NodeCodec::read);
    }

    private static Node.Description read(NodeDescriptionMessage message) throws DecodeException {
        return new Node.Description(
                message.getHostname(),
                PlacementCodec.read(message.getPlatform()),
                message.getNanoCpus(),
                message.getMemoryBytes(),
                Pairs.fromAmounts(message.getGenericList()),
                message.getFormats(),
                Decoding.when(message.hasEngine(), message.getEngine(), NodeCodec::engine),
                message.getHeapBytes(),
                Decoding.when(
                        message.hasDataPath(),
                        message.getDataPath(),
                        path -> new DataPath(
                                path.getAddress(),
                                path.getMtu(),
                                path.getPorts(),
                                path.getFilter(),
                                path.getWireguardKey(),
                                path.getIpv6(),
                                path.getIpv6Obstacle(),
                                path.getBypassChosen())),
                message.getServiceAddresses(),
                networks(message.getNetworks()),
                Decoding.each(
                        message.getAttachedList(),
                        container -> new AttachedContainer(
                                new NetworkId(container.getNetwork()),
                                new Ipv4Address(container.getAddress()),
                                container.getNamesList())),
                message.getSyncError(),
                message.getVersion(),
                Decoding.each(message.getTooLargeToDoubleList(), ServiceId::new),
                message.getUnrecordedVolumesList());
    }

    private static HostNetworksMessage.Builder networks(HostNetworks networks) {
        var message = HostNetworksMessage.newBuilder();
        networks.addresses().forEach(address -> message.addAddresses(address.bits()));
        networks.routes().forEach(route -> message.addRoutes(Scalars.toMessage(route)));
        return message;
    }

    private static HostNetworks networks(HostNetworksMessage message) throws DecodeException {
        return new HostNetworks(
                Decoding.each(message.getAddressesList(), Ipv4Address::new),
                Decoding.each(message.getRoutesList(), Scalars::fromMessage));
    }

    private static Node.Engine engine(EngineMessage message) {
        return new Node.Engine(
                message.getVersion(),
                message.getApiVersion(),
                Pairs.fromMessages(message.getLabelsList()),
                message.getPluginsList(),
                message.getSharedVolumesList());
    }

    static NodeConditionMessage.Builder toMessage(NodeCondition.Kind kind, Advice advice) {
        var message = NodeConditionMessage.newBuilder()
                .setKind(CONDITION.toMessage(kind))
                .setMessage(advice.text());
        AdviceCodec.NODE_CONDITION.problemLength(advice).ifPresent(message::setProblemLength);
        return message;
    }

    static Advice advice(NodeConditionMessage message) {
        return AdviceCodec.NODE_CONDITION.read(
                message.getMessage(), message.hasProblemLength(), message.getProblemLength());
    }
}
