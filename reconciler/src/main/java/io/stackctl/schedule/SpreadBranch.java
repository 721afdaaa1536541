package io.stackctl.schedule;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/*
 * The nodes form a tree with one level per spread preference and one branch per label value. Each task descends into
 * the branch with the fewest tasks of the service, then takes the best candidate node. This fills the emptiest branches
 * up to the level of the others, with the same result as Docker's scheduler, which divides the task count among the
 * branches. A branch without room is dropped. A candidate's capacity is checked only when it reaches the top of a heap.
 * Placing a group never frees resources, so a candidate that is rejected once is dropped, and each task costs a few
 * heap operations instead of a scan of all nodes.
 */
/**
 * A branch of the spread tree, used to place one group of identical tasks. Ordered by its number of tasks of the
 * service, then by label. On a tie, a replacement stays in its branch, because leaving could make that branch uneven.
 */
final class SpreadBranch implements Comparable<SpreadBranch> {
    private final String label;
    private int tasks;
    private boolean hasReplacedTask;
    private final PriorityQueue<NodeCandidate> candidates = new PriorityQueue<>();
    private final PriorityQueue<SpreadBranch> branches = new PriorityQueue<>();
    private final ServiceCandidates service;

    /**
     * The suitable nodes on which the service has had no task or failure, and that are not in the heap yet, best first.
     */
    private final ArrayDeque<NodeLoad> unusedNodes = new ArrayDeque<>();

    private SpreadBranch(Partition partition, ServiceCandidates service, Predicate<NodeLoad> suitable) {
        this.label = partition.label();
        this.service = service;
        for (var node : partition.byLoad()) {
            if (!service.ranksByLoadOnly(node)) {
                add(service.of(node), suitable);
            } else if (suitable.test(node)) {
                unusedNodes.add(node);
            }
        }
        for (var part : partition.parts()) {
            var child = new SpreadBranch(part, service, suitable);
            tasks += child.tasks;
            hasReplacedTask |= child.hasReplacedTask;
            branches.add(child);
        }
    }

    /** Builds the tree for a partition of the nodes, omitting nodes that could never run the task. */
    static SpreadBranch build(Partition partition, ServiceCandidates service, Predicate<NodeLoad> suitable) {
        return new SpreadBranch(partition, service, suitable);
    }

    private void add(NodeCandidate candidate, Predicate<NodeLoad> suitable) {
        // Tasks on a lost or drained node are about to move, and must not keep new tasks out of its branch.
        tasks += candidate.serviceTasks() > 0 && candidate.node().keepsTasks() ? candidate.stayingTasks() : 0;
        hasReplacedTask |= candidate.hasReplacedTask();
        if (suitable.test(candidate.load())) {
            candidates.add(candidate);
        }
    }

    /** Places one task on the best remaining candidate. Empty if there is none. */
    Optional<NodeCandidate> place(Demand demand) {
        var candidate = branches.isEmpty() ? placeOnNode(demand) : placeInBranch(demand);
        if (candidate.isPresent()) {
            tasks++;
        }
        return candidate;
    }

    private Optional<NodeCandidate> placeOnNode(Demand demand) {
        while (!candidates.isEmpty() || !unusedNodes.isEmpty()) {
            // Before taking a node from the heap, add the best node that the service has not used yet, so that it is
            // always considered.
            if (!unusedNodes.isEmpty()) {
                candidates.add(service.of(unusedNodes.remove()));
            }
            var best = candidates.remove();
            if (Filters.hasRoom(demand, best)) {
                best.reserve(demand);
                candidates.add(best);
                return Optional.of(best);
            }
        }
        return Optional.empty();
    }

    private Optional<NodeCandidate> placeInBranch(Demand demand) {
        while (!branches.isEmpty()) {
            var emptiest = branches.remove();
            var candidate = emptiest.place(demand);
            if (candidate.isPresent()) {
                branches.add(emptiest);
                return candidate;
            }
        }
        return Optional.empty();
    }

    @Override
    public int compareTo(SpreadBranch other) {
        if (tasks != other.tasks) {
            return Integer.compare(tasks, other.tasks);
        }
        if (hasReplacedTask != other.hasReplacedTask) {
            return hasReplacedTask ? -1 : 1;
        }
        return label.compareTo(other.label);
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return label.hashCode();
    }
}
