package io.stackctl.node.engineapi.calls;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.node.engineapi.swarm.ApiException;

/**
 * Converts a manager's gRPC errors into Docker's form: the gRPC code determines the HTTP status and appears in the
 * message.
 */
final class Refusals {
    private static final String OUT_OF_SEQUENCE = "update out of sequence";

    private Refusals() {}

    static ApiException of(StatusRuntimeException refused) {
        var status = refused.getStatus();
        var description = status.getDescription();
        var sentence = description == null ? status.getCode().name() : description;
        if (sentence.startsWith(OUT_OF_SEQUENCE)) {
            return of(500, "Unknown", OUT_OF_SEQUENCE);
        }
        return switch (status.getCode()) {
            case INVALID_ARGUMENT -> of(400, "InvalidArgument", sentence);
            case FAILED_PRECONDITION -> of(400, "FailedPrecondition", sentence);
            case NOT_FOUND -> of(404, "NotFound", sentence);
            case ALREADY_EXISTS -> exists(sentence);
            case UNIMPLEMENTED -> of(501, "Unimplemented", sentence);
            case UNAVAILABLE -> of(503, "Unavailable", sentence);
            default -> of(500, "Unknown", sentence);
        };
    }

    /** Scripts that create objects idempotently match on these messages. */
    private static ApiException exists(String sentence) {
        if (sentence.startsWith("network with name ")) {
            return new ApiException(409, sentence);
        }
        var conflict = sentence.startsWith("service ") ? "name conflicts with an existing object: " : "";
        return of(409, "AlreadyExists", conflict + sentence);
    }

    /** Converts an error about a service spec. A reference to a missing object makes the spec invalid. */
    static ApiException ofSpec(StatusRuntimeException refused) {
        var status = refused.getStatus();
        return status.getCode() == Status.Code.NOT_FOUND
                ? of(Status.Code.INVALID_ARGUMENT, String.valueOf(status.getDescription()))
                : of(refused);
    }

    static ApiException of(Status.Code code, String sentence) {
        return of(code.toStatus().withDescription(sentence).asRuntimeException());
    }

    private static ApiException of(int status, String code, String sentence) {
        return new ApiException(status, "rpc error: code = " + code + " desc = " + sentence);
    }
}
