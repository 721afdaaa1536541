package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.docker.LocalEngine;
import io.stackctl.node.docker.LocalEvents;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.node.engineapi.http.ApiRequest;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.node.engineapi.http.ApiResponse.Sink;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints.Call;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.json.JsonMapper;

/** Merges cluster events and this node's engine events into one stream. */
final class EventCalls implements SwarmEndpoints.Group {
    /** Timeout of each wait for a cluster change. */
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final LocalEngine engine;

    EventCalls(Cluster cluster, LocalEngine engine) {
        this.cluster = cluster;
        this.engine = engine;
    }

    @Override
    public Optional<Call> find(String method, List<String> path) {
        return method.equals("GET") && path.equals(List.of("events")) ? Optional.of(this::answer) : Optional.empty();
    }

    private ApiResponse answer(ApiRequest request) throws ApiException, InterruptedException {
        var node = cluster.self();
        if (!node.manager() || node.state() != LocalNode.State.ACTIVE) {
            return ApiResponse.OfEngine.AS_IT_IS;
        }
        var path = request.path();
        var filters = Filters.any(path);
        var since = time(path, "since");
        var until = time(path, "until");
        var begin = cluster.state();
        return new ApiResponse.Flow(200, Bodies.TYPE, client -> {
            var shared = new SharedSink(client, new ReentrantLock());
            var local = engineEvents(path);
            var copying = Thread.ofVirtual().name("engine-events").start(() -> local.ifPresent(it -> copy(it, shared)));
            try {
                for (var event :
                        since.map(from -> EventReads.since(begin, from)).orElse(List.of())) {
                    if (until.isEmpty() || !event.at().isAfter(until.get())) {
                        shared.write(event, filters);
                    }
                }
                follow(begin, until, filters, shared);
                // The engine ends its stream by itself once the until time has passed.
                copying.join();
            } finally {
                local.ifPresent(LocalEvents::close);
                copying.interrupt();
            }
        });
    }

    private static Optional<Instant> time(ApiPath path, String name) throws ApiException {
        var text = path.parameter(name).orElse("");
        return text.isEmpty() ? Optional.empty() : Optional.of(LogCalls.time(text));
    }

    private void follow(ClusterState begin, Optional<Instant> until, Filters filters, SharedSink client)
            throws IOException, InterruptedException {
        var seen = begin;
        while (true) {
            var left = until.map(end -> Duration.between(Instant.now(), end)).orElse(WAIT);
            if (left.isNegative() || left.isZero()) {
                return;
            }
            var next = cluster.after(seen, left.compareTo(WAIT) < 0 ? left : WAIT);
            if (next.isEmpty()) {
                return;
            }
            for (var event : EventReads.between(seen, next.get())) {
                client.write(event, filters);
            }
            seen = next.get();
        }
    }

    /** Returns empty while the engine is down. Cluster events are still available. */
    private Optional<LocalEvents> engineEvents(ApiPath path) {
        try {
            return Optional.of(engine.events(
                    path.parameter("since").orElse(""),
                    path.parameter("until").orElse(""),
                    path.parameter("filters").orElse("")));
        } catch (RuntimeFailure away) {
            return Optional.empty();
        }
    }

    private static void copy(LocalEvents events, SharedSink client) {
        try {
            for (var line = events.next(); line.isPresent(); line = events.next()) {
                if (!isOfOtherSwarm(line.get())) {
                    client.write(line.get() + "\n");
                }
            }
        } catch (RuntimeFailure | IOException over) {
            // The engine or the client has disconnected.
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    /** The engine may still be in its own Docker swarm while stacks are migrated from it. */
    private static boolean isOfOtherSwarm(String event) {
        return event.contains("\"swarm\"")
                && JsonMapper.shared()
                        .readTree(event)
                        .path("scope")
                        .asString("")
                        .equals("swarm");
    }

    /** Lets two threads write to one client, one whole event at a time. */
    private record SharedSink(Sink client, ReentrantLock lock) {
        void write(SwarmEvent event, Filters filters) throws IOException, InterruptedException {
            if (event.fits(filters)) {
                write(event.json());
            }
        }

        void write(String line) throws IOException, InterruptedException {
            lock.lockInterruptibly();
            try {
                client.write(line.getBytes(StandardCharsets.UTF_8));
            } finally {
                lock.unlock();
            }
        }
    }
}
