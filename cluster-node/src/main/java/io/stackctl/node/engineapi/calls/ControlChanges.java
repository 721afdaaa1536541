package io.stackctl.node.engineapi.calls;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.engineapi.swarm.ApiException;
import io.stackctl.node.engineapi.swarm.Changes;
import io.stackctl.node.engineapi.swarm.StackLabel;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.NetworkSpecCodec;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ControlGrpc.ControlBlockingStub;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.CreateNetworkRequest;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.DaemonStatusRequest;
import io.stackctl.wire.proto.LabelContentRequest;
import io.stackctl.wire.proto.OperateRequest;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.ServiceOperationMessage;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import io.stackctl.wire.proto.UpdateNodeReply;
import io.stackctl.wire.proto.UpdateNodeRequest;
import io.stackctl.wire.proto.UpdateServiceRequest;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Implements the Docker Engine API's write operations as calls to this node's own daemon, which forwards them to the
 * leader.
 */
public final class ControlChanges implements Changes {
    /** Long enough for a leader election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    private final Channel daemon;

    public ControlChanges(Channel daemon) {
        this.daemon = daemon;
    }

    /**
     * Docker clients do not retry, so a request interrupted by a leader change is retried here. Its request ID makes
     * the retry idempotent.
     */
    private <R> R call(Function<ControlBlockingStub, R> call) throws ApiException, InterruptedException {
        return call(call, Refusals::of, Duration.ZERO);
    }

    private <R> R call(
            Function<ControlBlockingStub, R> call,
            Function<StatusRuntimeException, ApiException> refusal,
            Duration lookupTime)
            throws ApiException, InterruptedException {
        var callDeadline = Deadline.after(TIMEOUT.plus(lookupTime));
        var deadline = Deadline.after(TIMEOUT);
        while (true) {
            try {
                return call.apply(ControlGrpc.newBlockingStub(daemon)
                        .withDeadlineAfter(callDeadline.remainingNanos(), TimeUnit.NANOSECONDS));
            } catch (StatusRuntimeException refused) {
                if (!isRetryable(refused) || deadline.remaining().compareTo(RETRY_DELAY) < 0) {
                    throw refusal.apply(refused);
                }
                TimeUnit.NANOSECONDS.sleep(RETRY_DELAY.toNanos());
            }
        }
    }

    /**
     * Whether the error is temporary. A stack lock is usually held briefly; if it outlasts the timeout, the error names
     * its holder.
     */
    private static boolean isRetryable(StatusRuntimeException refused) {
        var code = refused.getStatus().getCode();
        return code == Status.Code.UNAVAILABLE
                || code == Status.Code.ABORTED
                || ProblemTrailer.kind(refused) == ProblemKind.PROBLEM_KIND_LOCKED;
    }

    private static String newRequestId() {
        return UUID.randomUUID().toString();
    }

    /** Docker clients resolve the image digest themselves. As in Docker, a service that fits no node stays pending. */
    private static ServiceOptionsMessage options(ServiceSpec spec, Optional<String> credentials) {
        var options = ServiceOptionsMessage.newBuilder().setAllowPending(true);
        credentials.ifPresent(auth -> options.addRegistryAuth(
                Pairs.message(ImageRegistry.of(spec.container().image()), auth)));
        return options.build();
    }

    @Override
    public CreatedService createService(ServiceSpec spec, Optional<String> credentials, Optional<String> stack)
            throws ApiException, InterruptedException {
        var request = CreateServiceRequest.newBuilder()
                .setRequestId(newRequestId())
                .setPartOfStack(stack.orElse(""))
                .setSpec(SpecCodec.toMessage(spec))
                .setOptions(options(spec, credentials))
                .build();
        var reply = call(control -> control.createService(request), Refusals::ofSpec, Duration.ZERO);
        return new CreatedService(reply.getId(), reply.getWarningsList());
    }

    @Override
    public List<String> updateService(
            String id,
            long version,
            ServiceSpec spec,
            boolean start,
            Optional<String> credentials,
            Optional<String> stack)
            throws ApiException, InterruptedException {
        var request = UpdateServiceRequest.newBuilder()
                .setRequestId(newRequestId())
                .setPartOfStack(stack.orElse(""))
                .setServiceId(id)
                .setVersion(version)
                .setSpec(SpecCodec.toMessage(spec))
                .setOptions(
                        options(spec, credentials).toBuilder().setStart(start).setRecordUnchanged(stack.isEmpty()))
                .build();
        // The leader tries new credentials at the registry.
        var lookupTime = credentials.isPresent() ? RegistryLimits.REQUEST_TIMEOUT : Duration.ZERO;
        return call(control -> control.updateService(request), Refusals::ofSpec, lookupTime)
                .getWarningsList();
    }

    @Override
    public List<String> rollbackService(String id) throws ApiException, InterruptedException {
        var request = RollbackServiceRequest.newBuilder()
                .setRequestId(newRequestId())
                .setNameOrId(id)
                .build();
        return call(control -> control.rollbackService(request)).getWarningsList();
    }

    private static RemoveContentsRequest removal(String id, Optional<String> stack) {
        return RemoveContentsRequest.newBuilder()
                .setPartOfStack(stack.orElse(""))
                .setRequestId(newRequestId())
                .addNamesOrIds(id)
                .build();
    }

