package io.stackctl.cluster;

import io.stackctl.cluster.copy.ClusterSettingsCopy;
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
 * Cluster-wide settings.
 *
 * @param id empty before the first transaction
 * @param format the format in which the leader writes log entries and snapshots
 * @param taskHistory the number of tasks retained per slot, including the running task
 * @param addressPools the pools from which network subnets of length {@code poolPrefix} are allocated
 * @param lastSubnet the last subnet allocated; allocation continues after it, so that a removed network's subnet is not
 *     reused immediately
 * @param contentKey encrypts secrets and derives their versions; empty before the first transaction
 * @param removedNodes the latest certificate expiry of each removed node; lets a manager distinguish a removed node
 *     from a new node that it does not know yet
 * @param dataPathPort the UDP port on which every node receives overlay network traffic
 * @param dataPathRange the range that gives each node an address, to which other nodes forward routing mesh traffic
 * @param wireguardPort the UDP port on which every node receives the traffic of encrypted networks; 0 for the default
 * @param waitsForVolumes whether a task waits for a lost or drained node that has its volume, instead of starting
 *     elsewhere with an empty one; also false, until its operator switches, in a preview's cluster that a 1.x release upgraded
 * @param rotatesLogs whether nodes limit the logs of new tasks for which nothing configures logging
 * @param cleansImages whether a node that is low on disk space removes the unused images that it pulled
 * @param backupLines separates this cluster's backups from those of its copies and of deleted volumes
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
        int wireguardPort,
        boolean waitsForVolumes,
        boolean rotatesLogs,
        boolean cleansImages,
        BackupLines backupLines) {
    /** The same port as Docker's. Docker and stackctl can both use it on one host because their VXLAN IDs differ. */
    public static final int DATA_PATH_PORT = 4789;

    /** This range is reserved for network benchmarking, so no corporate or provider network uses it. */
    public static final Subnet DATA_PATH_RANGE = Subnet.parse("198.19.0.0/16").orElseThrow();

    /**
     * Adjacent to Docker's port. WireGuard's standard port is avoided because the host may use it for its own network.
     */
    public static final int WIREGUARD_PORT = 4788;

    /** The maximum number of removed nodes to remember. Bounded because every change rewrites the settings in full. */
    static final int MAX_REMOVED_NODES = 500;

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

    /**
     * Returns the default WireGuard port: {@link #WIREGUARD_PORT}, or {@link #DATA_PATH_PORT} in a cluster that already
     * uses the former as its data path port.
     */
    public static int usualWireguardPort(int dataPathPort) {
        return dataPathPort == WIREGUARD_PORT ? DATA_PATH_PORT : WIREGUARD_PORT;
    }

    /**
     * Returns the configured WireGuard port, or 0 if it is the default. The default depends on {@link #dataPathPort}.
     */
    public int chosenWireguardPort() {
        return wireguardPort == usualWireguardPort(dataPathPort) ? 0 : wireguardPort;
    }

    /** Creates settings with no removed nodes. */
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
                Immutable.emptyMap(),
                DATA_PATH_PORT,
                DATA_PATH_RANGE,
                WIREGUARD_PORT,
                false,
                false,
                false,
                BackupLines.NONE);
    }

    public ClusterSettings withLogRotation(boolean rotates) {
        return ClusterSettingsCopy.of(this).rotatesLogs(rotates).build();
    }

    public ClusterSettings withImageCleanup(boolean cleans) {
        return ClusterSettingsCopy.of(this).cleansImages(cleans).build();
    }

    public ClusterSettings withBackupLines(BackupLines lines) {
        return ClusterSettingsCopy.of(this).backupLines(lines).build();
    }

    public ClusterSettings waitingForVolumes(boolean waits) {
        return ClusterSettingsCopy.of(this).waitsForVolumes(waits).build();
    }

    public ClusterSettings withWireguardPort(int port) {
        return ClusterSettingsCopy.of(this).wireguardPort(port).build();
    }

    public ClusterSettings withDataPathPort(int port) {
        return ClusterSettingsCopy.of(this)
                .dataPathPort(port)
                .wireguardPort(chosenWireguardPort())
                .build();
    }

    public ClusterSettings withDataPathRange(Subnet range) {
        return ClusterSettingsCopy.of(this).dataPathRange(range).build();
    }

    public ClusterSettings afterSubnet(Subnet subnet) {
        return ClusterSettingsCopy.of(this).lastSubnet(Optional.of(subnet)).build();
    }

    /** Ignores the position of the subnet allocator, which every new network advances. */
    public boolean equalsExceptLastSubnet(ClusterSettings other) {
        return equals(other)
                || ClusterSettingsCopy.of(this)
                        .lastSubnet(other.lastSubnet)
                        .build()
                        .equals(other);
    }

    public ClusterSettings withFormat(int newFormat) {
        return ClusterSettingsCopy.of(this).format(newFormat).build();
    }

    public ClusterSettings withTaskHistory(int tasks) {
        return ClusterSettingsCopy.of(this).taskHistory(tasks).build();
    }

    public ClusterSettings withNodeDownAfter(Duration timeout) {
        return ClusterSettingsCopy.of(this).nodeDownAfter(timeout).build();
    }

    /** The number of managers that were dropped when another manager recovered from a loss of quorum. */
    long droppedManagers() {
        return removedNodes.values().stream().filter(Instant.MAX::equals).count();
    }

    /**
     * Records a removed node whose certificate expires by {@code until}. Drops the expired entries and, if too many
     * remain, those closest to expiry.
     */
    public ClusterSettings withRemovedNode(NodeId node, Instant until, Instant now) {
        var remaining = new TreeMap<>(removedNodes);
        remaining.values().removeIf(expiry -> !now.isBefore(expiry));
        remaining.put(node, until);
        while (remaining.size() > MAX_REMOVED_NODES) {
            remaining.values().remove(Collections.min(remaining.values()));
        }
        return ClusterSettingsCopy.of(this).removedNodes(remaining).build();
    }
}
