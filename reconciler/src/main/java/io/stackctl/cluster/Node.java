package io.stackctl.cluster;

import io.stackctl.cluster.copy.NodeCopy;
import io.stackctl.cluster.copy.NodeDescriptionCopy;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A member of the cluster.
 *
 * @param incarnation increases when the node gets a new disk or changes role, since a worker keeps no Raft log;
 *     together with the ID, it names the Raft peer
 * @param role the role that the operator requested
 * @param description the node's latest self-description
 * @param transit the address to which other nodes forward traffic for this node's tasks; empty while the node does not
 *     take part in overlay networks
 * @param conditions the problems that its agent last reported, at most one of each kind
 */
public record Node(
        NodeId id,
        int incarnation,
        Role role,
        Availability availability,
        SortedMap<String, String> labels,
        Description description,
        NodeStatus status,
        Instant createdAt,
        Instant updatedAt,
        Optional<Ipv4Address> transit,
        List<NodeCondition> conditions) {
    public Node {
        labels = Immutable.sorted((Map<String, String>) labels);
        conditions = List.copyOf(conditions);
    }

    /** Creates a node without a transit address. */
    public Node(
            NodeId id,
            int incarnation,
            Role role,
            Availability availability,
            SortedMap<String, String> labels,
            Description description,
            NodeStatus status,
            Instant createdAt,
            Instant updatedAt) {
        this(
                id,
                incarnation,
                role,
                availability,
                labels,
                description,
                status,
                createdAt,
                updatedAt,
                Optional.empty(),
                List.of());
    }

    public Node with(Ipv4Address transitAddress) {
        return NodeCopy.of(this).transit(Optional.of(transitAddress)).build();
    }

    /** Managers store the cluster state and make decisions. Nodes of both roles run tasks. */
    public enum Role {
        WORKER,
        MANAGER
    }

    /** ACTIVE accepts new tasks, PAUSE keeps only its current tasks, and DRAIN moves its tasks to other nodes. */
    public enum Availability {
        ACTIVE,
        PAUSE,
        DRAIN
    }

    /** The node's reachability as seen by the managers. */
    public enum State {
        UNKNOWN,
        DOWN,
        READY,
        DISCONNECTED
    }

    /**
     * The node's status as seen by the managers.
     *
     * @param address where other nodes reach the node
     * @param backBy the time until which the managers wait for a daemon that announced a restart, or, if the node is
     *     down, until which failovers wait because its host still responds; empty once it has reconnected
     * @param sync internal; use {@link SyncLag#of}
     */
    public record NodeStatus(State state, String message, String address, Optional<Instant> backBy, SyncState sync) {
        /** Creates a status whose sync state is the one that {@code message} stood for before log format 9. */
        public NodeStatus(State state, String message, String address, Optional<Instant> backBy) {
            this(state, message, address, backBy, SyncState.IN_SYNC);
        }

        public NodeStatus(State state, String message, String address) {
            this(state, message, address, Optional.empty());
        }

        /** The status of a connected node. */
        public static NodeStatus ready(String address, SyncState sync) {
            String message = sync == SyncState.SHUTTING_DOWN
                    ? "its host is shutting down"
                    : SyncLag.of(sync).message();
            return new NodeStatus(State.READY, message, address, Optional.empty(), sync);
        }

        /** Whether the leader knows that the daemon runs, although its agent has no session. The message says why. */
        public boolean isAliveWithoutSession() {
            return state == State.UNKNOWN && !message.isEmpty();
        }
    }

    /**
     * What a node reports about itself.
     *
     * @param nanoCpus the total CPU capacity; 10^9 is one CPU
     * @param maxLogFormat the highest log format that its daemon reads
     * @param engine empty while the node's engine is unresponsive
     * @param heapBytes the daemon's maximum heap size; 0 if it is unknown
     * @param dataPath empty if its containers cannot reach containers on other nodes
     * @param serviceAddresses whether its containers can reach services by virtual IP
     * @param networks the host's addresses and routes; empty if they are unknown
     * @param syncError why the node does not apply DNS and load balancer updates; empty if the node is in sync
     * @param version the daemon's version; empty if it is unknown
     * @param tooLargeToDouble the services for which it lacks the memory to run a second copy of a task
     * @param unrecordedVolumes the named volumes on its disk of which the cluster has no record, such as those of Compose
     */
    public record Description(
            String hostname,
            Platform platform,
            long nanoCpus,
            long memoryBytes,
            SortedMap<String, Long> generic,
            int maxLogFormat,
            Optional<Engine> engine,
            long heapBytes,
            Optional<DataPath> dataPath,
            boolean serviceAddresses,
            HostNetworks networks,
            List<AttachedContainer> attached,
            String syncError,
            String version,
            List<ServiceId> tooLargeToDouble,
            List<String> unrecordedVolumes) {
        public Description {
            generic = Immutable.sorted((Map<String, Long>) generic);
            attached = List.copyOf(attached);
            tooLargeToDouble = List.copyOf(tooLargeToDouble);
            unrecordedVolumes = List.copyOf(unrecordedVolumes);
        }

        public Description(
                String hostname,
                Platform platform,
                long nanoCpus,
                long memoryBytes,
                SortedMap<String, Long> generic,
                int maxLogFormat,
                Optional<Engine> engine) {
            this(
                    hostname,
                    platform,
                    nanoCpus,
                    memoryBytes,
                    generic,
                    maxLogFormat,
                    engine,
                    0,
                    Optional.empty(),
                    false,
                    HostNetworks.NONE,
                    List.of(),
                    "",
                    "",
                    List.of(),
                    List.of());
        }

        public Description withHeap(long bytes) {
            return NodeDescriptionCopy.of(this).heapBytes(bytes).build();
        }

        public Description with(Optional<DataPath> path) {
            return NodeDescriptionCopy.of(this).dataPath(path).build();
        }

        public Description withServiceAddresses(boolean supported) {
            return NodeDescriptionCopy.of(this).serviceAddresses(supported).build();
        }

        public Description with(HostNetworks hostNetworks) {
            return NodeDescriptionCopy.of(this).networks(hostNetworks).build();
        }

        /** Returns a copy with the standalone containers that are currently attached to cluster networks. */
        public Description withAttached(List<AttachedContainer> containers) {
            return NodeDescriptionCopy.of(this).attached(containers).build();
        }

        public Description withSyncError(String cause) {
            return NodeDescriptionCopy.of(this).syncError(cause).build();
        }

        public Description withTooLargeToDouble(List<ServiceId> services) {
            return NodeDescriptionCopy.of(this).tooLargeToDouble(services).build();
        }

        public Description withUnrecordedVolumes(List<String> names) {
            return NodeDescriptionCopy.of(this).unrecordedVolumes(names).build();
        }

        public Description withVersion(String daemonVersion) {
            return NodeDescriptionCopy.of(this).version(daemonVersion).build();
        }
    }

    /**
     * A node's container engine. {@code plugins}: {@code type/name}, such as {@code Network/bridge}. {@code
     * sharedVolumes}: the names of its volumes that are not on the node's disk.
     */
    public record Engine(
            String version,
            String apiVersion,
            SortedMap<String, String> labels,
            List<String> plugins,
            List<String> sharedVolumes) {
        public Engine {
            labels = Immutable.sorted((Map<String, String>) labels);
            plugins = List.copyOf(plugins);
            sharedVolumes = List.copyOf(sharedVolumes);
        }
    }

    /** Whether the node can receive encrypted overlay traffic. */
    public boolean encrypts() {
        return description
                .dataPath()
                .filter(path -> !path.wireguardKey().isEmpty())
                .isPresent();
    }

    /** Whether published ports bypass the host's firewall, although nobody chose that. */
    public boolean bypassesFirewall() {
        return description
                .dataPath()
                .filter(path ->
                        path.ports().equals("nftables") && !path.filter().isEmpty() && !path.bypassChosen())
                .isPresent();
    }

    /** Whether the node's containers get IPv6 addresses on IPv6-enabled networks. */
    public boolean hasIpv6() {
        return description.dataPath().filter(DataPath::ipv6).isPresent();
    }

    /** Whether new tasks can be scheduled on the node. */
    public boolean takesNewTasks() {
        return status.state() == State.READY
                && availability == Availability.ACTIVE
                && !isOutOfSync()
                && !hasAnnouncedShutdown()
                && !has(NodeCondition.Kind.DISK_FULL);
    }

    /** Whether the node is out of sync and the cluster no longer waits for it. */
    public boolean isOutOfSync() {
        return status.sync() == SyncState.EXCLUDED;
    }

    /** Whether the node's host is shutting down in an orderly way, or has done so and not returned yet. */
    public boolean hasAnnouncedShutdown() {
        return status.sync() == SyncState.SHUTTING_DOWN;
    }

    /** Whether the node is drained or its host is shutting down, so that its tasks and volumes move away as planned. */
    public boolean isVacating() {
        return availability == Availability.DRAIN || hasAnnouncedShutdown();
    }

    /** Whether the node's current tasks can stay on it. */
    public boolean keepsTasks() {
        return status.state() != State.DOWN && !isVacating();
    }

    public Node with(NodeStatus other, Instant at) {
        return NodeCopy.of(this).status(other).updatedAt(at).build();
    }

    public Node with(Description other, Instant at) {
        return NodeCopy.of(this).description(other).updatedAt(at).build();
    }

    public Node with(Availability other, Instant at) {
        return NodeCopy.of(this).availability(other).updatedAt(at).build();
    }

    /**
     * Returns a copy with the given role. A promotion starts a new incarnation, because the node begins with an empty
     * Raft log and must not be mistaken for an earlier voter. A demotion does too, so that a former manager can be
     * distinguished from a node that never was one.
     */
    public Node with(Role other, Instant at) {
        int next = role == other ? incarnation : incarnation + 1;
        return NodeCopy.of(this).incarnation(next).role(other).updatedAt(at).build();
    }

    public Node with(Map<String, String> other, Instant at) {
        return NodeCopy.of(this).labels(Immutable.sorted(other)).updatedAt(at).build();
    }

    public boolean has(NodeCondition.Kind kind) {
        return conditions.stream().anyMatch(condition -> condition.kind() == kind);
    }

    public Node withConditions(List<NodeCondition> other, Instant at) {
        return NodeCopy.of(this).updatedAt(at).conditions(other).build();
    }

    /**
     * Whether the node's description comes from a daemon that this version works with. False for a node that has joined
     * but not described itself yet, and for one whose stored description is from before its upgrade.
     */
    public boolean hasSupportedDaemon() {
        return description.maxLogFormat() >= Feature.MINIMUM_FORMAT;
    }
}
