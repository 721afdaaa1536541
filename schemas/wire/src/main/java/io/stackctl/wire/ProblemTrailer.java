package io.stackctl.wire;

import io.grpc.Metadata;
import io.grpc.protobuf.ProtoUtils;
import io.stackctl.wire.proto.Problem;

/**
 * The gRPC trailer that carries a {@link Problem} alongside an error status, for callers that must distinguish kinds of
 * failure.
 */
public final class ProblemTrailer {
    public static final Metadata.Key<Problem> KEY =
            Metadata.Key.of("stackctl-problem-bin", ProtoUtils.metadataMarshaller(Problem.getDefaultInstance()));

    private ProblemTrailer() {}
}
