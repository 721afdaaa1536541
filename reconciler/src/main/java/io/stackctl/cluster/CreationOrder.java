package io.stackctl.cluster;

/**
 * The position in the Raft log at which a task was created. This position, never a clock, determines which of two tasks
 * is newer.
 */
public record CreationOrder(Revision revision, int ordinal) implements Comparable<CreationOrder> {
    @Override
    public int compareTo(CreationOrder other) {
        int order = revision.compareTo(other.revision);
        return order != 0 ? order : Integer.compare(ordinal, other.ordinal);
    }
}
