package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The immutable specs of a revision by service name. It also finds a spec by its service's ID without a search, because
 * plans and reports ask that for each of a stack's services.
 */
public final class RevisionServices {
    private final SortedMap<String, SpecKey> byName;
    private final SortedMap<ServiceId, SpecKey> byId = new TreeMap<>();

    private RevisionServices(Map<String, SpecKey> services) {
        byName = Immutable.sorted(services);
        byName.values().forEach(key -> byId.putIfAbsent(key.service(), key));
    }

    public static RevisionServices of(Map<String, SpecKey> services) {
        return new RevisionServices(services);
    }

    SortedMap<String, SpecKey> byName() {
        return byName;
    }

    Optional<SpecKey> key(ServiceId service) {
        return Optional.ofNullable(byId.get(service));
    }

    public boolean contains(SpecKey key) {
        return key.equals(byId.get(key.service()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RevisionServices services && byName.equals(services.byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }

    @Override
    public String toString() {
        return byName.toString();
    }
}
