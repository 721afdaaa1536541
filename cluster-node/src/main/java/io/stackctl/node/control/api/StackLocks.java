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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/*
 * Locks are not part of the cluster state. A lock lasts only while the holder's call is open and this manager is the
 * leader, so a crashed client cannot leave one behind and a new leader starts with none. The mutex guards the claims,
 * which are kept in arrival order. A claim is granted when no earlier claim includes any of its stacks. This is fair,
 * and clients that lock several stacks cannot deadlock. Only an abort or a rollback moves to the front, as soon as no
 * other client is preparing a write. A deploy is also deferred while the stack's pre-deploy commands run. It keeps its
 * place among the deploys, but holds up no other client, because that client may have come to end those commands.
 */
/**
 * Tracks which client holds the lock on each stack. A write to a stack is allowed if the stack is unlocked or the write
 * carries the holder's token. A write to an unlocked stack holds the lock itself until it completes.
 */
public final class StackLocks {
    /** The status of a claim. */
    sealed interface ClaimStatus {
        record Waiting(LockHolder holder) implements ClaimStatus {}

        record Granted() implements ClaimStatus {}

        /** The claim was released, or this manager is no longer the leader. */
        record Released() implements ClaimStatus {}
    }

    /**
     * A call's request for the locks on a set of stacks.
     *
     * @param token chosen by the client, which may make successive calls for the same claim
     * @param call distinguishes those calls
     */
    record Claim(String token, long call, SortedSet<String> stacks, String holderName, String purpose, Instant since) {
        Claim {
            stacks = Collections.unmodifiableSortedSet(new TreeSet<>(stacks));
        }

        boolean isDeploy() {
            return stacks.size() == 1 && purpose.equals(LockHolder.DEPLOY);
        }

        boolean isAbortOrRollback() {
            return stacks.size() == 1 && (purpose.equals(LockHolder.ABORT) || purpose.equals(LockHolder.ROLLBACK));
        }
    }

    /** A write in progress. */
    interface WriteLock extends AutoCloseable {
        @Override
        void close();
    }

    private final Supplier<OptionalLong> leadership;
    private final Function<String, Optional<LockHolder>> preDeploys;
    private final InstantSource clock;
    private final ReentrantLock mutex = new ReentrantLock();
    private final Condition changed = mutex.newCondition();
    private final SequencedMap<String, Claim> claims = new LinkedHashMap<>();
    private final Map<String, Instant> grantedAt = new HashMap<>();

    /** The tokens of the clients that have written, and only wait for their rollout. */
    private final Set<String> awaitingRollout = new HashSet<>();

    /** The pre-deploy command for which each deferred deploy waits, by token. */
    private Map<String, LockHolder> deferred = Map.of();

    private OptionalLong term = OptionalLong.empty();
    private long calls;

    /**
     * Creates an empty lock table.
     *
     * @param leadership the term in which this manager is the leader; locks from other terms are discarded
     * @param preDeploys finds an unfinished pre-deploy command by the name of its stack
     */
    public StackLocks(
            Supplier<OptionalLong> leadership, Function<String, Optional<LockHolder>> preDeploys, InstantSource clock) {
        this.preDeploys = preDeploys;
        this.leadership = leadership;
        this.clock = clock;
    }

