package io.stackctl.cluster;

/** Identifies a node for as long as it belongs to the cluster. */
public record NodeId(String value) implements Comparable<NodeId> {
    public NodeId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
