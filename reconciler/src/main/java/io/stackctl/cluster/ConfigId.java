package io.stackctl.cluster;

/** Identifies one version of a config. */
public record ConfigId(String value) implements Comparable<ConfigId> {
    public ConfigId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(ConfigId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
