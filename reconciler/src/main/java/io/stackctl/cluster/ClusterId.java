package io.stackctl.cluster;

/** The permanent ID of a cluster. Containers and certificates carry it. */
public record ClusterId(String value) implements Comparable<ClusterId> {
    public ClusterId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(ClusterId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
