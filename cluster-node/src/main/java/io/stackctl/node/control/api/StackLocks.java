package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.LockHolder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/*
 * Locks are not part of the cluster state. A lock lasts only while the holder's call is open and this manager is the
 * leader, so a crashed client cannot leave one behind and a new leader starts with none. The mutex guards the claims,
 * which are kept in arrival order. A claim is granted when no earlier claim includes any of its stacks. This is fair,
 * and clients that lock several stacks cannot deadlock.
 */
/**
 * Tracks which client holds the lock on each stack. A write to a stack is allowed if the stack is unlocked or the write
 * carries the holder's token. A write to an unlocked stack holds the lock itself until it completes.
 */
public final class StackLocks {
    /** The status of a claim. */
    sealed interface ClaimStatus {
        record Waits(LockHolder holder) implements ClaimStatus {}

        record Granted() implements ClaimStatus {}

        /** The claim was released, or this manager is no longer the leader. */
        record Over() implements ClaimStatus {}
    }

    /**
     * A call's request for the locks on a set of stacks.
     *
     * @param token chosen by the client, which may make successive calls for the same claim
     * @param call distinguishes those calls
     */
    record Claim(String token, long call, SortedSet<String> stacks, String who, String what, Instant since) {
        Claim {
            stacks = Collections.unmodifiableSortedSet(new TreeSet<>(stacks));
        }
    }

    /** A write in progress. */
    interface Writing extends AutoCloseable {
        @Override
        void close();
    }

    private final Supplier<OptionalLong> leadership;
    private final InstantSource clock;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition changed = mutex.newCondition();
    private final Map<String, Claim> claims = new LinkedHashMap<>();
    private final Map<String, Instant> granted = new HashMap<>();
    private OptionalLong term = OptionalLong.empty();
    private long calls;

    /**
     * Creates an empty lock table.
     *
     * @param leadership the term in which this manager is the leader; locks from other terms are discarded
     */
    public StackLocks(Supplier<OptionalLong> leadership, InstantSource clock) {
        this.leadership = leadership;
        this.clock = clock;
    }

    /**
     * Joins the queue, or takes over the position of an earlier call with the same token. {@link #end} leaves the
     * queue.
     *
     * @throws StatusException if this manager is not the leader, or the queue is full
     */
    Claim claim(String token, SortedSet<String> stacks, String who, String what) throws StatusException {
        mutex.lock();
        try {
            lead();
            var earlier = claims.get(token);
            if (earlier != null) {
                return takeOver(earlier, stacks);
            }
            if (claims.size() >= StackLockLimits.CLAIMS) {
                throw Replies.refused(RequestError.of(
                        RequestError.Kind.LOCKED, "too many clients are waiting for locks (" + claims.size() + ")"));
            }
            var claim = new Claim(token, ++calls, stacks, who, what, clock.instant());
            add(claim);
            return claim;
        } finally {
            mutex.unlock();
        }
    }

    private Claim takeOver(Claim earlier, SortedSet<String> stacks) throws StatusException {
        if (!earlier.stacks().equals(stacks)) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("the lock token is already in use for different stacks")
                    .asException();
        }
        var same = new Claim(earlier.token(), ++calls, stacks, earlier.who(), earlier.what(), earlier.since());
        claims.put(same.token(), same);
        changed.signalAll();
        return same;
    }

    ClaimStatus status(Claim claim) {
        mutex.lock();
        try {
            forgetOtherTerms();
            if (!claim.equals(claims.get(claim.token()))) {
                return new ClaimStatus.Over();
            }
            return blockingHolder(claim)
                    .<ClaimStatus>map(ClaimStatus.Waits::new)
                    .orElseGet(ClaimStatus.Granted::new);
        } finally {
            mutex.unlock();
        }
    }

    /** Waits until the claim's status differs from {@code seen}, or until the timeout. */
    void await(Claim claim, ClaimStatus seen, Duration limit) throws InterruptedException {
        long left = limit.toNanos();
        mutex.lockInterruptibly();
        try {
            while (left > 0 && status(claim).equals(seen)) {
                left = changed.awaitNanos(Math.min(left, TimeUnit.MINUTES.toNanos(1)));
            }
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Releases the claim and grants the next ones. Does nothing if the claim was already released or another call has
     * taken it over.
     */
    void end(Claim claim) {
        mutex.lock();
        try {
            if (claims.remove(claim.token(), claim)) {
                granted.remove(claim.token());
                claims.values().forEach(this::grant);
                changed.signalAll();
            }
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Begins a write.
     *
     * @param token the token of the caller's own claim; an unknown token is ignored
     * @throws StatusException if another client holds the lock on one of the stacks
     */
    Writing write(SortedSet<String> stacks, String token, String who, String what) throws StatusException {
        mutex.lock();
        try {
            lead();
            var own = Optional.ofNullable(claims.get(token));
            if (own.isPresent()
                    && own.get().stacks().containsAll(stacks)
                    && blockingHolder(own.get()).isEmpty()) {
                return () -> {};
            }
            var momentary = new Claim(UUID.randomUUID().toString(), ++calls, stacks, who, what, clock.instant());
            var holder = blockingHolder(momentary);
            if (holder.isPresent()) {
                throw Replies.refused(
                        RequestError.of(RequestError.Kind.LOCKED, holder.get().toString()));
            }
            add(momentary);
            return () -> end(momentary);
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Finds the first earlier claim that shares a stack with this claim. A claim that is not queued counts as the last.
     */
    private Optional<LockHolder> blockingHolder(Claim claim) {
        for (var earlier : claims.values()) {
            if (earlier.token().equals(claim.token())) {
                return Optional.empty();
            }
            for (var stack : claim.stacks()) {
                if (earlier.stacks().contains(stack)) {
                    return Optional.of(holder(stack, earlier));
                }
            }
        }
        return Optional.empty();
    }

    private LockHolder holder(String stack, Claim claim) {
        var since = granted.getOrDefault(claim.token(), claim.since());
        return new LockHolder(stack, claim.who(), claim.what(), since);
    }

    private void add(Claim claim) {
        claims.put(claim.token(), claim);
        grant(claim);
    }

    private void grant(Claim claim) {
        if (!granted.containsKey(claim.token()) && blockingHolder(claim).isEmpty()) {
            granted.put(claim.token(), clock.instant());
        }
    }

    private void lead() throws StatusException {
        forgetOtherTerms();
        if (term.isEmpty()) {
            throw Replies.noLeader();
        }
    }

    private void forgetOtherTerms() {
        var now = leadership.get();
        if (!now.equals(term)) {
            term = now;
            claims.clear();
            granted.clear();
            changed.signalAll();
        }
    }
}
