package io.stackctl.cluster;

/** A client-chosen ID that makes a request idempotent: a retry gets the original response. */
public record RequestId(String value) implements Comparable<RequestId> {
    public RequestId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(RequestId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
