package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A machine of the cluster.
 *
 * @param incarnation counts the disks that this node had, and its changes of role, since a worker keeps no log; with the id it is
 *     the name of the raft peer
 * @param role what the operator wants it to be
 * @param description what the node last said of itself
 * @param transit the address by which other nodes pass on to it what comes for its tasks; empty while it has no data path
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
        Optional<Ipv4Address> transit) {
    public Node {
        labels = Immutable.sorted((Map<String, String>) labels);
    }

    /** One that other nodes pass nothing on to. */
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
        this(id, incarnation, role, availability, labels, description, status, createdAt, updatedAt, Optional.empty());
    }

    public Node with(Ipv4Address given) {
        return new Node(
                id,
                incarnation,
                role,
                availability,
                labels,
                description,
                status,
                createdAt,
                updatedAt,
                Optional.of(given));
    }

    /** Managers hold the state and decide; every node runs tasks. */
    public enum Role {
        WORKER,
        MANAGER
    }

    /** ACTIVE takes tasks, PAUSE keeps what it has, DRAIN gives its tasks away. */
    public enum Availability {
        ACTIVE,
        PAUSE,
        DRAIN
    }

    /** What managers think of the node's reachability. */
    public enum State {
        UNKNOWN,
        DOWN,
        READY,
        DISCONNECTED
    }

    /**
     * What managers know of the node.
     *
     * @param address where other nodes reach it
     * @param backBy until when it is waited for, since its daemon said that it stops and will be back; empty once it is
     */
    public record NodeStatus(State state, String message, String address, Optional<Instant> backBy) {
        public NodeStatus(State state, String message, String address) {
            this(state, message, address, Optional.empty());
        }
    }

    /**
     * What a node says of itself.
     *
     * @param nanoCpus all it has; 10^9 is one CPU
     * @param formats the highest log format that its daemon reads
     * @param engine empty while the node's engine does not answer
     * @param heapBytes how large its daemon's heap may grow; 0 from older daemons, which do not say
     * @param dataPath empty when its containers cannot reach those of other nodes
     * @param serviceAddresses its containers reach the tasks of a service by the service's own address
     * @param networks what it has and reaches itself; nothing from older daemons, which do not say
     * @param syncError why it does not apply DNS and load balancer updates; empty while it does, and from older daemons
     */
    public record Description(
            String hostname,
            Platform platform,
            long nanoCpus,
            long memoryBytes,
            SortedMap<String, Long> generic,
            int formats,
            Optional<Engine> engine,
            long heapBytes,
            Optional<DataPath> dataPath,
            boolean serviceAddresses,
            HostNetworks networks,
            List<AttachedContainer> attached,
            String syncError) {
        public Description {
            generic = Immutable.sorted((Map<String, Long>) generic);
            attached = List.copyOf(attached);
        }

        public Description(
                String hostname,
                Platform platform,
                long nanoCpus,
                long memoryBytes,
                SortedMap<String, Long> generic,
                int formats,
                Optional<Engine> engine,
                long heapBytes,
                Optional<DataPath> dataPath,
                boolean serviceAddresses,
                HostNetworks networks,
                List<AttachedContainer> attached) {
            this(
                    hostname,
                    platform,
                    nanoCpus,
                    memoryBytes,
                    generic,
                    formats,
                    engine,
                    heapBytes,
                    dataPath,
                    serviceAddresses,
                    networks,
                    attached,
                    "");
        }

        public Description(
                String hostname,
                Platform platform,
                long nanoCpus,
                long memoryBytes,
                SortedMap<String, Long> generic,
                int formats,
                Optional<Engine> engine,
                long heapBytes,
                Optional<DataPath> dataPath,
                boolean serviceAddresses,
                HostNetworks networks) {
            this(
                    hostname,
                    platform,
                    nanoCpus,
                    memoryBytes,
                    generic,
                    formats,
                    engine,
                    heapBytes,
                    dataPath,
                    serviceAddresses,
                    networks,
                    List.of());
        }

        public Description(
                String hostname,
                Platform platform,
                long nanoCpus,
                long memoryBytes,
                SortedMap<String, Long> generic,
                int formats,
                Optional<Engine> engine,
                long heapBytes,
                Optional<DataPath> dataPath) {
            this(
                    hostname,
                    platform,
                    nanoCpus,
                    memoryBytes,
                    generic,
                    formats,
                    engine,
                    heapBytes,
                    dataPath,
                    false,
                    HostNetworks.NONE);
        }

        public Description(
                String hostname,
                Platform platform,
                long nanoCpus,
                long memoryBytes,
                SortedMap<String, Long> generic,
                int formats,
                Optional<Engine> engine,
                long heapBytes) {
            this(hostname, platform, nanoCpus, memoryBytes, generic, formats, engine, heapBytes, Optional.empty());
        }

        public Description(
                String hostname,
                Platform platform,
                long nanoCpus,
                long memoryBytes,
                SortedMap<String, Long> generic,
                int formats,
                Optional<Engine> engine) {
            this(hostname, platform, nanoCpus, memoryBytes, generic, formats, engine, 0);
        }

        public Description withHeap(long bytes) {
            return copy(bytes, dataPath, serviceAddresses, networks, attached, syncError);
        }

        public Description with(Optional<DataPath> path) {
            return copy(heapBytes, path, serviceAddresses, networks, attached, syncError);
        }

        public Description withServiceAddresses(boolean served) {
            return copy(heapBytes, dataPath, served, networks, attached, syncError);
        }

        public Description with(HostNetworks found) {
            return copy(heapBytes, dataPath, serviceAddresses, found, attached, syncError);
        }

        /** {@code now}: on networks of the cluster, without being tasks. */
        public Description withAttached(List<AttachedContainer> now) {
            return copy(heapBytes, dataPath, serviceAddresses, networks, now, syncError);
        }

        public Description withSyncError(String cause) {
            return copy(heapBytes, dataPath, serviceAddresses, networks, attached, cause);
        }

        private Description copy(
                long heap,
                Optional<DataPath> path,
                boolean served,
                HostNetworks found,
                List<AttachedContainer> joined,
                String error) {
            return new Description(
                    hostname,
                    platform,
                    nanoCpus,
                    memoryBytes,
                    generic,
                    formats,
                    engine,
                    heap,
                    path,
                    served,
                    found,
                    joined,
                    error);
        }
    }

    /** A node's container engine. {@code plugins}: {@code type/name}, such as {@code Network/bridge}. */
    public record Engine(String version, String apiVersion, SortedMap<String, String> labels, List<String> plugins) {
        public Engine {
            labels = Immutable.sorted((Map<String, String>) labels);
            plugins = List.copyOf(plugins);
        }
    }

    /** Others can send it what nobody between them can read. */
    public boolean encrypts() {
        return description
                .dataPath()
                .filter(path -> !path.wireguardKey().isEmpty())
                .isPresent();
    }

    /** Its containers have IPv6 addresses on networks that have some. */
    public boolean hasIpv6() {
        return description.dataPath().filter(DataPath::ipv6).isPresent();
    }

    /** It may be given new tasks. */
    public boolean takesNewTasks() {
        return status.state() == State.READY && availability == Availability.ACTIVE && !behind();
    }

    /** It does not keep up with the cluster, which goes on without it. */
    public boolean behind() {
        return Lag.of(this) == Lag.BEHIND;
    }

    /** What runs on it may stay. */
    public boolean keepsTasks() {
        return status.state() != State.DOWN && availability != Availability.DRAIN;
    }

    public Node with(NodeStatus other, Instant at) {
        return new Node(id, incarnation, role, availability, labels, description, other, createdAt, at, transit);
    }

    public Node with(Description other, Instant at) {
        return new Node(id, incarnation, role, availability, labels, other, status, createdAt, at, transit);
    }

    public Node with(Availability other, Instant at) {
        return new Node(id, incarnation, role, other, labels, description, status, createdAt, at, transit);
    }

    /**
     * A worker that is made a manager begins with an empty log: as a voter it is another one than it may have been. A
     * manager that is made a worker is another as well, so that one that was a manager can be told from one that never was.
     */
    public Node with(Role other, Instant at) {
        int next = role == other ? incarnation : incarnation + 1;
        return new Node(id, next, other, availability, labels, description, status, createdAt, at, transit);
    }

    public Node with(Map<String, String> other, Instant at) {
        return new Node(
                id,
                incarnation,
                role,
                availability,
                Immutable.sorted(other),
                description,
                status,
                createdAt,
                at,
                transit);
    }
}
