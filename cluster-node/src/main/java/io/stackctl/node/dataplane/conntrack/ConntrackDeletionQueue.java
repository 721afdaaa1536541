package io.stackctl.node.dataplane.conntrack;

import java.net.InetAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deletes connection tracking entries in the background. Each deletion has to list the kernel's table, so all requests
 * that arrive during one listing are batched into the next.
 */
public final class ConntrackDeletionQueue {
    private final Consumer<Set<ConnectionSelector>> delete;

    /** Bounded by the number of addresses in the cluster. */
    private final Set<ConnectionSelector> pending = new HashSet<>();

    private Set<ConnectionSelector> inProgress = Set.of();
    private boolean running;

    /** {@code delete} is typically {@link ConnectionTable#delete}. */
    public ConntrackDeletionQueue(Consumer<Set<ConnectionSelector>> delete) {
        this.delete = delete;
    }

    /** Queues the deletions without blocking. */
    public synchronized void add(Collection<ConnectionSelector> selectors) {
        pending.addAll(selectors);
        if (!running && !pending.isEmpty()) {
            running = true;
            // Use a platform thread, because a virtual thread would pin its carrier thread while it is in the kernel.
            Thread.ofPlatform().daemon().name("conntrack-deletion").start(this::work);
        }
    }

    /**
     * Waits until no deletions are pending for these addresses, so that new connections are not deleted with the old
     * ones.
     */
    public synchronized void await(Predicate<InetAddress> replyAddress) throws InterruptedException {
        while (running
                && Stream.concat(pending.stream(), inProgress.stream())
                        .map(ConnectionSelector::replyAddress)
                        .anyMatch(replyAddress)) {
            wait();
        }
    }

    private void work() {
        try {
            for (var next = take(); !next.isEmpty(); next = take()) {
                delete.accept(next);
            }
        } catch (RuntimeException | Error failure) {
            markStopped();
            throw failure;
        }
    }

    private synchronized Set<ConnectionSelector> take() {
        inProgress = Set.copyOf(pending);
        pending.clear();
        running = !inProgress.isEmpty();
        notifyAll();
        return inProgress;
    }

    private synchronized void markStopped() {
        running = false;
        notifyAll();
    }
}
