package io.stackctl.wire;

import io.grpc.Metadata;
import io.grpc.protobuf.ProtoUtils;
import io.stackctl.wire.proto.Problem;

/** The trailer that carries a {@link Problem} with a status, for callers that must distinguish failures. */
public final class ProblemTrailer {
    public static final Metadata.Key<Problem> KEY =
            Metadata.Key.of("stackctl-problem-bin", ProtoUtils.metadataMarshaller(Problem.getDefaultInstance()));

    private ProblemTrailer() {}
}
