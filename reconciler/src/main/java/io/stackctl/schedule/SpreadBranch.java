package io.stackctl.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/*
 * The nodes form a tree with one level per spread preference and one branch per label value. Each task descends into
 * the branch with the fewest tasks of the service, then takes the best candidate node. This fills the emptiest branches
 * up to the level of the others, as Docker's division by counts does, and a full branch drops out. A candidate's
 * capacity is checked only when it reaches the top of a heap. Placing a group never frees resources, so a candidate
 * that is rejected once is dropped, and each task costs a few heap operations instead of a scan of all nodes.
 */
/**
 * A branch of the spread tree, used to place one group. Ordered by its number of tasks of the service, then by label.
 */
final class SpreadBranch implements Comparable<SpreadBranch> {
    private final String label;
    private int tasks;
    private PriorityQueue<NodeCandidate> seats = new PriorityQueue<>();
    private final PriorityQueue<SpreadBranch> branches = new PriorityQueue<>();

    private SpreadBranch(String label) {
        this.label = label;
    }

    /** Builds the tree for a partition of the nodes, omitting candidates that could never run the task. */
    static SpreadBranch over(Partition partition, List<NodeCandidate> seats, Predicate<NodeCandidate> suits) {
        var branch = new SpreadBranch(partition.label());
        var own = new ArrayList<NodeCandidate>(partition.nodes().size());
        for (int node : partition.nodes()) {
            var seat = seats.get(node);
            // Tasks on a lost or drained node are about to move, and must not keep new tasks out of its branch.
            branch.tasks += seat.serviceTasks() > 0 && seat.node().keepsTasks() ? seat.serviceTasks() : 0;
            if (suits.test(seat)) {
                own.add(seat);
            }
        }
        branch.seats = new PriorityQueue<>(own);
        for (var part : partition.parts()) {
            var below = over(part, seats, suits);
            branch.tasks += below.tasks;
            branch.branches.add(below);
        }
        return branch;
    }

    /** Places one task on the best remaining candidate. Empty if there is none. */
    Optional<NodeCandidate> take(Demand demand) {
        var seat = branches.isEmpty() ? takeSeat(demand) : takeBelow(demand);
        if (seat.isPresent()) {
            tasks++;
        }
        return seat;
    }

    private Optional<NodeCandidate> takeSeat(Demand demand) {
        while (!seats.isEmpty()) {
            var best = seats.remove();
            if (Filters.hasRoom(demand, best)) {
                best.take(demand);
                seats.add(best);
                return Optional.of(best);
            }
        }
        return Optional.empty();
    }

    private Optional<NodeCandidate> takeBelow(Demand demand) {
        while (!branches.isEmpty()) {
            var emptiest = branches.remove();
            var seat = emptiest.take(demand);
            if (seat.isPresent()) {
                branches.add(emptiest);
                return seat;
            }
        }
        return Optional.empty();
    }

    @Override
    public int compareTo(SpreadBranch other) {
        return tasks != other.tasks ? Integer.compare(tasks, other.tasks) : label.compareTo(other.label);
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