    /**
     * Throws if the removal failed.
     *
     * @param code the status code to report for the failure
     */
    private static void check(RemoveContentsReply reply, Status.Code code) throws ApiException {
        for (var result : reply.getResultsList()) {
            if (result.hasError()) {
                throw Refusals.of(code, result.getError());
            }
        }
    }

    @Override
    public void startService(String id) throws ApiException, InterruptedException {
        var request = OperateRequest.newBuilder()
                .setRequestId(newRequestId())
                .setOperation(ServiceOperationMessage.SERVICE_OPERATION_START)
                .addNames(id)
                .build();
        var _ = call(control -> OperationsGrpc.newBlockingStub(daemon)
                .withDeadline(control.getCallOptions().getDeadline())
                .operate(request));
    }

    @Override
    public void removeService(String id, Optional<String> stack) throws ApiException, InterruptedException {
        var removal = removal(id, stack);
        check(call(control -> control.removeServices(removal)), Status.Code.NOT_FOUND);
    }

    @Override
    public String createContent(
            ObjectKind kind, String name, SortedMap<String, String> labels, Bytes content, Optional<String> templating)
            throws ApiException, InterruptedException {
        var request = CreateContentRequest.newBuilder()
                .setRequestId(newRequestId())
                .setName(name)
                .addAllLabels(Pairs.toMessages(labels))
                .setContent(ByteString.copyFrom(content.toArray()))
                .setTemplateDriver(templating.orElse(""))
                .setPartOfStack(StackLabel.of(labels).orElse(""))
                .build();
        return call(control ->
                        kind == ObjectKind.SECRET ? control.createSecret(request) : control.createConfig(request))
                .getId();
    }

    @Override
    public void labelContent(ObjectKind kind, String id, SortedMap<String, String> labels)
            throws ApiException, InterruptedException {
        var request = LabelContentRequest.newBuilder()
                .setRequestId(newRequestId())
                .setId(id)
                .addAllLabels(Pairs.toMessages(labels))
                .build();
        var _ = call(
                control -> kind == ObjectKind.SECRET ? control.labelSecret(request) : control.labelConfig(request));
    }

    @Override
    public void removeContent(ObjectKind kind, String id, Optional<String> stack)
            throws ApiException, InterruptedException {
        var removal = removal(id, stack);
        check(
                call(control ->
                        kind == ObjectKind.SECRET ? control.removeSecrets(removal) : control.removeConfigs(removal)),
                Status.Code.INVALID_ARGUMENT);
    }

    @Override
    public String createNetwork(NetworkSpec spec) throws ApiException, InterruptedException {
        var request = CreateNetworkRequest.newBuilder()
                .setRequestId(newRequestId())
                .setSpec(NetworkSpecCodec.toMessage(spec))
                .setPartOfStack(StackLabel.of(spec.labels()).orElse(""))
                .build();
        return call(control -> control.createNetwork(request)).getId();
    }

    @Override
    public void removeNetwork(String id, Optional<String> stack) throws ApiException, InterruptedException {
        var removal = removal(id, stack);
        check(call(control -> control.removeNetworks(removal)), Status.Code.FAILED_PRECONDITION);
    }

    @Override
    public void updateNode(Node node, Node.Role role, Node.Availability availability, SortedMap<String, String> labels)
            throws ApiException, InterruptedException {
        var request = UpdateNodeRequest.newBuilder()
                .setRequestId(newRequestId())
                .setNode(node.id().value())
                .setRole(NodeCodec.toMessage(role))
                .setAvailability(NodeCodec.toMessage(availability))
                .addAllAddLabels(Pairs.toMessages(labels))
                .addAllRemoveLabels(node.labels().keySet().stream()
                        .filter(label -> !labels.containsKey(label))
                        .toList())
                .build();
        boolean demotesItself = node.role() == Node.Role.MANAGER && role == Node.Role.WORKER && isSelf(node);
        var attempts = new AtomicInteger();
        var _ = call(control -> {
            attempts.incrementAndGet();
            try {
                return control.updateNode(request);
            } catch (StatusRuntimeException refused) {
                // A demotion closes the node's connections, which can lose the reply. The retry is then refused because
                // the demotion succeeded.
                if (demotesItself && attempts.get() > 1 && isNotManagerError(refused)) {
                    return UpdateNodeReply.getDefaultInstance();
                }
                throw refused;
            }
        });
    }

    private boolean isSelf(Node node) throws ApiException {
        try {
            return DaemonGrpc.newBlockingStub(daemon)
                    .withDeadlineAfter(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                    .status(DaemonStatusRequest.getDefaultInstance())
                    .getNodeId()
                    .equals(node.id().value());
        } catch (StatusRuntimeException refused) {
            throw Refusals.of(refused);
        }
    }

    /** The leader refuses a demoted node's forwarded calls, and its own daemon refuses them once it has become a worker. */
    private static boolean isNotManagerError(StatusRuntimeException refused) {
        ProblemKind kind = ProblemTrailer.kind(refused);
        return kind == ProblemKind.PROBLEM_KIND_NOT_A_MANAGER || kind == ProblemKind.PROBLEM_KIND_CALLER_NOT_A_MANAGER;
    }

    @Override
    public void removeNode(String id, boolean force) throws ApiException, InterruptedException {
        var request = RemoveNodeRequest.newBuilder()
                .setRequestId(newRequestId())
                .setNode(id)
                .setForce(force)
                .build();
        var _ = call(control -> control.removeNode(request));
    }
}
