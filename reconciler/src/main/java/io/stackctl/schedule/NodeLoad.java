package io.stackctl.schedule;

import io.stackctl.cluster.Node;
import io.stackctl.spec.Resources;
import java.util.TreeMap;

/**
 * The remaining resources of one node. Updated as tasks are placed, and owned by one {@link NodeLoads}, so it lasts for
 * one tick.
 *
 * <p>Every task that has not ended holds its reservations and ports, but a task that was told to stop does not count as
 * load.
 */
public final class NodeLoad {
    private final Node node;
    private final int index;
    private final TreeMap<String, Long> generic;
    private final TreeMap<HostPort, Integer> ports = new TreeMap<>();
    private final EncryptedNetworks encrypted;
    private long nanoCpus;
    private long memoryBytes;
    private int tasks;

    /** {@code encrypted} is shared by all nodes. */
    NodeLoad(Node node, int index, EncryptedNetworks encrypted) {
        this.node = node;
        this.index = index;
        this.encrypted = encrypted;
        nanoCpus = node.description().nanoCpus();
        memoryBytes = node.description().memoryBytes();
        generic = new TreeMap<>(node.description().generic());
    }

    public Node node() {
        return node;
    }

    /** The node's index in ID order. */
    int index() {
        return index;
    }

    /** The unreserved CPU capacity. Negative if the node lost resources after tasks were placed. */
    public long nanoCpus() {
        return nanoCpus;
    }

    public long memoryBytes() {
        return memoryBytes;
    }

    public long generic(String kind) {
        return generic.getOrDefault(kind, 0L);
    }

    /** The number of tasks on this node that were not told to stop, across all services. */
    public int tasks() {
        return tasks;
    }

    void setTasks(int wanted) {
        tasks = wanted;
    }

    /** Orders nodes by their number of tasks, then by ID. */
    int compareLoad(NodeLoad other) {
        return tasks != other.tasks ? Integer.compare(tasks, other.tasks) : Integer.compare(index, other.index);
    }

    boolean hasResources(Resources.Reservation requested) {
        return requested.nanoCpus() <= Math.max(0, nanoCpus)
                && requested.memoryBytes() <= Math.max(0, memoryBytes)
                && requested.generic().entrySet().stream()
                        .allMatch(entry -> entry.getValue() <= Math.max(0, generic(entry.getKey())));
    }

    /** Two listeners on one port conflict unless they bind to different specific addresses. */
    boolean isPortFree(HostPort requested) {
        var sameNumber = ports.subMap(
                new HostPort(requested.protocol(), requested.port(), ""),
                new HostPort(requested.protocol(), requested.port() + 1, ""));
        if (requested.onEveryAddress()) {
            return sameNumber.isEmpty();
        }
        return sameNumber.keySet().stream()
                .noneMatch(held -> held.onEveryAddress() || held.address().equals(requested.address()));
    }

    /**
     * Whether the task could reach all other tasks on its encrypted networks: either they are all on this node, or the
     * node supports encryption.
     */
    boolean canReachEncryptedPeers(Demand demand) {
        return node.encrypts() || !encrypted.hasTasksOnOtherNodes(demand.encrypted(), index);
    }

    void reserve(Demand demand, boolean wanted) {
        adjustResources(demand, 1);
        demand.hostPorts().forEach(port -> ports.merge(port, 1, Integer::sum));
        if (wanted) {
            tasks++;
            countEncrypted(demand, 1);
        }
    }

    /** Reverses {@link #reserve}. A port that two tasks hold remains held by the other task. */
    void release(Demand demand, boolean wanted) {
        adjustResources(demand, -1);
        demand.hostPorts().forEach(port -> ports.computeIfPresent(port, (_, count) -> count == 1 ? null : count - 1));
        if (wanted) {
            tasks--;
            countEncrypted(demand, -1);
        }
    }

    /** Tasks on a lost or drained node are about to move, so they do not count. */
    private void countEncrypted(Demand demand, int sign) {
        if (node.keepsTasks()) {
            encrypted.add(demand.encrypted(), index, sign);
        }
    }

    private void adjustResources(Demand demand, int sign) {
        nanoCpus -= sign * demand.reservation().nanoCpus();
        memoryBytes -= sign * demand.reservation().memoryBytes();
        demand.reservation().generic().forEach((kind, count) -> generic.merge(kind, -sign * count, Long::sum));
    }
}
