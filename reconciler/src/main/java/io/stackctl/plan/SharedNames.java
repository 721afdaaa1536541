package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Warns about DNS names that a stack's services share with services of other stacks on the same network, such as two
 * services named {@code db}.
 */
final class SharedNames {
    private SharedNames() {}

    private record Place(String network, String name) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byNetwork = network.compareTo(other.network);
            return byNetwork != 0 ? byNetwork : name.compareTo(other.name);
        }
    }

    static List<String> warnings(PlanDraft draft) {
        var own = new TreeMap<Place, SortedSet<String>>();
        var planned = new ArrayList<Service>();
        for (var service : draft.planned) {
            service.before().ifPresent(planned::add);
            // Warn only once: skip the names that the service had before this deploy.
            var known = service.liveSpec().map(SharedNames::places).orElse(List.of());
            places(service.spec()).stream()
                    .filter(place -> !known.contains(place))
                    .forEach(place -> own.put(place, new TreeSet<>()));
        }
        if (own.isEmpty()) {
            return List.of();
        }
        var planning = draft.planned.getFirst().spec();
        draft.state()
                .services()
                .values()
                .filter(service -> !service.removing() && !planned.contains(service))
                .forEach(service -> {
                    var spec = draft.state().spec(service);
                    if (!Namespace.of(spec).equals(Namespace.of(planning))) {
                        places(spec)
                                .forEach(place -> Optional.ofNullable(own.get(place))
                                        .ifPresent(with -> with.add(service.name())));
                    }
                });
        return own.entrySet().stream()
                .filter(shared -> !shared.getValue().isEmpty())
                .map(shared -> sentence(shared.getKey(), shared.getValue()))
                .toList();
    }

    private static List<Place> places(ServiceSpec spec) {
        return spec.networks().stream()
                .flatMap(attachment ->
                        attachment.names(spec.name()).stream().map(name -> new Place(attachment.network(), name)))
                .toList();
    }

    private static String sentence(Place shared, SortedSet<String> others) {
        if (others.stream().anyMatch(shared.name()::equalsIgnoreCase)) {
            return "on network " + shared.network() + ", the alias " + shared.name()
                    + " is the full name of a service outside this stack, and other clients reach only that service";
        }
        return "on network " + shared.network() + ", the name " + shared.name() + " also resolves to "
                + VolumeWarnings.list(others)
                + " of another stack: tasks of each stack reach their own service, but other clients reach all "
                + "of them. Use the full service name to avoid this";
    }
}
