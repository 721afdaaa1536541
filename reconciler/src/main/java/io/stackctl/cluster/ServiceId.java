package io.stackctl.cluster;

/** Identifies one instance of a service. A recreated service has a new ID. */
public record ServiceId(String value) implements Comparable<ServiceId> {
    public ServiceId {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an ID must not be empty");
        }
    }

    @Override
    public int compareTo(ServiceId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
