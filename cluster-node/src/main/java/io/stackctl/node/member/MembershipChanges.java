package io.stackctl.node.member;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.StoreException;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Applies role changes and removals on separate threads, because the membership that reports them must be closed first.
 *
 * @param ready opens once the daemon knows its cluster
 * @param lock guards joining and leaving
 */
public record MembershipChanges(
        CountDownLatch ready, ReentrantLock lock, FatalExit fatal, Change<Node.Role> onRole, Change<NodeId> onRemoved)
        implements Membership.Changes {
    /** A change that the daemon applies while holding the lock. */
    public interface Change<T> {
        void to(T next) throws StoreException, InterruptedException;
    }

    @Override
    public void role(Node.Role role) {
        make("switch to the " + role.name().toLowerCase(Locale.ROOT) + " role", onRole, role);
    }

    @Override
    public void removed(NodeId node) {
        make("shut down this node's tasks after its removal", onRemoved, node);
    }

    private <T> void make(String what, Change<T> change, T next) {
        Thread.ofVirtual().name("membership").start(() -> {
            try {
                ready.await();
                lock.lockInterruptibly();
                try {
                    change.to(next);
                } finally {
                    lock.unlock();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (StoreException | RuntimeException e) {
                fatal.exit("cannot " + what + ": " + e.getMessage(), e);
            }
        });
    }
}
