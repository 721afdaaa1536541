package io.stackctl.node.store;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.stackctl.fixtures.Await;
import io.stackctl.node.store.RaftGroup.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** A fault that strikes when a leader reaches one step of a change of the voters. */
final class Interruption {
    /** A configuration entry. The one from before a promotion stands for the new manager's catching up. */
    record Step(int voters, boolean joint) {
        @Override
        public String toString() {
            return (joint ? "the joint entry for " : "the entry for ") + voters;
        }
    }

    enum Fault {
        /** Only the leader has the entry. */
        REQUESTS_LOST,
        /** All managers have the entry, but it is not committed. */
        REPLIES_LOST,
        /** The promoted or demoted managers lack the entry. */
        CHANGED_VOTERS_CUT_OFF,
        /** Only the leader and the promoted or demoted managers have the entry. */
        OTHER_VOTERS_CUT_OFF,
        /** The leader has sent the entry, and is killed before it writes it. */
        LEADER_KILLED,
        /** As {@link #LEADER_KILLED}, but all other managers are killed too. */
        ALL_KILLED;

        boolean kills() {
            return this == LEADER_KILLED || this == ALL_KILLED;
        }
    }

    private final RaftGroup group;
    private final Step step;
    private final Fault fault;
    private final List<Peer> changed;
    private final AtomicBoolean armed = new AtomicBoolean(true);
    private final CompletableFuture<Member> struck = new CompletableFuture<>();
    private final CompletableFuture<Disk> diskWithoutEntry = new CompletableFuture<>();
    private final CompletableFuture<Boolean> diskReleased = new CompletableFuture<>();

    /** Arms the fault. {@code changed} are the managers that will be promoted or demoted. */
    Interruption(RaftGroup group, Step step, Fault fault, List<Peer> changed) {
        this.group = group;
        this.step = step;
        this.fault = fault;
        this.changed = changed;
        if (fault.kills()) {
            for (var member : group.members()) {
                var node = member.node();
                member.disk().pace(() -> beforeWrite(member, node));
            }
        } else {
            group.network.beforeEntries(this::beforeSend);
        }
    }

    /** Returns the leader that reached the step, once one has. */
    Optional<Member> leader() {
        return struck.isDone() ? Optional.of(struck.join()) : Optional.empty();
    }

    private Duration beforeWrite(Member member, Node node) {
        var configuration = new NodeInternals(node).configuration();
        var reached = new Step(configuration.getConf().size(), !configuration.isStable());
        if (node.isLeader(false) && reached.equals(step) && armed.getAndSet(false)) {
            try {
                var directory = member.disk().directory();
                diskWithoutEntry.complete(member.disk().copied(directory.resolveSibling(member.peer() + "-early")));
            } catch (IOException failure) {
                diskWithoutEntry.completeExceptionally(new UncheckedIOException(failure));
            }
            struck.complete(member);
            diskReleased.join();
        }
        return Duration.ZERO;
    }

    // Synchronized, so that no copy of the entry for another manager overtakes the cuts.
    private synchronized void beforeSend(Peer from, AppendEntriesRequest request) {
        boolean reached = request.getEntriesList().stream()
                .filter(entry -> entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION)
                .anyMatch(entry -> step.equals(new Step(entry.getPeersCount(), entry.getOldPeersCount() > 0)));
        if (!reached || !armed.getAndSet(false)) {
            return;
        }
        for (var other : members(member -> !member.peer().equals(from))) {
            var peer = other.peer();
            if (fault == Fault.REPLIES_LOST) {
                group.network.cut(peer.node(), from.node());
            } else if (fault == Fault.REQUESTS_LOST
                    || changed.contains(peer) == (fault == Fault.CHANGED_VOTERS_CUT_OFF)) {
                group.network.cutBothWays(from.node(), peer.node());
            }
        }
        struck.complete(members(member -> member.peer().equals(from)).getFirst());
    }

    /** Lets the leader attempt one more write, and returns once the fault has had its whole effect. */
    void complete() throws Exception {
        var leader = struck.join();
        var write = CompletableFuture.runAsync(() -> group.tryWrite(leader), Thread::startVirtualThread);
        if (!fault.kills()) {
            write.join();
            return;
        }
        long written = leader.store().lastIndex();
        var others = members(member -> !member.equals(leader));
        Await.until(
                "another manager has the entry and the write",
                RaftGroup.TIMEOUT,
                () -> write.isDone()
                        || others.stream().anyMatch(other -> other.store().lastIndex() >= written + 2));
        // The dead leader's disk continues, so that its store can close. What it commits from now on does not count.
        group.isolate(leader);
        group.ignoreAcknowledgmentsOf(leader);
        diskReleased.complete(true);
        group.stopSilently(leader);
        write.join();
        if (fault == Fault.ALL_KILLED) {
            for (var other : others) {
                group.killAndStart(other);
            }
        }
    }

    /** Restores the links, and starts a killed leader with the disk that it had then. */
    void end() throws Exception {
        disarm();
        group.heal();
        if (diskWithoutEntry.isDone()) {
            group.back(struck.join().peer(), diskWithoutEntry.join());
        }
    }

    void disarm() {
        armed.set(false);
        diskReleased.complete(true);
    }

    private List<Member> members(Predicate<Member> wanted) {
        return group.members().stream().filter(wanted).toList();
    }
}
