package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import java.util.AbstractMap;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The immutable specs of a revision by service name. It also finds a spec by its service's ID without a search, because
 * plans and reports ask that for each of a stack's services.
 */
@SuppressWarnings("JdkObsolete") // The released component of StackRevision is a SortedMap.
final class RevisionServices extends AbstractMap<String, SpecKey> implements SortedMap<String, SpecKey> {
    private final SortedMap<String, SpecKey> byName;
    private final SortedMap<ServiceId, SpecKey> byId = new TreeMap<>();

    private RevisionServices(Map<String, SpecKey> services) {
        byName = Immutable.sorted(services);
        byName.values().forEach(key -> byId.putIfAbsent(key.service(), key));
    }

    static RevisionServices of(Map<String, SpecKey> services) {
        return services instanceof RevisionServices indexed ? indexed : new RevisionServices(services);
    }

    Optional<SpecKey> key(ServiceId service) {
        return Optional.ofNullable(byId.get(service));
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return value instanceof SpecKey key && key.equals(byId.get(key.service()));
    }

    @Override
    public boolean containsKey(Object name) {
        return byName.containsKey(name);
    }

    @Override
    public @Nullable SpecKey get(Object name) {
        return byName.get(name);
    }

    @Override
    public Set<Entry<String, SpecKey>> entrySet() {
        return byName.entrySet();
    }

    @Override
    public Set<String> keySet() {
        return byName.keySet();
    }

    @Override
    public @Nullable Comparator<? super String> comparator() {
        return byName.comparator();
    }

    @Override
    public SortedMap<String, SpecKey> subMap(String from, String to) {
        return byName.subMap(from, to);
    }

    @Override
    public SortedMap<String, SpecKey> headMap(String to) {
        return byName.headMap(to);
    }

    @Override
    public SortedMap<String, SpecKey> tailMap(String from) {
        return byName.tailMap(from);
    }

    @Override
    public String firstKey() {
        return byName.firstKey();
    }

    @Override
    public String lastKey() {
        return byName.lastKey();
    }
}
