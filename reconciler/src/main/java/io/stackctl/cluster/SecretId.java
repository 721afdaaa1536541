package io.stackctl.cluster;

/** Identifies one version of a secret. */
public record SecretId(String value) implements Comparable<SecretId> {
    public SecretId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(SecretId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
