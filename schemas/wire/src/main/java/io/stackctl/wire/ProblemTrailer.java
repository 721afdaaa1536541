package io.stackctl.wire;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.stackctl.cluster.reason.LegacyText;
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

    /** The kind of the failure. An older daemon sends no trailer for some kinds, which its description then shows. */
    public static ProblemKind kind(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        Problem problem = trailers == null ? null : trailers.get(KEY);
        return problem == null ? legacyKind(failure.getStatus()) : problem.getKind();
    }

    private static ProblemKind legacyKind(Status status) {
        String description = String.valueOf(status.getDescription());
        boolean exists = status.getCode() == Status.Code.ALREADY_EXISTS;
        if (exists && LegacyText.isAboutExistingNetwork(description)) {
            return ProblemKind.PROBLEM_KIND_NETWORK_EXISTS;
        }
        if (exists && LegacyText.isAboutExistingService(description)) {
            return ProblemKind.PROBLEM_KIND_SERVICE_EXISTS;
        }
        if (LegacyText.isOutOfSequence(description)) {
            return ProblemKind.PROBLEM_KIND_OUT_OF_SEQUENCE;
        }
        return LegacyText.isCallerNotAManager(description)
                ? ProblemKind.PROBLEM_KIND_CALLER_NOT_A_MANAGER
                : ProblemKind.PROBLEM_KIND_UNSPECIFIED;
    }
}
