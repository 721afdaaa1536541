package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.cluster.Table;
import io.stackctl.inspect.ServiceDetails;
import io.stackctl.spec.Mode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Derives Docker events from the differences between two states. */
final class EventReads {
    private final ClusterState before;
    private final ClusterState after;
    private final List<SwarmEvent> events = new ArrayList<>();

    private EventReads(ClusterState before, ClusterState after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Returns the events between two states. Runs for every streaming client on every change, so its cost must be
     * proportional to the change and not to the cluster size.
     */
    static List<SwarmEvent> between(ClusterState before, ClusterState after) {
        var reads = new EventReads(before, after);
        reads.compare(
                "network",
                ClusterState::networks,
                NetworkId::value,
                network -> !network.removing(),
                EventReads::attributes);
        reads.compare("secret", ClusterState::secrets, SecretId::value, _ -> true, EventReads::attributes);
        reads.compare("config", ClusterState::configs, ConfigId::value, _ -> true, EventReads::attributes);
        reads.compare(
                "service", ClusterState::services, ServiceId::value, service -> !service.removing(), reads::attributes);
        reads.compare("node", ClusterState::nodes, NodeId::value, _ -> true, EventReads::attributes);
        return List.copyOf(reads.events);
    }

    private static SortedMap<String, String> attributes(Network network) {
        return nameAttribute(network.name());
    }

    private static SortedMap<String, String> attributes(StoredSecret secret) {
        return nameAttribute(secret.name());
    }

    private static SortedMap<String, String> attributes(StoredConfig config) {
        return nameAttribute(config.name());
    }

    private static SortedMap<String, String> attributes(Node node) {
        var attributes = nameAttribute(node.description().hostname());
        attributes.put("role", lowerCase(node.role()));
        attributes.put("availability", lowerCase(node.availability()));
        attributes.put("state", lowerCase(node.status().state()));
        return attributes;
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** A removed service's spec exists only in the earlier state. */
    private SortedMap<String, String> attributes(Service service) {
        var spec = (after.specs().contains(service.spec()) ? after : before).spec(service);
        var attributes = nameAttribute(service.name());
        attributes.put("image", spec.container().image());
        if (spec.mode() instanceof Mode.Replicated(int replicas)) {
            attributes.put("replicas", Integer.toString(replicas));
        }
        if (ServiceDetails.updated(service)) {
            attributes.put("updatestate", ServiceDetails.state(service.progress()));
        }
        return attributes;
    }

    private static SortedMap<String, String> nameAttribute(String name) {
        return new TreeMap<>(Map.of("name", name));
    }

    /**
     * Adds the events for one table.
     *
     * @param isVisible whether an object is still visible to clients
     */
    private <K extends Comparable<K>, T> void compare(
            String type,
            Function<ClusterState, Table<K, T>> table,
            Function<K, String> id,
            Predicate<T> isVisible,
            Function<T, SortedMap<String, String>> attributes) {
        var old = table.apply(before);
        old.forEachChange(
                table.apply(after),
                (key, item) -> {
                    var previous = old.get(key).filter(isVisible).map(attributes);
                    emit(
                            type,
                            id.apply(key),
                            previous,
                            Optional.of(item).filter(isVisible).map(attributes));
                },
                key -> emit(type, id.apply(key), old.get(key).filter(isVisible).map(attributes), Optional.empty()));
    }

    private void emit(
            String type,
            String id,
            Optional<SortedMap<String, String>> previous,
            Optional<SortedMap<String, String>> current) {
        if (previous.isPresent() && current.isPresent()) {
            add(type, "update", id, changes(previous.get(), current.get()));
        } else if (current.isPresent()) {
            add(type, "create", id, nameAttribute(current.get().getOrDefault("name", "")));
        } else if (previous.isPresent()) {
            add(type, "remove", id, nameAttribute(previous.get().getOrDefault("name", "")));
        }
    }

    private void add(String type, String action, String id, SortedMap<String, String> attributes) {
        events.add(new SwarmEvent(type, action, id, attributes, after.at()));
    }

    private static SortedMap<String, String> changes(
            SortedMap<String, String> before, SortedMap<String, String> after) {
        var changes = nameAttribute(after.getOrDefault("name", ""));
        after.forEach((name, value) -> {
            var previous = before.get(name);
            if (!value.equals(previous) && !name.equals("name")) {
                changes.put(name + ".new", value);
                if (previous != null) {
                    changes.put(name + ".old", previous);
                }
            }
        });
        return changes;
    }

    /**
     * Returns create events for the existing objects that were created since that time. No other history is available
     * here.
     */
    static List<SwarmEvent> since(ClusterState state, Instant since) {
        var events = new ArrayList<SwarmEvent>();
        state.networks()
                .values()
                .forEach(item -> addCreateEvent(events, "network", item.id().value(), item.name(), item.createdAt()));
        state.secrets()
                .values()
                .forEach(item -> addCreateEvent(events, "secret", item.id().value(), item.name(), item.createdAt()));
        state.configs()
                .values()
                .forEach(item -> addCreateEvent(events, "config", item.id().value(), item.name(), item.createdAt()));
        state.services()
                .values()
                .forEach(item -> addCreateEvent(events, "service", item.id().value(), item.name(), item.createdAt()));
        state.nodes()
                .values()
                .forEach(item -> addCreateEvent(
                        events, "node", item.id().value(), item.description().hostname(), item.createdAt()));
        events.removeIf(event -> event.at().isBefore(since));
        events.sort(Comparator.comparing(SwarmEvent::at));
        return events;
    }

    private static void addCreateEvent(List<SwarmEvent> events, String type, String id, String name, Instant at) {
        events.add(new SwarmEvent(type, "create", id, nameAttribute(name), at));
    }
}
