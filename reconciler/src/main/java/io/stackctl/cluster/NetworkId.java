package io.stackctl.cluster;

/** Identifies one instance of a network. The engine's network is named after this ID. */
public record NetworkId(String value) implements Comparable<NetworkId> {
    public NetworkId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(NetworkId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
