package io.stackctl.view;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The changes to the published ports. An added or removed task is sent on its own, regardless of how many tasks serve
 * the port.
 *
 * @param put the new frontends
 * @param removed the removed frontends
 * @param changed the frontends whose tasks changed
 */
public record FrontendDelta(List<Frontend> put, SortedSet<Key> removed, SortedMap<Key, Tasks> changed) {
    public static final FrontendDelta NONE = new FrontendDelta(List.of(), new TreeSet<>(), Immutable.emptyMap());

    private static final Comparator<Frontend.Backend> BY_TASK = Comparator.comparing(Frontend.Backend::task);

    /** Uniquely identifies a published port. */
    public record Key(int port, PortSpec.Protocol protocol, Optional<String> hostAddress, ServiceId service)
            implements Comparable<Key> {
        private static final Comparator<Key> ORDER = Comparator.comparingInt(Key::port)
                .thenComparing(Key::protocol)
                .thenComparing(key -> key.hostAddress().orElse(""))
                .thenComparing(Key::service);

        static Key of(Frontend frontend) {
            return new Key(frontend.port(), frontend.protocol(), frontend.hostAddress(), frontend.service());
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /** The changes to one list of tasks. */
    public record Backends(List<Frontend.Backend> put, SortedSet<TaskKey> gone) {
        public Backends {
            put = List.copyOf(put);
            gone = Immutable.sorted((Collection<TaskKey>) gone);
        }

        static Backends between(List<Frontend.Backend> before, List<Frontend.Backend> after) {
            var put = new ArrayList<Frontend.Backend>();
            var gone = new TreeSet<TaskKey>();
            ListChanges.between(before, after, BY_TASK, put::add, backend -> gone.add(backend.task()));
            return new Backends(put, gone);
        }

        List<Frontend.Backend> appliedTo(List<Frontend.Backend> before) {
            var all = new TreeMap<TaskKey, Frontend.Backend>();
            before.forEach(backend -> all.put(backend.task(), backend));
            all.keySet().removeAll(gone);
            put.forEach(backend -> all.put(backend.task(), backend));
            return List.copyOf(all.values());
        }
    }

    /** The changes to the two task lists of a {@link Frontend}. */
    public record Tasks(Backends serving, Backends leaving) {
        static Tasks between(Frontend before, Frontend after) {
            return new Tasks(
                    Backends.between(before.backends(), after.backends()),
                    Backends.between(before.leaving(), after.leaving()));
        }

        Frontend appliedTo(Frontend before) {
            return before.with(serving.appliedTo(before.backends()), leaving.appliedTo(before.leaving()));
        }
    }

    public FrontendDelta {
        put = List.copyOf(put);
        removed = Immutable.sorted((Collection<Key>) removed);
        changed = Immutable.sorted((Map<Key, Tasks>) changed);
    }

    /** Returns empty if the change cannot be expressed as a delta and all frontends must be sent. */
    static Optional<FrontendDelta> tryBetween(List<Frontend> before, List<Frontend> after) {
        if (before.equals(after)) {
            return Optional.of(NONE);
        }
        return hasUniqueKeys(before) && hasUniqueKeys(after) ? Optional.of(between(before, after)) : Optional.empty();
    }

    /** Whether all keys are unique. A spec may list the same port twice. */
    private static boolean hasUniqueKeys(List<Frontend> frontends) {
        for (int next = 1; next < frontends.size(); next++) {
            if (Frontends.ORDER.compare(frontends.get(next - 1), frontends.get(next)) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static FrontendDelta between(List<Frontend> before, List<Frontend> after) {
        var put = new ArrayList<Frontend>();
        var removed = new TreeSet<Key>();
        var changed = new TreeMap<Key, Tasks>();
        ListChanges.between(before, after, Frontends.ORDER, put::add, frontend -> removed.add(Key.of(frontend)));
        var old = new TreeMap<Key, Frontend>();
        if (!put.isEmpty()) {
            before.forEach(frontend -> old.put(Key.of(frontend), frontend));
        }
        put.removeIf(current -> {
            var previous = old.get(Key.of(current));
            if (previous == null
                    || !previous.serviceName().equals(current.serviceName())
                    || !previous.transit().equals(current.transit())
                    || !previous.parkTimeout().equals(current.parkTimeout())
                    || previous.proxyProtocol() != current.proxyProtocol()
                    || !previous.parkedServicePort().equals(current.parkedServicePort())) {
                return false;
            }
            changed.put(Key.of(current), Tasks.between(previous, current));
            return true;
        });
        return new FrontendDelta(put, removed, changed);
    }

    public boolean isEmpty() {
        return put.isEmpty() && removed.isEmpty() && changed.isEmpty();
    }

    List<Frontend> appliedTo(List<Frontend> before) {
        if (isEmpty()) {
            return before;
        }
        var all = new TreeMap<Key, Frontend>();
        before.forEach(frontend -> all.put(Key.of(frontend), frontend));
        all.keySet().removeAll(removed);
        put.forEach(frontend -> all.put(Key.of(frontend), frontend));
        changed.forEach((key, tasks) -> all.computeIfPresent(key, (_, frontend) -> tasks.appliedTo(frontend)));
        return List.copyOf(all.values());
    }
}
