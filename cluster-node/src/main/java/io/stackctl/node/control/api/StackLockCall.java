package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.proto.LockStacksReply;
import io.stackctl.wire.proto.LockStacksRequest;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Holds a client's claim (its request for stack locks) for the duration of the call, and tells the client whether the
 * claim is waiting or granted.
 */
final class StackLockCall implements Runnable {
    private final StackLocks locks;
    private final StackLocks.Claim claim;
    private final Outbox<LockStacksReply> outbox;

    private StackLockCall(StackLocks locks, StackLocks.Claim claim, Outbox<LockStacksReply> outbox) {
        this.locks = locks;
        this.claim = claim;
        this.outbox = outbox;
    }

    static StackLockCall of(
            LockStacksRequest message, StackLocks locks, ServerCallStreamObserver<LockStacksReply> observer)
            throws StatusException {
        if (message.getStacksCount() == 0 || message.getStacksCount() > StackLockLimits.MAX_STACKS) {
            throw invalid("a lock must cover 1 to " + StackLockLimits.MAX_STACKS + " stacks");
        }
        if (message.getHolder().length() + message.getPurpose().length() > StackLockLimits.MAX_HOLDER_LENGTH) {
            throw invalid("the name of the lock holder is too long");
        }
        if (message.getToken().isEmpty() || message.getToken().length() > StackLockLimits.MAX_TOKEN_LENGTH) {
            throw invalid("a lock token must have 1 to " + StackLockLimits.MAX_TOKEN_LENGTH + " characters");
        }
        var stacks = new TreeSet<>(message.getStacksList());
        var claim = locks.claim(message.getToken(), stacks, message.getHolder(), message.getPurpose());
        if (message.getAwaitsRollout()) {
            locks.awaitsRollout(message.getToken());
        }
        return new StackLockCall(locks, claim, new Outbox<>(observer, () -> locks.release(claim)));
    }

    @Override
    public void run() {
        try {
            streamStatus();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            locks.release(claim);
            outbox.fail(Replies.noLeader());
        }
    }

    private void streamStatus() throws InterruptedException {
        Optional<StackLocks.ClaimStatus> reported = Optional.empty();
        while (!outbox.isClosed()) {
            var status = locks.status(claim);
            if (status instanceof StackLocks.ClaimStatus.Released) {
                return;
            }
            if (!reported.equals(Optional.of(status)) && !outbox.send(reply(status), Limits.SEND_TIMEOUT)) {
                return;
            }
            reported = Optional.of(status);
            locks.await(claim, status, Limits.HEARTBEAT_INTERVAL);
        }
    }

    private LockStacksReply reply(StackLocks.ClaimStatus status) {
        return switch (status) {
            case StackLocks.ClaimStatus.Waiting(var holder) ->
                LockStacksReply.newBuilder().setWaitsFor(holder.toMessage()).build();
            case StackLocks.ClaimStatus.Granted(), StackLocks.ClaimStatus.Released() ->
                LockStacksReply.newBuilder().setHeld(true).build();
        };
    }

    private static StatusException invalid(String message) {
        return Status.INVALID_ARGUMENT.withDescription(message).asException();
    }
}