    /**
     * Joins the queue, or takes over the position of an earlier call with the same token. {@link #release} leaves the
     * queue.
     *
     * @throws StatusException if this manager is not the leader, or the queue is full
     */
    Claim claim(String token, SortedSet<String> stacks, String holderName, String purpose) throws StatusException {
        mutex.lock();
        try {
            requireLeader();
            var earlier = claims.get(token);
            if (earlier != null) {
                return takeOver(earlier, stacks);
            }
            if (claims.size() >= StackLockLimits.MAX_CLAIMS) {
                throw Replies.refused(RequestError.of(
                        RequestError.Kind.LOCKED, "too many clients are waiting for locks (" + claims.size() + ")"));
            }
            var claim = new Claim(token, ++calls, stacks, holderName, purpose, clock.instant());
            claims.put(token, claim);
            grantNext();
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
        var replacement =
                new Claim(earlier.token(), ++calls, stacks, earlier.holderName(), earlier.purpose(), earlier.since());
        claims.put(replacement.token(), replacement);
        changed.signalAll();
        return replacement;
    }

    ClaimStatus status(Claim claim) {
        mutex.lock();
        try {
            forgetOtherTerms();
            if (!claim.equals(claims.get(claim.token()))) {
                return new ClaimStatus.Released();
            }
            LockHolder command = deferred.get(claim.token());
            if (command != null && !preDeploys.apply(command.stack()).equals(Optional.of(command))) {
                grantNext();
            }
            return blockingHolder(claim)
                    .<ClaimStatus>map(ClaimStatus.Waiting::new)
                    .orElseGet(ClaimStatus.Granted::new);
        } finally {
            mutex.unlock();
        }
    }

    /** Waits until the claim's status differs from {@code seen}, or until the timeout. */
    void await(Claim claim, ClaimStatus seen, Duration timeout) throws InterruptedException {
        long remaining = timeout.toNanos();
        mutex.lockInterruptibly();
        try {
            while (remaining > 0 && status(claim).equals(seen)) {
                // The end of a pre-deploy command is not signaled.
                long interval = deferred.containsKey(claim.token())
                        ? Math.min(remaining, StackLockLimits.PRE_DEPLOY_POLL_INTERVAL.toNanos())
                        : remaining;
                remaining -= interval - changed.awaitNanos(interval);
            }
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Releases the claim and grants the next ones. Does nothing if the claim was already released or another call has
     * taken it over.
     */
    void release(Claim claim) {
        mutex.lock();
        try {
            if (claims.remove(claim.token(), claim)) {
                grantedAt.remove(claim.token());
                awaitingRollout.remove(claim.token());
                grantNext();
            }
        } finally {
            mutex.unlock();
        }
    }

    /** Records that the client's write was accepted, so that an abort or a rollback may take over. */
    void awaitsRollout(String token) {
        mutex.lock();
        try {
            if (claims.containsKey(token) && awaitingRollout.add(token)) {
                grantNext();
            }
        } finally {
            mutex.unlock();
        }
    }

    /** Older clients send an abort as a rollback, and differ only in the purpose of their lock. */
    boolean isAbort(String token) {
        mutex.lock();
        try {
            Claim claim = claims.get(token);
            return claim != null && claim.purpose().equals(LockHolder.ABORT);
        } finally {
            mutex.unlock();
        }
    }

    /** The holder of the stack's lock, followed by the clients that wait to write. */
    List<LockHolder> queue(String stack) {
        mutex.lock();
        try {
            forgetOtherTerms();
            List<Claim> queued = claims.values().stream()
                    .filter(claim -> claim.stacks().contains(stack))
                    .filter(claim -> !awaitingRollout.contains(claim.token())
                            || blockingHolder(claim).isEmpty())
                    .toList();
            Optional<LockHolder> command = queued.stream().findFirst().map(first -> deferred.get(first.token()));
            return Stream.concat(command.stream(), queued.stream().map(claim -> holder(stack, claim)))
                    .toList();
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
    WriteLock beginWrite(SortedSet<String> stacks, String token, String holderName, String purpose)
            throws StatusException {
        mutex.lock();
        try {
            requireLeader();
            var callerClaim = Optional.ofNullable(claims.get(token));
            if (callerClaim.isPresent()
                    && callerClaim.get().stacks().containsAll(stacks)
                    && blockingHolder(callerClaim.get()).isEmpty()) {
                return () -> {};
            }
            var temporary =
                    new Claim(UUID.randomUUID().toString(), ++calls, stacks, holderName, purpose, clock.instant());
            var holder = blockingHolder(temporary);
            if (holder.isPresent()) {
                throw Replies.refused(
                        RequestError.of(RequestError.Kind.LOCKED, holder.get().toString()));
            }
            grant(temporary);
            return () -> release(temporary);
        } finally {
            mutex.unlock();
        }
    }

    /**
     * Finds the first earlier claim that shares a stack with this claim, or else the command that defers it.
     * A claim that is not queued counts as the last.
     */
    private Optional<LockHolder> blockingHolder(Claim claim) {
        for (var earlier : claims.values()) {
            if (earlier.token().equals(claim.token())) {
                return Optional.ofNullable(deferred.get(claim.token()));
            }
            if (deferred.containsKey(earlier.token())) {
                continue;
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
        var since = grantedAt.getOrDefault(claim.token(), claim.since());
        return new LockHolder(stack, claim.holderName(), claim.purpose(), since);
    }

    /** Checks each stack once, so that a command that ends meanwhile cannot reorder its deploys. */
    private Map<String, LockHolder> findDeferred() {
        var commands = new HashMap<String, Optional<LockHolder>>();
        var found = new HashMap<String, LockHolder>();
        for (Claim claim : claims.values()) {
            boolean queued = !grantedAt.containsKey(claim.token()) && !awaitingRollout.contains(claim.token());
            if (queued && claim.isDeploy()) {
                commands.computeIfAbsent(claim.stacks().first(), preDeploys)
                        .ifPresent(command -> found.put(claim.token(), command));
            }
        }
        return found;
    }

    private void grantNext() {
        deferred = findDeferred();
        for (Claim claim : List.copyOf(claims.values())) {
            if (claim.isAbortOrRollback()
                    && !grantedAt.containsKey(claim.token())
                    && !isAnyWriting(claim.stacks().first())) {
                claims.putFirst(claim.token(), claim);
                grant(claim);
            }
        }
        List.copyOf(claims.values()).forEach(this::grant);
        changed.signalAll();
    }

    private boolean isAnyWriting(String stack) {
        return claims.values().stream()
                .anyMatch(claim -> claim.stacks().contains(stack)
                        && grantedAt.containsKey(claim.token())
                        && !awaitingRollout.contains(claim.token()));
    }

    private void grant(Claim claim) {
        if (!grantedAt.containsKey(claim.token()) && blockingHolder(claim).isEmpty()) {
            // The holder must stay ahead of the deferred deploys that it has passed.
            claims.putFirst(claim.token(), claim);
            grantedAt.put(claim.token(), clock.instant());
        }
    }

    private void requireLeader() throws StatusException {
        forgetOtherTerms();
        if (term.isEmpty()) {
            throw Replies.noLeader();
        }
    }

    private void forgetOtherTerms() {
        var currentTerm = leadership.get();
        if (!currentTerm.equals(term)) {
            term = currentTerm;
            claims.clear();
            grantedAt.clear();
            awaitingRollout.clear();
            deferred = Map.of();
            changed.signalAll();
        }
    }
}
