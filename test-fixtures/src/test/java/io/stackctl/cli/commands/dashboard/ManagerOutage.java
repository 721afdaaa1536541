package io.stackctl.cli.commands.dashboard;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;

/** Makes new calls fail or hang. As on a real manager, a long poll that has already begun notices nothing. */
final class ManagerOutage implements ClientInterceptor {
    private volatile boolean hasQuorum = true;
    private volatile CompletableFuture<Boolean> thawed = CompletableFuture.completedFuture(true);

    void loseQuorum() {
        hasQuorum = false;
    }

    void freeze() {
        thawed = new CompletableFuture<>();
    }

    void end() {
        hasQuorum = true;
        thawed.complete(true);
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        thawed.join();
        if (!hasQuorum) {
            throw Status.UNAVAILABLE
                    .withDescription("The swarm does not have a leader. Use --stale to read the last known state.")
                    .asRuntimeException();
        }
        return next.newCall(method, options);
    }
}
