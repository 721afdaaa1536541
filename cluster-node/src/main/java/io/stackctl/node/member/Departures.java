package io.stackctl.node.member;

import io.grpc.StatusException;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.limits.DisasterRecoveryLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.member.identity.DaemonRefusals;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.StoreException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/* The lock is the daemon's lock for joining and leaving, so cleanup never runs twice at once or during a join. */
/**
 * Handles leaving a cluster. The departure is recorded on disk first. The node's remaining resources are then removed
 * by the calling thread, and failures are retried in the background until nothing is left.
 */
public final class Departures implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Departures.class);

    private final NodeConfig config;
    private final Function<Owner, ContainerRuntime> engines;
    private final DataKeys keys;
    private final ClusterServiceRouter services;
    private final ReentrantLock lock;
    private volatile Optional<FormerNode> formerNode = Optional.empty();
    /** The resources that the last attempt could not remove. */
    private volatile List<String> leftovers = List.of();

    private Optional<Thread> retryThread = Optional.empty();

    public Departures(
            NodeConfig config,
            Function<Owner, ContainerRuntime> engines,
            DataKeys keys,
            ClusterServiceRouter services,
            ReentrantLock lock) {
        this.config = config;
        this.engines = engines;
        this.keys = keys;
        this.services = services;
        this.lock = lock;
    }

    /** Resumes a cleanup that an earlier run of the daemon did not finish, and returns whether there is one. */
    public boolean resume() throws StoreException {
        formerNode = FormerNode.find(config, engines);
        formerNode.ifPresent(node -> {
            LOG.warn("{}", node.message());
            services.reject(node.message());
            startRetries(Duration.ZERO);
        });
        return formerNode.isPresent();
    }

    public boolean pending() {
        return formerNode.isPresent();
    }

    /** Returns a message if the node was removed or its cleanup is incomplete. */
    public Optional<String> problem() {
        return formerNode
                .filter(node -> node.wasRemoved() || !leftovers.isEmpty())
                .map(node ->
                        node.message() + (leftovers.isEmpty() ? "" : " Cleanup is incomplete: " + text(leftovers)));
    }

    /** Durably records that the node has departed. Its containers may still exist. */
    public void begin(Departure.Reason reason) throws StoreException {
        new Departure(reason, InstantSource.system().instant()).write(config.dataDirectory());
        formerNode = FormerNode.find(config, engines);
        leftovers = List.of();
        services.reject(formerNode.orElseThrow().message());
    }

    /**
     * Removes the node's remaining resources, so that the host belongs to no cluster.
     *
     * @param grace the stop grace period for containers
     * @param force do not fail if cleanup is incomplete; the daemon keeps retrying, or gives up if {@code isRetry} is
     *     also set
     * @return warnings about what was not removed, including volumes
     * @throws StatusException if cleanup is incomplete
     */
    public List<String> finish(Duration grace, boolean force, boolean isRetry) throws StoreException, StatusException {
        if (formerNode.orElseThrow().wasRemoved()) {
            begin(Departure.Reason.LEFT);
        }
        var node = formerNode.orElseThrow();
        node.deleteData();
        keys.clear();
        leftovers = node.cleanUp(grace);
        if (!leftovers.isEmpty() && !(force && isRetry)) {
            LOG.warn("cleanup after leaving the cluster is incomplete: {}", text(leftovers));
            startRetries(Limits.MAX_ENGINE_RETRY_DELAY);
            if (force) {
                return List.of(text(leftovers) + ". The daemon will keep retrying the cleanup");
            }
            throw DaemonRefusals.of("This node has left its swarm, but cleanup is incomplete: " + text(leftovers)
                    + ". The daemon will keep retrying. Run \"stackctl swarm leave\" again to check progress, or "
                    + "add --force to skip the remaining cleanup");
        }
        var warnings = leftovers.isEmpty()
                ? node.volumesWarning().stream().toList()
                : List.of(
                        text(leftovers) + ". Cleanup was skipped; finish it manually: " + node.manualCleanupCommand());
        end(node);
        return warnings;
    }

    private void end(FormerNode node) throws StoreException {
        node.deleteIdentity();
        formerNode = Optional.empty();
        leftovers = List.of();
        services.reject();
        LOG.info("left the cluster");
    }

    /**
     * Finishes a pending cleanup before the host joins or creates a cluster.
     *
     * @throws StatusException if the former membership cannot be cleaned up, with the reason
     */
    public void finishCleanup() throws StoreException, StatusException {
        if (formerNode.isEmpty()) {
            return;
        }
        if (formerNode.get().hasProtectedRaftLog()) {
            throw DaemonRefusals.of(formerNode.get().message());
        }
        var _ = finish(DisasterRecoveryLimits.LOCKED_LEAVE_GRACE, false, true);
    }

    private static String text(List<String> leftovers) {
        return String.join("; ", leftovers);
    }

    private synchronized void startRetries(Duration initialDelay) {
        if (retryThread.filter(Thread::isAlive).isEmpty()) {
            retryThread = Optional.of(Thread.ofVirtual().name("departure").start(() -> tryUntilDone(initialDelay)));
        }
    }

    private void tryUntilDone(Duration initialDelay) {
        var pause = initialDelay;
        try {
            do {
                TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                pause = Limits.MAX_ENGINE_RETRY_DELAY;
            } while (!tryCleanup());
        } catch (InterruptedException _) {
            // The daemon is stopping. The cleanup resumes when it restarts.
        }
    }

    /** Makes one cleanup attempt and returns whether nothing is left. */
    private boolean tryCleanup() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (formerNode.isEmpty()) {
                return true;
            }
            var node = formerNode.get();
            leftovers = node.cleanUp(DisasterRecoveryLimits.LOCKED_LEAVE_GRACE);
            if (leftovers.isEmpty() && !node.wasRemoved()) {
                node.deleteData();
                keys.clear();
                end(node);
            }
            return leftovers.isEmpty();
        } catch (StoreException failure) {
            LOG.warn("{}", failure.getMessage());
            return false;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        Optional<Thread> thread;
        synchronized (this) {
            thread = retryThread;
        }
        Threads.interruptAndJoin(thread.stream().toList(), Limits.CLOSE_TIMEOUT);
    }
}
