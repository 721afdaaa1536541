package io.stackctl.cli.client.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.DiagnoseRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.OtherManagerMessage;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/*
 * A manager holds a call that needs a quorum for several seconds and then rejects it, and the client retries. So the
 * wait is timed from the first unanswered call, and the cause is fetched with the Diagnose call, which needs no quorum.
 */
/**
 * Tells a waiting user that the managers cannot make progress and which of them are not responding. Calls continue in
 * the meantime.
 */
public final class WaitNotice implements ClientInterceptor {
    private final Channel rawChannel;
    private final Consumer<String> notices;
    private Optional<Thread> watcher = Optional.empty();

    /** {@code rawChannel} is a channel to the same daemon, without the commands' interceptors. */
    public WaitNotice(Channel rawChannel, Consumer<String> notices) {
        this.rawChannel = rawChannel;
        this.notices = notices;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        return ControlGrpc.SERVICE_NAME.equals(method.getServiceName()) ? withWaitTimer(call) : call;
    }

    private <Q, R> ClientCall<Q, R> withWaitTimer(ClientCall<Q, R> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                begin();
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onHeaders(Metadata responseHeaders) {
                                end();
                                super.onHeaders(responseHeaders);
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                if (!isRetryable(status)) {
                                    end();
                                }
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private static boolean isRetryable(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE || status.getCode() == Status.Code.ABORTED;
    }

    private synchronized void begin() {
        if (watcher.isEmpty()) {
            // Not a virtual thread, because starting the first virtual thread takes longer than the entire RPC of a
            // quick command.
            watcher =
                    Optional.of(Thread.ofPlatform().daemon().name("wait-notice").start(this::watch));
        }
    }

    private synchronized void end() {
        watcher.ifPresent(Thread::interrupt);
        watcher = Optional.empty();
    }

    private void watch() {
        var noticeAt = Deadline.after(Limits.WAIT_BEFORE_NOTICE);
        try {
            // Poll less and less often, because the logs of a quiet service may be followed for days.
            for (var pause = Limits.WAIT_BEFORE_DIAGNOSIS; true; pause = pause.multipliedBy(2)) {
                TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                var problem = problem();
                if (problem.isPresent()) {
                    TimeUnit.NANOSECONDS.sleep(noticeAt.remainingNanos());
                    notices.accept(problem.get());
                    return;
                }
            }
        } catch (InterruptedException _) {
            // The call got its response.
        }
    }

    /**
     * Returns empty if the managers can make progress or their state is unknown. The call is then slow for another
     * reason.
     */
    private Optional<String> problem() {
        try {
            return mayDiagnose()
                    ? problem(control()
                            .diagnose(DiagnoseRequest.newBuilder().setDepth(1).build()))
                    : Optional.empty();
        } catch (StatusRuntimeException unresponsive) {
            return Optional.empty();
        }
    }

    /**
     * Whether the caller is an admin, as the Diagnose call requires. Without this check, the audit log would record a
     * denied request that the user never made.
     */
    private boolean mayDiagnose() {
        try {
            return !control()
                    .withInterceptors(new StaleReads(_ -> {}), ReaderFormat.announcer())
                    .listNodes(
                            ListNodesRequest.newBuilder().setManagersOnly(true).build())
                    .hasCallerGrant();
        } catch (StatusRuntimeException failure) {
            // A manager that started without a quorum may have no state to list, but can still be diagnosed.
            return failure.getStatus().getCode() != Status.Code.PERMISSION_DENIED;
        }
    }

    private ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub(rawChannel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    static Optional<String> problem(DiagnoseReply reply) {
        var unresponsive = reply.getOthersList().stream()
                .filter(other -> !other.hasReply())
                .toList();
        int total = reply.getOthersCount() + 1;
        boolean hasQuorum = (total - unresponsive.size()) * 2 > total;
        if (hasQuorum && (!reply.hasLeader() || !reply.getLeader().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of((hasQuorum
                        ? "waiting: the managers are electing a leader"
                        : "waiting: the swarm has no quorum, only " + (total - unresponsive.size()) + " of " + total
                                + " managers are responding")
                + (unresponsive.isEmpty() ? "" : ". No response from " + describe(unresponsive))
                + ". Still trying");
    }

    private static String describe(List<OtherManagerMessage> unresponsive) {
        return unresponsive.stream()
                .map(other -> (other.getHostname().isEmpty() ? other.getNodeId() : other.getHostname()) + " ("
                        + other.getProblem() + ")")
                .collect(Collectors.joining(", "));
    }
}
