package io.stackctl.node.engineapi.calls;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.node.engineapi.swarm.ApiException;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ProblemKind;

/**
 * Converts a manager's gRPC errors into Docker's form: the gRPC code determines the HTTP status and appears in the
 * message.
 */
final class Refusals {

    private Refusals() {}

    static ApiException of(StatusRuntimeException refused) {
        var status = refused.getStatus();
        var description = status.getDescription();
        var message = description == null ? status.getCode().name() : description;
        ProblemKind kind = ProblemTrailer.kind(refused);
        if (kind == ProblemKind.PROBLEM_KIND_OUT_OF_SEQUENCE) {
            return of(500, "Unknown", "update out of sequence");
        }
        return switch (status.getCode()) {
            case INVALID_ARGUMENT -> of(400, "InvalidArgument", message);
            case FAILED_PRECONDITION -> of(400, "FailedPrecondition", message);
            case NOT_FOUND -> of(404, "NotFound", message);
            case ALREADY_EXISTS -> alreadyExists(kind, message);
            case UNIMPLEMENTED -> of(501, "Unimplemented", message);
            case UNAVAILABLE -> of(503, "Unavailable", message);
            default -> of(500, "Unknown", message);
        };
    }

    /** Uses Docker's exact messages, because scripts that create objects idempotently match on them. */
    private static ApiException alreadyExists(ProblemKind kind, String message) {
        if (kind == ProblemKind.PROBLEM_KIND_NETWORK_EXISTS) {
            return new ApiException(409, message);
        }
        var conflict =
                kind == ProblemKind.PROBLEM_KIND_SERVICE_EXISTS ? "name conflicts with an existing object: " : "";
        return of(409, "AlreadyExists", conflict + message);
    }

    /** Converts an error about a service spec. A reference to a missing object makes the spec invalid. */
    static ApiException ofSpec(StatusRuntimeException refused) {
        var status = refused.getStatus();
        return status.getCode() == Status.Code.NOT_FOUND
                ? of(Status.Code.INVALID_ARGUMENT, String.valueOf(status.getDescription()))
                : of(refused);
    }

    static ApiException of(Status.Code code, String message) {
        return of(code.toStatus().withDescription(message).asRuntimeException());
    }

    private static ApiException of(int status, String code, String message) {
        return new ApiException(status, "rpc error: code = " + code + " desc = " + message);
    }
}
