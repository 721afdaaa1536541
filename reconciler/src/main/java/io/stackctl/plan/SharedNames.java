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

    private record NetworkName(String network, String name) implements Comparable<NetworkName> {
        @Override
        public int compareTo(NetworkName other) {
            int byNetwork = network.compareTo(other.network);
            return byNetwork != 0 ? byNetwork : name.compareTo(other.name);
        }
    }

    static List<String> warnings(PlanDraft draft) {
        var sharedWith = new TreeMap<NetworkName, SortedSet<String>>();
        var planned = new ArrayList<Service>();
        for (var service : draft.planned) {
            service.before().ifPresent(planned::add);
            // Warn only once: skip the names that the service had before this deploy.
            var known = service.liveSpec().map(SharedNames::networkNames).orElse(List.of());
            networkNames(service.spec()).stream()
                    .filter(networkName -> !known.contains(networkName))
                    .forEach(networkName -> sharedWith.put(networkName, new TreeSet<>()));
        }
        if (sharedWith.isEmpty()) {
            return List.of();
        }
        var plannedSpec = draft.planned.getFirst().spec();
        draft.state()
                .services()
                .values()
                .filter(service -> !service.removing() && !planned.contains(service))
                .forEach(service -> {
                    var spec = draft.state().spec(service);
                    if (!Namespace.of(spec).equals(Namespace.of(plannedSpec))) {
                        networkNames(spec)
                                .forEach(networkName -> Optional.ofNullable(sharedWith.get(networkName))
                                        .ifPresent(others -> others.add(service.name())));
                    }
                });
        return sharedWith.entrySet().stream()
                .filter(shared -> !shared.getValue().isEmpty())
                .map(shared -> warning(shared.getKey(), shared.getValue()))
                .toList();
    }

    private static List<NetworkName> networkNames(ServiceSpec spec) {
        return spec.networks().stream()
                .flatMap(attachment ->
                        attachment.names(spec.name()).stream().map(name -> new NetworkName(attachment.network(), name)))
                .toList();
    }

    private static String warning(NetworkName shared, SortedSet<String> others) {
        if (others.stream().anyMatch(shared.name()::equalsIgnoreCase)) {
            return "on network " + shared.network() + ", the alias " + shared.name()
                    + " is the full name of a service outside this stack, and other clients reach only that service";
        }
        return "on network " + shared.network() + ", the name " + shared.name() + " also resolves to "
                + VolumeWarnings.formatNames(others)
                + " of another stack: tasks of each stack reach their own service, but other clients reach all "
                + "of them. Use the full service name to avoid this";
    }
}
