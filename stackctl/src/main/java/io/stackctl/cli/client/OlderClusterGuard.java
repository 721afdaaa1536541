package io.stackctl.cli.client;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.call.StaleReads;
import io.stackctl.cluster.Node;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.ListNodesRequest;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a request with a field that a manager is too old to know, because that manager would ignore the field and
 * report success. It asks for the managers' versions first and inspects the request only if one is outdated, because
 * inspecting loads the protobuf descriptors, which takes much longer than the extra call.
 */
final class OlderClusterGuard implements ClientInterceptor {
    /** The name prefixes of read-only calls. */
    private static final List<String> READ_ONLY_PREFIXES =
            List.of("List", "Describe", "Await", "Diagnose", "Get", "Inspect");

    private volatile boolean upToDate;

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        if (upToDate || !mayChangeTheCluster(method)) {
            return call;
        }
        var oldest = oldestManager(next, options);
        if (oldest.isEmpty()) {
            return call;
        }
        if (ManagerFormats.of(oldest.get()) >= ReaderFormat.NEWEST) {
            upToDate = true;
            return call;
        }
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void sendMessage(Q request) {
                if (request instanceof Message message) {
                    check(message, oldest.get());
                }
                super.sendMessage(request);
            }
        };
    }

    private static boolean mayChangeTheCluster(MethodDescriptor<?, ?> method) {
        var name = String.valueOf(method.getBareMethodName());
        return method.getType() == MethodDescriptor.MethodType.UNARY
                && !DaemonGrpc.SERVICE_NAME.equals(method.getServiceName())
                && READ_ONLY_PREFIXES.stream().noneMatch(name::startsWith);
    }

    /**
     * Finds the manager with the lowest Raft log format, using a stale read that needs no quorum. Returns empty if that
     * read fails; the actual request then reports the cause.
     */
    private static Optional<Node> oldestManager(Channel channel, CallOptions options) {
        try {
            var reply = ControlGrpc.newBlockingStub(channel)
                    .withInterceptors(new StaleReads(_ -> {}))
                    .withDeadline(options.getDeadline())
                    .listNodes(
                            ListNodesRequest.newBuilder().setManagersOnly(true).build());
            return ManagerFormats.oldest(ResponseMessages.nodes(reply.getNodesList()));
        } catch (StatusRuntimeException | DecodeException unknown) {
            return Optional.empty();
        }
    }

    private static void check(Message request, Node manager) {
        var field = FieldFormats.pathOfNewerField(request, ManagerFormats.of(manager));
        if (field.isPresent()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription("manager " + manager.description().hostname()
                            + " is older than this CLI and would ignore " + field.get()
                            + ". Nothing was changed. Upgrade the daemon on all managers, or remove the setting")
                    .asRuntimeException();
        }
    }
}
