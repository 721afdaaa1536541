package io.stackctl.node.dataplane.conntrack;

import java.net.InetAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deletes connection tracking entries in the background. All requests that arrive during one listing are handled by one
 * further listing.
 */
public final class EndingConnections {
    private final Consumer<Set<ConnectionSelector>> forget;

    /** Bounded by the number of addresses in the cluster. */
    private final Set<ConnectionSelector> waiting = new HashSet<>();

    private Set<ConnectionSelector> taken = Set.of();
    private boolean working;

    /** {@code forget} is typically {@link ConnectionTable#forget}. */
    public EndingConnections(Consumer<Set<ConnectionSelector>> forget) {
        this.forget = forget;
    }

    /** Queues the deletions without blocking. */
    public synchronized void add(Collection<ConnectionSelector> ended) {
        waiting.addAll(ended);
        if (!working && !waiting.isEmpty()) {
            working = true;
            // A virtual thread would pin its carrier thread while it is in the kernel.
            Thread.ofPlatform().daemon().name("ending-connections").start(this::work);
        }
    }

    /**
     * Waits until no deletions are pending for these addresses, so that new connections are not deleted with the old
     * ones.
     */
    public synchronized void await(Predicate<InetAddress> replyAddress) throws InterruptedException {
        while (working
                && Stream.concat(waiting.stream(), taken.stream())
                        .map(ConnectionSelector::replyAddress)
                        .anyMatch(replyAddress)) {
            wait();
        }
    }

    private void work() {
        try {
            for (var next = take(); !next.isEmpty(); next = take()) {
                forget.accept(next);
            }
        } catch (RuntimeException | Error own) {
            giveUp();
            throw own;
        }
    }

    private synchronized Set<ConnectionSelector> take() {
        taken = Set.copyOf(waiting);
        waiting.clear();
        working = !taken.isEmpty();
        notifyAll();
        return taken;
    }

    private synchronized void giveUp() {
        working = false;
        notifyAll();
    }
}
