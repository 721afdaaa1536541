package io.stackctl.cluster;

/** Identifies a task. */
public record TaskId(String value) implements Comparable<TaskId> {
    public TaskId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(TaskId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
