package io.stackctl.cluster;

/** Identifies one version of a service's spec. */
public record SpecKey(ServiceId service, SpecVersion version) implements Comparable<SpecKey> {
    @Override
    public int compareTo(SpecKey other) {
        int order = service.compareTo(other.service);
        return order != 0 ? order : version.compareTo(other.version);
    }
}
