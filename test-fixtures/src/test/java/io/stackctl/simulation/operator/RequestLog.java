package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Client;
import io.stackctl.simulation.engine.Route;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Sends requests from every node after every event, and records the first failure of each route. */
final class RequestLog implements Invariant {
    private final List<Client> clients;
    private final Instant start;
    private final Map<Route, String> failures = new LinkedHashMap<>();

    /** Uses only the routes that work now. */
    RequestLog(World world, Collection<Route> routes) {
        start = world.now;
        clients = routes.stream()
                .flatMap(route -> Client.onEveryNode(world, route).stream())
                .filter(Client::succeeds)
                .toList();
    }

    @Override
    public void afterStep(World world) {
        for (Client client : clients) {
            if (!failures.containsKey(client.route()) && !client.succeeds()) {
                long millis = Duration.between(start, world.now).toMillis();
                failures.put(client.route(), client + " after " + millis + " ms (" + client.send() + ")");
            }
        }
    }

    Set<Route> routes() {
        return clients.stream().map(Client::route).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    Map<Route, String> failures() {
        return failures;
    }
}
