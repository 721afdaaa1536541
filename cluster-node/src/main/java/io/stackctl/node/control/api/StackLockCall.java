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

/** Holds a client's claim on stack locks for the duration of the call, and streams the claim's status to the client. */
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
        if (message.getStacksCount() == 0 || message.getStacksCount() > StackLockLimits.STACKS) {
            throw invalid("a lock must cover 1 to " + StackLockLimits.STACKS + " stacks");
        }
        if (message.getHolder().length() + message.getPurpose().length() > StackLockLimits.HOLDER_TEXT) {
            throw invalid("the name of the lock holder is too long");
        }
        if (message.getToken().isEmpty() || message.getToken().length() > StackLockLimits.TOKEN) {
            throw invalid("a lock token must have 1 to " + StackLockLimits.TOKEN + " characters");
        }
        var stacks = new TreeSet<>(message.getStacksList());
        var claim = locks.claim(message.getToken(), stacks, message.getHolder(), message.getPurpose());
        return new StackLockCall(locks, claim, new Outbox<>(observer, () -> locks.end(claim)));
    }

    @Override
    public void run() {
        try {
            streamStatus();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            locks.end(claim);
            outbox.fail(Replies.noLeader());
        }
    }

    private void streamStatus() throws InterruptedException {
        Optional<StackLocks.ClaimStatus> reported = Optional.empty();
        while (!outbox.over()) {
            var now = locks.status(claim);
            if (now instanceof StackLocks.ClaimStatus.Over) {
                return;
            }
            if (!reported.equals(Optional.of(now)) && !outbox.send(reply(now), Limits.SEND_WAIT)) {
                return;
            }
            reported = Optional.of(now);
            locks.await(claim, now, Limits.HEARTBEAT);
        }
    }

    private LockStacksReply reply(StackLocks.ClaimStatus status) {
        return switch (status) {
            case StackLocks.ClaimStatus.Waits(var holder) ->
                LockStacksReply.newBuilder().setWaitsFor(holder.toMessage()).build();
            case StackLocks.ClaimStatus.Granted(), StackLocks.ClaimStatus.Over() ->
                LockStacksReply.newBuilder().setHeld(true).build();
        };
    }

    private static StatusException invalid(String sentence) {
        return Status.INVALID_ARGUMENT.withDescription(sentence).asException();
    }
}
