package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.docker.engine.LocalEngine;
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
        return method.equals("GET") && path.equals(List.of("events")) ? Optional.of(this::handle) : Optional.empty();
    }

    private ApiResponse handle(ApiRequest request) throws ApiException, InterruptedException {
        if (cluster.self().state() != LocalNode.State.ACTIVE) {
            return ApiResponse.OfEngine.AS_IT_IS;
        }
        var path = request.path();
        var filters = Filters.any(path);
        var since = time(path, "since");
        var until = time(path, "until");
        if (since.isPresent() && until.isPresent() && since.get().isAfter(until.get())) {
            throw ApiException.invalid(
                    "`since` time (" + path.parameter("since").orElse("") + ") cannot be after `until` time ("
                            + path.parameter("until").orElse("") + ")");
        }
        var feed = new EngineEventFeed(cluster, engine, filters, since.orElseGet(Instant::now), until);
        // Without quorum, the stream starts from the last known state and continues once there is a leader.
        var begin = cluster.lastKnown(ApiLimits.QUORUM_WAIT);
        return new ApiResponse.Flow(200, Bodies.TYPE, client -> {
            var shared = new SharedSink(client, new ReentrantLock());
            var copying = Thread.ofVirtual().name("engine-events").start(() -> copy(feed, shared));
            try (feed) {
                if (begin.isPresent()) {
                    replay(begin.get(), since, until, filters, shared);
                    if (!follow(begin.get(), until, filters, shared)) {
                        return;
                    }
                }
                copying.join();
            } finally {
                copying.interrupt();
            }
        });
    }

    private static void replay(
            ClusterState state, Optional<Instant> since, Optional<Instant> until, Filters filters, SharedSink client)
            throws IOException, InterruptedException {
        for (var event : since.map(from -> EventReads.since(state, from)).orElse(List.of())) {
            if (until.isEmpty() || !event.at().isAfter(until.get())) {
                client.write(event, filters);
            }
        }
    }

    private static Optional<Instant> time(ApiPath path, String name) throws ApiException {
        var text = path.parameter(name).orElse("");
        return text.isEmpty() ? Optional.empty() : Optional.of(LogCalls.time(text));
    }

    /** Returns true once the {@code until} time has passed, and false if this node is no longer a manager. */
    private boolean follow(ClusterState begin, Optional<Instant> until, Filters filters, SharedSink client)
            throws IOException, InterruptedException {
        var seen = begin;
        while (true) {
            var left = until.map(end -> Duration.between(Instant.now(), end)).orElse(WAIT);
            if (!left.isPositive()) {
                return true;
            }
            var next = cluster.after(seen, left.compareTo(WAIT) < 0 ? left : WAIT);
            if (next.isEmpty()) {
                return false;
            }
            for (var event : EventReads.between(seen, next.get())) {
                client.write(event, filters);
            }
            seen = next.get();
        }
    }

    private static void copy(EngineEventFeed feed, SharedSink client) {
        try {
            feed.copyTo(client::write);
        } catch (IOException gone) {
            // The client has disconnected.
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets two threads write to one client, one whole event at a time. */
    private record SharedSink(Sink client, ReentrantLock lock) {
        void write(SwarmEvent event, Filters filters) throws IOException, InterruptedException {
            if (event.fits(filters)) {
                write(event.json().getBytes(StandardCharsets.UTF_8));
            }
        }

        void write(byte[] line) throws IOException, InterruptedException {
            lock.lockInterruptibly();
            try {
                client.write(line);
            } finally {
                lock.unlock();
            }
        }
    }
}
