package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.docker.engine.LocalEvents;
import io.stackctl.node.engineapi.http.ApiResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ObjectNode;

/** Copies the engine's events to one client. After an engine outage, it resumes after the last event that it copied. */
final class EngineEventFeed implements AutoCloseable {
    /**
     * The network filter is applied by this class and not by the engine, because the engine knows cluster networks by
     * other IDs and names.
     */
    private static final String NETWORK = "network";

    private final Cluster cluster;
    private final LocalEngine engine;
    private final Filters filters;
    private final Optional<Instant> until;

    /** Backing networks by engine ID. They are kept because a network no longer exists when its last event arrives. */
    private final Map<String, NetworkTranslation.NetworkMapping> networks = new HashMap<>();

    private Instant since;
    private volatile Optional<LocalEvents> stream = Optional.empty();
    private volatile boolean closed;

    EngineEventFeed(Cluster cluster, LocalEngine engine, Filters filters, Instant since, Optional<Instant> until) {
        this.cluster = cluster;
        this.engine = engine;
        this.filters = filters;
        this.since = since;
        this.until = until;
    }

    /** Returns once the {@code until} time has passed or the feed is closed. */
    void copyTo(ApiResponse.Sink client) throws IOException, InterruptedException {
        while (!closed) {
            try (var events = engine.events(
                    formatTimestamp(since),
                    until.map(EngineEventFeed::formatTimestamp).orElse(""),
                    filters.with(NETWORK, List.of()).json())) {
                stream = Optional.of(events);
                if (!closed) {
                    refreshNetworks();
                    copy(events, client);
                }
            } catch (RuntimeFailure down) {
                // Reconnect below. The client still receives cluster events while the engine is down.
            }
            if (until.filter(end -> !end.isAfter(Instant.now())).isPresent()) {
                return;
            }
            TimeUnit.NANOSECONDS.sleep(ApiLimits.RESUBSCRIBE_DELAY.toNanos());
        }
    }

    private static String formatTimestamp(Instant time) {
        return String.format(Locale.ROOT, "%d.%09d", time.getEpochSecond(), time.getNano());
    }

    private void copy(LocalEvents events, ApiResponse.Sink client)
            throws RuntimeFailure, IOException, InterruptedException {
        for (var line = events.next(); line.isPresent(); line = events.next()) {
            var event = Bodies.JSON.readTree(line.get());
            // Skip swarm-scoped events: the engine may still be in its own Docker swarm while stacks are migrated from
            // it.
            if (!event.path("scope").asString("").equals("swarm") && event.path("Actor") instanceof ObjectNode actor) {
                if (event.path("Type").asString("").equals(NETWORK)) {
                    translate(actor, event.path("Action").asString(""));
                }
                if (SwarmEvent.matchesObject(
                        filters,
                        NETWORK,
                        actor.path("ID").asString(""),
                        actor.path("Attributes").path("name").asString(""))) {
                    client.write((event + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
            var next = Instant.EPOCH.plusNanos(event.path("timeNano").asLong(0) + 1);
            since = next.isAfter(since) ? next : since;
        }
    }

    private void translate(ObjectNode actor, String action) throws RuntimeFailure {
        var id = actor.path("ID").asString("");
        if (!networks.containsKey(id)) {
            refreshNetworks();
        }
        var mapping = action.equals("destroy") ? networks.remove(id) : networks.get(id);
        if (mapping != null) {
            actor.put("ID", mapping.id());
            actor.withObjectProperty("Attributes")
                    .put("name", mapping.spec().name())
                    .put("type", mapping.spec().driver());
        }
    }

    private void refreshNetworks() throws RuntimeFailure {
        var current = NetworkTranslation.of(cluster, engine).mappings();
        // A filter may hide the destroy events that would otherwise remove the entries.
        if (networks.size() > current.size() + ApiLimits.MAX_REMOVED_NETWORKS) {
            networks.clear();
        }
        current.forEach(mapping -> networks.put(mapping.backing().engineId(), mapping));
    }

    @Override
    public void close() {
        closed = true;
        stream.ifPresent(LocalEvents::close);
    }
}
