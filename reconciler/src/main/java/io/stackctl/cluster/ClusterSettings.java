package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What holds for the whole cluster.
 *
 * @param id empty before the first transaction
 * @param format of log entries and snapshots that the leader writes
 * @param taskHistory tasks kept for each slot, the running one among them
 * @param addressPools where subnets of networks come from, each cut into pieces of {@code poolPrefix}
 * @param lastSubnet the allocator goes on after it, so that the subnet of a removed network rests before it comes back
 * @param contentKey seals secrets and makes their versions; empty before the first transaction
 * @param removedNodes until when a certificate of each may hold still: managers that do not know the node yet tell by it
 *     that it is not a new one
 * @param dataPathPort UDP port on which every node takes packets of other nodes' containers
 * @param dataPathRange from which each node has an address, by which the others pass on what comes to published ports
 * @param wireguardPort UDP port on which every node takes the packets of encrypted networks; 0 for the usual one
 */
public record ClusterSettings(
        Optional<ClusterId> id,
        int format,
        int taskHistory,
        List<Subnet> addressPools,
        int poolPrefix,
        Optional<Subnet> lastSubnet,
        Duration nodeDownAfter,
        Optional<Bytes> contentKey,
        SortedMap<NodeId, Instant> removedNodes,
        int dataPathPort,
        Subnet dataPathRange,
        int wireguardPort) {
    /** Docker's own; both may use it on one machine, since their packets have other numbers. */
    public static final int DATA_PATH_PORT = 4789;

    /** Kept for tests between networks: no company's or provider's network has it. */
    public static final Subnet DATA_PATH_RANGE = Subnet.parse("198.19.0.0/16").orElseThrow();

    /** Beside Docker's own, and not WireGuard's usual one, which a machine may have for a network of its own. */
    public static final int WIREGUARD_PORT = 4788;

    /** The first format of the log that keeps where containers of other nodes are. */
    private static final int DATA_PATH_FORMAT = 2;

    private static final int ATTACHED_FORMAT = 3;

    private static final int ENCRYPTED_FORMAT = 4;

    private static final int IPV6_FORMAT = 5;

    private static final int TASK_NAMES_FORMAT = 6;

    /** Removed nodes that are remembered: the settings are written whole with each change of them. */
    static final int REMOVED_MOST = 500;

    public static final ClusterSettings INITIAL = new ClusterSettings(
            Optional.empty(),
            1,
            5,
            List.of(Subnet.parse("10.0.0.0/8").orElseThrow()),
            24,
            Optional.empty(),
            Duration.ofSeconds(5),
            Optional.empty());

    public ClusterSettings {
        addressPools = List.copyOf(addressPools);
        removedNodes = Immutable.sorted((Map<NodeId, Instant>) removedNodes);
        wireguardPort =
                wireguardPort == 0 || wireguardPort == dataPathPort ? usualWireguardPort(dataPathPort) : wireguardPort;
    }

    /** Beside that of other packets, which clusters have chosen before there was another. */
    public static int usualWireguardPort(int dataPathPort) {
        return dataPathPort == WIREGUARD_PORT ? DATA_PATH_PORT : WIREGUARD_PORT;
    }

    /** 0 while it is the usual one, which makes room for {@link #dataPathPort}. */
    public int chosenWireguardPort() {
        return wireguardPort == usualWireguardPort(dataPathPort) ? 0 : wireguardPort;
    }

    /** Of a cluster that has removed no node. */
    public ClusterSettings(
            Optional<ClusterId> id,
            int format,
            int taskHistory,
            List<Subnet> addressPools,
            int poolPrefix,
            Optional<Subnet> lastSubnet,
            Duration nodeDownAfter,
            Optional<Bytes> contentKey) {
        this(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                Immutable.emptyMap());
    }

    /** With Docker's port for the packets between containers of several nodes. */
    public ClusterSettings(
            Optional<ClusterId> id,
            int format,
            int taskHistory,
            List<Subnet> addressPools,
            int poolPrefix,
            Optional<Subnet> lastSubnet,
            Duration nodeDownAfter,
            Optional<Bytes> contentKey,
            SortedMap<NodeId, Instant> removedNodes) {
        this(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                DATA_PATH_PORT,
                DATA_PATH_RANGE);
    }

    /** With the usual port for the packets of encrypted networks. */
    public ClusterSettings(
            Optional<ClusterId> id,
            int format,
            int taskHistory,
            List<Subnet> addressPools,
            int poolPrefix,
            Optional<Subnet> lastSubnet,
            Duration nodeDownAfter,
            Optional<Bytes> contentKey,
            SortedMap<NodeId, Instant> removedNodes,
            int dataPathPort,
            Subnet dataPathRange) {
        this(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                dataPathPort,
                dataPathRange,
                WIREGUARD_PORT);
    }

    /** Whether networks reach over several nodes: not before every manager can keep what that takes. */
    public boolean joinsNodes() {
        return format >= DATA_PATH_FORMAT;
    }

    /** Whether containers that are no tasks may join networks, likewise. */
    public boolean letsAttach() {
        return format >= ATTACHED_FORMAT;
    }

    /** Whether networks can be encrypted between nodes, likewise. */
    public boolean encrypts() {
        return format >= ENCRYPTED_FORMAT;
    }

    /** Whether networks can have IPv6 addresses, likewise. */
    public boolean givesIpv6() {
        return format >= IPV6_FORMAT;
    }

    /** Whether DNS zones list their containers. Nodes store zones on disk, and until this format they may still be downgraded. */
    public boolean namesTasks() {
        return format >= TASK_NAMES_FORMAT;
    }

    public ClusterSettings withWireguardPort(int port) {
        return new ClusterSettings(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                dataPathPort,
                dataPathRange,
                port);
    }

    public ClusterSettings withDataPathPort(int port) {
        return new ClusterSettings(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                port,
                dataPathRange,
                chosenWireguardPort());
    }

    public ClusterSettings withDataPathRange(Subnet range) {
        return new ClusterSettings(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                dataPathPort,
                range,
                wireguardPort);
    }

    public ClusterSettings afterSubnet(Subnet given) {
        return new ClusterSettings(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                Optional.of(given),
                nodeDownAfter,
                contentKey,
                removedNodes,
                dataPathPort,
                dataPathRange,
                wireguardPort);
    }

    public ClusterSettings withFormat(int written) {
        return new ClusterSettings(
                id,
                written,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                dataPathPort,
                dataPathRange,
                wireguardPort);
    }

    public ClusterSettings withTaskHistory(int tasks) {
        return new ClusterSettings(
                id,
                format,
                tasks,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                removedNodes,
                dataPathPort,
                dataPathRange,
                wireguardPort);
    }

    public ClusterSettings withNodeDownAfter(Duration silence) {
        return new ClusterSettings(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                silence,
                contentKey,
                removedNodes,
                dataPathPort,
                dataPathRange,
                wireguardPort);
    }

    /** Managers that were given up, when another of them went on alone. */
    long managersGivenUp() {
        return removedNodes.values().stream().filter(Instant.MAX::equals).count();
    }

    /**
     * A node is removed, whose certificate holds until then at the latest. Those that hold no more are forgotten, and when
     * there are too many, those that would be forgotten next.
     */
    public ClusterSettings withRemovedNode(NodeId node, Instant until, Instant now) {
        var left = new TreeMap<>(removedNodes);
        left.values().removeIf(end -> !now.isBefore(end));
        left.put(node, until);
        while (left.size() > REMOVED_MOST) {
            left.values().remove(Collections.min(left.values()));
        }
        return new ClusterSettings(
                id,
                format,
                taskHistory,
                addressPools,
                poolPrefix,
                lastSubnet,
                nodeDownAfter,
                contentKey,
                left,
                dataPathPort,
                dataPathRange,
                wireguardPort);
    }
}
