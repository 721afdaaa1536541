package io.stackctl.cli.client.call;

import io.grpc.Metadata;
import io.grpc.Status;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.TlsErrors;
import io.stackctl.wire.HazardCodec;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.ViolationCodec;
import io.stackctl.wire.proto.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts gRPC statuses to {@link ClusterException}. All such conversions go through this class. */
final class GrpcErrors {
    private GrpcErrors() {}

    static ClusterException of(Status status, @Nullable Metadata trailers) {
        var connectionFailure = TlsErrors.of(status);
        if (connectionFailure.isPresent()) {
            return connectionFailure.get();
        }
        Optional<Problem> problem = problem(trailers);
        List<String> details = problem.map(Problem::getDetailsList)
                .map(lines -> List.copyOf(lines))
                .orElse(List.of());
        Reason reason = problem.flatMap(GrpcErrors::reason).orElseGet(() -> reason(status.getCode()));
        var violations = problem.stream()
                .flatMap(found -> found.getViolationsList().stream())
                .flatMap(message -> ViolationCodec.fromMessage(message).stream())
                .toList();
        var hazards =
                HazardCodec.fromMessages(problem.map(Problem::getHazardsList).orElse(List.of()));
        return new ClusterException(reason, message(status), details, violations, hazards);
    }

    /** The transport's message when the other side closes the connection without a status. */
    private static final String CLOSED = "Network closed for unknown reason";

    private static String message(Status status) {
        String description = status.getDescription();
        if (status.getCause() instanceof IOException broken) {
            return "lost the connection to the daemon: " + broken.getMessage();
        }
        if (status.getCode() == Status.Code.UNAVAILABLE && CLOSED.equals(description)) {
            return "the daemon closed the connection before responding; check its log for the cause";
        }
        return description == null || description.isBlank()
                ? "the daemon responded with status " + status.getCode()
                : description;
    }

    private static Optional<Problem> problem(@Nullable Metadata trailers) {
        return trailers == null ? Optional.empty() : Optional.ofNullable(trailers.get(ProblemTrailer.KEY));
    }

    private static Optional<Reason> reason(Problem problem) {
        return switch (problem.getKind()) {
            case PROBLEM_KIND_CANNOT_BE_PLACED -> Optional.of(Reason.CANNOT_BE_PLACED);
            case PROBLEM_KIND_HAZARD -> Optional.of(Reason.HAZARD);
            case PROBLEM_KIND_LOCKED -> Optional.of(Reason.LOCKED);
            case PROBLEM_KIND_SUPERSEDED -> Optional.of(Reason.SUPERSEDED);
            case PROBLEM_KIND_STALE_PLAN -> Optional.of(Reason.STALE_PLAN);
            case PROBLEM_KIND_NOT_A_MANAGER, PROBLEM_KIND_NO_CLUSTER -> Optional.of(Reason.NO_CLUSTER);
            case PROBLEM_KIND_NOT_THE_LEADER -> Optional.of(Reason.TRY_AGAIN);
            case PROBLEM_KIND_NODE_REMOVED -> Optional.of(Reason.REFUSED);
            case PROBLEM_KIND_OUT_OF_SEQUENCE,
                    PROBLEM_KIND_NETWORK_EXISTS,
                    PROBLEM_KIND_SERVICE_EXISTS,
                    PROBLEM_KIND_CALLER_NOT_A_MANAGER,
                    PROBLEM_KIND_UNSPECIFIED,
                    UNRECOGNIZED -> Optional.empty();
        };
    }

    private static Reason reason(Status.Code code) {
        return switch (code) {
            case UNAVAILABLE, ABORTED -> Reason.TRY_AGAIN;
            case NOT_FOUND -> Reason.NOT_FOUND;
            case ALREADY_EXISTS,
                    FAILED_PRECONDITION,
                    INVALID_ARGUMENT,
                    PERMISSION_DENIED,
                    UNAUTHENTICATED,
                    OUT_OF_RANGE,
                    RESOURCE_EXHAUSTED -> Reason.REFUSED;
            case DEADLINE_EXCEEDED -> Reason.TIMEOUT;
            case OK, CANCELLED, UNKNOWN, UNIMPLEMENTED, INTERNAL, DATA_LOSS -> Reason.OTHER;
        };
    }
}
