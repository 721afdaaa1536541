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
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(10);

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
            return ApiResponse.Proxied.UNCHANGED;
        }
        var path = request.path();
        var filters = Filters.parseAnyKeys(path);
        var since = time(path, "since");
        var until = time(path, "until");
        if (since.isPresent() && until.isPresent() && since.get().isAfter(until.get())) {
            throw ApiException.invalid(
                    "`since` time (" + path.parameter("since").orElse("") + ") cannot be after `until` time ("
                            + path.parameter("until").orElse("") + ")");
        }
        var feed = new EngineEventFeed(cluster, engine, filters, since.orElseGet(Instant::now), until);
        // Without quorum, the stream starts from the last known state and continues once there is a leader.
        var initial = cluster.lastKnown(ApiLimits.QUORUM_WAIT);
        return new ApiResponse.Streamed(200, Bodies.JSON_HEADERS, client -> {
            var sink = new SharedSink(client, new ReentrantLock());
            var copier = Thread.ofVirtual().name("engine-events").start(() -> copy(feed, sink));
            Optional<Thread> announcer = TraefikView.appliesTo(request)
                    ? Optional.of(Thread.ofVirtual().name("traefik-events").start(() -> announce(sink)))
                    : Optional.empty();
            try (feed) {
                if (initial.isPresent()) {
                    replay(initial.get(), since, until, filters, sink);
                    if (!follow(initial.get(), until, filters, sink)) {
                        return;
                    }
                }
                copier.join();
            } finally {
                copier.interrupt();
                announcer.ifPresent(Thread::interrupt);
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
        return text.isEmpty() ? Optional.empty() : Optional.of(LogCalls.parseUnixTime(text));
    }

    /** Returns true once the {@code until} time has passed, and false if this node is no longer a manager. */
    private boolean follow(ClusterState initial, Optional<Instant> until, Filters filters, SharedSink client)
            throws IOException, InterruptedException {
        var seen = initial;
        while (true) {
            var remaining =
                    until.map(end -> Duration.between(Instant.now(), end)).orElse(POLL_TIMEOUT);
            if (!remaining.isPositive()) {
                return true;
            }
            var next = cluster.awaitAfter(seen, remaining.compareTo(POLL_TIMEOUT) < 0 ? remaining : POLL_TIMEOUT);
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
        } catch (IOException disconnected) {
            // The client has disconnected.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void announce(SharedSink client) {
        try {
            new TraefikView(cluster).announceChanges(client::write);
        } catch (IOException disconnected) {
            // The client has disconnected.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets several threads write to one client, one whole event at a time. */
    private record SharedSink(Sink client, ReentrantLock lock) {
        void write(SwarmEvent event, Filters filters) throws IOException, InterruptedException {
            if (event.matches(filters)) {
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
