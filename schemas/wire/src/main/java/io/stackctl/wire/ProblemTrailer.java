package io.stackctl.wire;

import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.stackctl.wire.proto.Problem;
import io.stackctl.wire.proto.ProblemKind;

/**
 * The gRPC trailer that carries a {@link Problem} alongside an error status, for callers that must distinguish kinds of
 * failure.
 */
public final class ProblemTrailer {
    public static final Metadata.Key<Problem> KEY =
            Metadata.Key.of("stackctl-problem-bin", ProtoUtils.metadataMarshaller(Problem.getDefaultInstance()));

    private ProblemTrailer() {}

    /** Returns trailers that carry only the kind. */
    public static Metadata of(ProblemKind kind) {
        var trailers = new Metadata();
        trailers.put(KEY, Problem.newBuilder().setKind(kind).build());
        return trailers;
    }

    /** The kind of the failure, which is unspecified if it has no trailer. */
    public static ProblemKind kind(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        Problem problem = trailers == null ? null : trailers.get(KEY);
        return problem == null ? ProblemKind.PROBLEM_KIND_UNSPECIFIED : problem.getKind();
    }
}
