package io.stackctl.cli.client.call;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.stackctl.cli.client.call.ManagerSelection.Selected;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A channel to a remote cluster that selects a manager again after a call has failed. It repeats no call: callers
 * already retry those that are safe to repeat.
 */
public final class FailoverChannel extends ManagedChannel {
    private static final Set<String> ENTERS_CLUSTER = Set.of("InitCluster", "JoinCluster", "RestoreCluster");
    private static final Set<String> CHANGES_NODES = Set.of("UpdateNode", "RemoveNode");

    private final ManagerSelection selection;
    private final ReentrantLock selecting = new ReentrantLock();
    private volatile Selected selected;
    private volatile boolean suspect;
    private volatile boolean enteredCluster;
    private volatile boolean changedNodes;
    private volatile boolean closed;

    private FailoverChannel(ManagerSelection selection, Selected selected) {
        this.selection = selection;
        this.selected = selected;
    }

    public static FailoverChannel open(ClusterTarget target) throws ClusterException, InterruptedException {
        var selection = new ManagerSelection(target);
        try {
            return new FailoverChannel(selection, selection.select());
        } catch (ClusterException | InterruptedException failure) {
            selection.close();
            throw failure;
        }
    }

    /** Returns what the node name {@code self} means, if not the node that responds. */
    public Optional<String> self() {
        return selected.self();
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        try {
            return observedCall(manager(), method, options);
        } catch (ClusterException failure) {
            var status = failure.reason() == Reason.REFUSED ? Status.FAILED_PRECONDITION : Status.UNAVAILABLE;
            return new FailedCall<>(status.withDescription(failure.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new FailedCall<>(Status.CANCELLED.withDescription("interrupted"));
        }
    }

    private Selected manager() throws ClusterException, InterruptedException {
        selecting.lockInterruptibly();
        try {
            if (suspect && !closed) {
                selected = selection.select();
                suspect = false;
            }
            return selected;
        } finally {
            selecting.unlock();
            if (closed) {
                selection.close();
            }
        }
    }

    private <Q, R> ClientCall<Q, R> observedCall(Selected manager, MethodDescriptor<Q, R> method, CallOptions options) {
        return new SimpleForwardingClientCall<>(manager.channel().newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                boolean lost = lostManager(manager, status, trailers);
                                var result =
                                        lost ? Status.UNAVAILABLE.withDescription(status.getDescription()) : status;
                                record(manager, String.valueOf(method.getBareMethodName()), result);
                                super.onClose(result, lost ? new Metadata() : trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /** Whether a failure that looks permanent only means that the connection was replaced or the manager demoted. */
    private boolean lostManager(Selected manager, Status status, Metadata trailers) {
        if (status.isOk() || closed) {
            return false;
        }
        if (status.getCode() == Status.Code.CANCELLED) {
            return manager.channel().isShutdown();
        }
        return manager.replaceable() && GrpcErrors.of(status, trailers).reason() == Reason.NO_CLUSTER;
    }

    private void record(Selected manager, String method, Status status) {
        if (status.isOk() && ENTERS_CLUSTER.contains(method)) {
            enteredCluster = true;
        }
        if (status.isOk() && CHANGES_NODES.contains(method)) {
            changedNodes = true;
        }
        boolean unavailable = switch (status.getCode()) {
            // A demoted manager's TCP port responds with UNIMPLEMENTED.
            case UNAVAILABLE, DEADLINE_EXCEEDED, UNIMPLEMENTED -> true;
            default -> false;
        };
        if (unavailable && manager.channel().equals(selected.channel())) {
            suspect = true;
        }
    }

    @Override
    public String authority() {
        return selected.channel().authority();
    }

    @Override
    public ManagedChannel shutdown() {
        return shutdownNow();
    }

    @Override
    public ManagedChannel shutdownNow() {
        if (!closed && selecting.tryLock()) {
            try {
                if (enteredCluster) {
                    selection.forget();
                } else if (changedNodes) {
                    selection.refresh();
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                selecting.unlock();
            }
        }
        closed = true;
        selection.close();
        return this;
    }

    @Override
    public boolean isShutdown() {
        return closed;
    }

    @Override
    public boolean isTerminated() {
        return closed && selected.channel().isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return selected.channel().awaitTermination(timeout, unit);
    }

    private static final class FailedCall<Q, R> extends ClientCall<Q, R> {
        private final Status status;

        FailedCall(Status status) {
            this.status = status;
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            listener.onClose(status, new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }
}
