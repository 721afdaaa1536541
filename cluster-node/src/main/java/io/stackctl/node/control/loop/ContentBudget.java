package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ContentIndex;
import io.stackctl.cluster.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Limits the total size of the cluster's secrets and configs. Every manager holds them in memory, and briefly holds two
 * copies while it reads a snapshot. Without a limit, one more secret could crash every manager that has less memory
 * than the leader, again on every restart. The manager with the smallest heap therefore sets the limit.
 *
 * @param bytes the total size of secrets and configs that fits in the leader's heap
 */
public record ContentBudget(long bytes) {
    private static final int HEAP_DIVISOR = 4;
    private static final long MEBIBYTE = 1 << 20;
    private static final String MORE_MEMORY = "more memory (STACKD_JAVA_OPTIONS=-Xmx...)";

    /** Returns the budget for this process's heap. */
    static ContentBudget ofThisProcess() {
        return new ContentBudget(capacity(Runtime.getRuntime().maxMemory()));
    }

    private static long capacity(long heapBytes) {
        return heapBytes / HEAP_DIVISOR;
    }

    /** Returns a refusal if the changes would exceed the budget. */
    Optional<RequestError> refusal(ClusterState state, List<Change> changes) {
        long added = changes.stream().mapToLong(ContentBudget::size).sum();
        if (added == 0) {
            return Optional.empty();
        }
        long required = ContentIndex.bytes(state) + added;
        var smallest = smallestManager(state).filter(manager -> capacity(manager.heapBytes()) < bytes);
        long available = smallest.map(manager -> capacity(manager.heapBytes())).orElse(bytes);
        if (required <= available) {
            return Optional.empty();
        }
        var limitedBy = smallest.map(manager -> "manager " + manager.hostname() + " has")
                .orElse("the managers have");
        var subject =
                smallest.map(manager -> "the daemon on " + manager.hostname()).orElse("the managers");
        return Optional.of(RequestError.of(
                RequestError.Kind.INVALID,
                "the swarm's secrets and configs would use " + required / MEBIBYTE + " MiB, but " + limitedBy
                        + " room for only " + available / MEBIBYTE + " MiB: remove unused secrets or configs, or give "
                        + subject + " " + MORE_MEMORY));
    }

    /**
     * Returns why a node cannot become a manager if it would run out of memory holding the existing secrets and
     * configs.
     */
    public static Optional<String> heapTooSmallReason(ClusterState state, Node.Description description) {
        long used = ContentIndex.bytes(state);
        return description.heapBytes() <= 0 || used <= capacity(description.heapBytes())
                ? Optional.empty()
                : Optional.of("the swarm's secrets and configs use " + used / MEBIBYTE + " MiB, but "
                        + description.hostname() + " has room for only " + capacity(description.heapBytes()) / MEBIBYTE
                        + " MiB: give its daemon " + MORE_MEMORY + " before it becomes a manager");
    }

    private static Optional<Node.Description> smallestManager(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .map(Node::description)
                .filter(description -> description.heapBytes() > 0)
                .min(Comparator.comparingLong(Node.Description::heapBytes));
    }

    private static long size(Change change) {
        if (change instanceof Change.PutSecret(var secret)) {
            return secret.sealed().size();
        }
        return change instanceof Change.PutConfig(var config) ? config.content().size() : 0;
    }
}
