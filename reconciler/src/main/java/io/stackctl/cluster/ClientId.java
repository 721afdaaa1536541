package io.stackctl.cluster;

/** Identifies a client certificate, which the CLI uses to connect to managers over the network. */
public record ClientId(String value) implements Comparable<ClientId> {
    public ClientId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(ClientId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
