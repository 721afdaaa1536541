package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.registry.UncheckedImages;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.util.List;
import java.util.Optional;

/** Decodes client messages and seals their secrets and credentials as a manager does, for tests in other packages. */
public final class RequestReader {
    private static final ImageDigests NO_REGISTRY = new ImageDigests((_, _) -> Optional.empty());

    private RequestReader() {}

    public static StackRequests.Deploy read(DeployRequest message, ClusterState state) {
        return decoded(() -> DeployRequests.read(message, state, NO_REGISTRY).request());
    }

    public static ServiceRequests.Create read(CreateServiceRequest message, ClusterState state) {
        return decoded(() -> ServiceMessages.read(message, state, NO_REGISTRY).request());
    }

    public static ServiceRequests.Update read(UpdateServiceRequest message, ClusterState state) {
        return decoded(() -> ServiceMessages.read(message, state, NO_REGISTRY).request());
    }

    /** The warnings that the client receives. */
    public static List<String> warnings(ServiceRequests.Result done) {
        return ServiceMessages.reply(done, Optional.empty(), UncheckedImages.NONE)
                .getWarningsList();
    }

    /** The stack as {@code export} receives it. */
    public static StackSpec describe(ClusterState state, String stack) {
        try {
            var reply = StackDescriptions.reply(
                    state, DescribeStackRequest.newBuilder().setName(stack).build());
            return decoded(() -> SpecCodec.fromMessage(reply));
        } catch (StatusException e) {
            throw new IllegalArgumentException("no such stack: " + stack, e);
        }
    }

    private interface Decoding<T> {
        T run() throws DecodeException;
    }

    private static <T> T decoded(Decoding<T> decoding) {
        try {
            return decoding.run();
        } catch (DecodeException e) {
            throw new IllegalArgumentException("the manager does not accept the message", e);
        }
    }
}
