package io.stackctl.node.conntrack;

import java.net.InetAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Has connections forgotten while nobody waits for it. All that comes in while the kernel's list is read takes one more reading. */
public final class EndingConnections {
    private final Consumer<Set<Connections>> forget;

    /** No more than the cluster has addresses. */
    private final Set<Connections> waiting = new HashSet<>();

    private Set<Connections> taken = Set.of();
    private boolean working;

    /** {@code forget}: such as {@link ConnectionTable#forget}. */
    public EndingConnections(Consumer<Set<Connections>> forget) {
        this.forget = forget;
    }

    /** Returns at once. */
    public synchronized void add(Collection<Connections> ended) {
        waiting.addAll(ended);
        if (!working && !waiting.isEmpty()) {
            working = true;
            // A virtual one would keep its carrier from all others while it is in the kernel.
            Thread.ofPlatform().daemon().name("ending-connections").start(this::work);
        }
    }

    /** Returns when nothing is left to forget of these addresses: new connections to them would be forgotten with the old ones. */
    public synchronized void await(Predicate<InetAddress> answering) throws InterruptedException {
        while (working
                && Stream.concat(waiting.stream(), taken.stream())
                        .map(Connections::answering)
                        .anyMatch(answering)) {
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

    private synchronized Set<Connections> take() {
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
