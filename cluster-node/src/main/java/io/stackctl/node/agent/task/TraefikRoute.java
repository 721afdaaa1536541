package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** What a task's runner shares with the Docker API, which decides when Traefik sees the task. Thread-safe. */
public final class TraefikRoute {
    /** Includes a second for the API to announce the change, and for Traefik to read the containers. */
    private static final Duration REMOVAL_TIME = TraefikProxies.RELOAD_TIME.plusSeconds(1);

    private final AtomicBoolean listed = new AtomicBoolean();
    private volatile Optional<Instant> workingSince = Optional.empty();

    /** Empty unless the task is running and not unhealthy. */
    public Optional<Instant> workingSince() {
        return workingSince;
    }

    /** Records that Traefik was shown the task. */
    public void markListed() {
        listed.set(true);
    }

    void update(Status status) {
        workingSince = status.runningSince().filter(_ -> status.phase() == Phase.RUNNING && !status.unhealthy());
    }

    /** Gives Traefik the time to drop a task that is about to stop. Returns at once if Traefik has never seen it. */
    void awaitRemoval() throws InterruptedException {
        if (listed.getAndSet(false)) {
            TimeUnit.NANOSECONDS.sleep(REMOVAL_TIME.toNanos());
        }
    }
}
