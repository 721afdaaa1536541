package io.stackctl.node.member.host;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes a leaving node's containers and networks from the engine, because nothing would manage them afterward. */
public final class NodeCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCleanup.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final ContainerRuntime runtime;

    public NodeCleanup(ContainerRuntime runtime) {
        this.runtime = runtime;
    }

    /** Waits until the graceful shutdown has removed everything, or until the timeout. */
    public void await(Duration timeout) throws InterruptedException {
        if (!engineResponds()) {
            return;
        }
        var deadline = Deadline.after(timeout);
        while (!isDone() && !deadline.hasExpired()) {
            TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
        }
    }

    /** Checked first, because a hung engine would block each other call for minutes. */
    private boolean engineResponds() {
        try {
            runtime.describe();
            return true;
        } catch (RuntimeFailure failure) {
            return false;
        }
    }

    /**
     * Whether all containers and networks are gone. Also true if the engine is unreachable, because there is then
     * nothing to wait for.
     */
    private boolean isDone() {
        try {
            return runtime.containers().isEmpty() && runtime.networks().isEmpty();
        } catch (RuntimeFailure failure) {
            return true;
        }
    }

    /** Stops all containers concurrently, for a node whose agent is not running and so cannot stop them. */
    public void stop(Duration grace) {
        try (var calls = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var container : runtime.containers()) {
                calls.execute(() -> new Removal(container.name(), () -> runtime.stop(container.container(), grace))
                        .failure()
                        .ifPresent(reason -> LOG.warn("cannot stop container {}", reason)));
            }
        } catch (RuntimeFailure failure) {
            LOG.warn("cannot stop this node's containers: {}", failure.getMessage());
        }
    }

    /**
     * Kills and removes what is left. Call only once nothing creates containers or networks anymore.
     *
     * @return what could not be removed, with reasons
     */
    public List<String> forceRemove() {
        try {
            var removals = new ArrayList<Removal>();
            for (var container : runtime.containers()) {
                if (container.running()) {
                    LOG.warn("killing container {}: it did not stop in time", container.name());
                }
                removals.add(new Removal("container " + container.name(), () -> runtime.remove(container.container())));
            }
            var leftovers = new ArrayList<>(runAll(removals));
            leftovers.addAll(runAll(runtime.networks().stream()
                    .map(network -> new Removal("network " + network, () -> runtime.removeNetwork(network)))
                    .toList()));
            return List.copyOf(leftovers);
        } catch (RuntimeFailure failure) {
            return List.of("cannot list this node's containers and networks (" + failure.text() + ")");
        }
    }

    private interface Work {
        void run() throws RuntimeFailure;
    }

    private record Removal(String description, Work work) {
        Optional<String> failure() {
            try {
                work.run();
                return Optional.empty();
            } catch (RuntimeFailure failure) {
                return Optional.of(description + " (" + failure.text() + ")");
            }
        }
    }

    /** Runs the removals concurrently, so that a slow or failed removal blocks no other. Returns the failures. */
    private static List<String> runAll(List<Removal> removals) {
        try (var calls = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = removals.stream()
                    .map(removal -> CompletableFuture.supplyAsync(removal::failure, calls))
                    .toList();
            return results.stream()
                    .map(CompletableFuture::join)
                    .flatMap(Optional::stream)
                    .toList();
        }
    }
}
