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
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.UpgradeContract;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a request with a field that a manager is too old to know, because that manager would ignore the field and
 * report success. It asks for the managers' versions first and inspects the request only if one is outdated, because
 * inspecting loads the protobuf descriptors, which takes much longer than the extra call. Refuses every change that a daemon below the minimum format would handle.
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
        var managers = managers(next, options);
        var oldest = ManagerFormats.oldest(managers.nodes());
        if (oldest.isEmpty()) {
            return call;
        }
        if (ManagerFormats.of(oldest.get()) >= ReaderFormat.NEWEST) {
            upToDate = true;
            return call;
        }
        Optional<String> tooOld = ManagerFormats.of(oldest.get()) < Feature.MINIMUM_FORMAT
                ? tooOld(managers, next, options).or(() -> openGate(method, managers))
                : Optional.empty();
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void sendMessage(Q request) {
                if (tooOld.isPresent()) {
                    throw Status.FAILED_PRECONDITION
                            .withDescription(
                                    tooOld.get() + " is older than " + UpgradeContract.OLDEST_RELEASE_AND_COMMIT
                                            + ", the oldest release that this CLI can change. Nothing was changed. Use the cluster's own version of the CLI, or upgrade the cluster; see docs/upgrading.md")
                            .asRuntimeException();
                }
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

    private record Managers(List<Node> nodes, String self, String leader) {}

    /**
     * Names the daemon that would handle the request, if it is below the minimum format. Other managers do not matter,
     * so that a lost one can still be removed. The daemon itself is asked, because its stored description is outdated just after an upgrade.
     */
    private static Optional<String> tooOld(Managers managers, Channel channel, CallOptions options) {
        try {
            var status = DaemonGrpc.newBlockingStub(channel)
                    .withDeadline(options.getDeadline())
                    .status(DaemonStatusRequest.getDefaultInstance());
            if (status.getReadsFormat() < Feature.MINIMUM_FORMAT) {
                return Optional.of("the daemon on " + status.getHostname());
            }
        } catch (StatusRuntimeException _) {
            // The leader's description can still tell.
        }
        return ManagerFormats.oldest(managers.nodes().stream()
                        .filter(node -> node.id().value().equals(managers.leader())
                                && !managers.leader().equals(managers.self()))
                        .toList())
                .filter(leader -> ManagerFormats.of(leader) < Feature.MINIMUM_FORMAT)
                .map(leader -> "the leader, " + leader.description().hostname() + ",");
    }

    /**
     * Names a manager that keeps a leader of 2.0.0 from refusing the hazards of a deploy, by holding the cluster below the
     * minimum format. A later leader raises the format.
     */
    private static Optional<String> openGate(MethodDescriptor<?, ?> method, Managers managers) {
        boolean leaderRaisesFormat = managers.nodes().stream()
                .anyMatch(node -> node.id().value().equals(managers.leader())
                        && ManagerFormats.of(node) > Feature.MINIMUM_FORMAT);
        return ManagerFormats.oldest(managers.nodes())
                .filter(_ -> !leaderRaisesFormat
                        && String.valueOf(method.getBareMethodName()).startsWith("Deploy"))
                .map(oldest -> "manager " + oldest.description().hostname());
    }

    /** Lists the managers with a stale read that needs no quorum. If that fails, there are none; the actual request then reports the cause. */
    private static Managers managers(Channel channel, CallOptions options) {
        try {
            var reply = ControlGrpc.newBlockingStub(channel)
                    .withInterceptors(new StaleReads(_ -> {}))
                    .withDeadline(options.getDeadline())
                    .listNodes(
                            ListNodesRequest.newBuilder().setManagersOnly(true).build());
            return new Managers(ResponseMessages.nodes(reply.getNodesList()), reply.getSelf(), reply.getLeader());
        } catch (StatusRuntimeException | DecodeException unknown) {
            return new Managers(List.of(), "", "");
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
