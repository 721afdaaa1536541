package io.stackctl.cluster;

/** Identifies one instance of a stack. A stack that is removed and deployed again has a new ID. */
public record StackId(String value) implements Comparable<StackId> {
    public StackId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(StackId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
