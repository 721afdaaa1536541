package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.engineapi.http.ApiErrorResponse;
import io.stackctl.node.engineapi.http.ApiResponse;
import io.stackctl.wire.engine.SpecException;

/** An error response, with Docker's message where there is one. */
public final class ApiException extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;

    public ApiException(int status, String message) {
        super(message);
        this.status = status;
    }

    /**
     * Converts a spec error into Docker's form. JSON decoding errors have no prefix. Validation errors have the gRPC
     * prefix, and Docker reports an unparsable constraint as an internal error.
     */
    static ApiException of(SpecException invalid) {
        var message = String.valueOf(invalid.getMessage());
        return switch (invalid.kind()) {
            case MALFORMED -> invalid(message);
            case CONSTRAINT_WITHOUT_OPERATOR -> new ApiException(500, "rpc error: code = Unknown desc = " + message);
            case INVALID -> invalid("rpc error: code = InvalidArgument desc = " + message);
        };
    }

    static ApiException invalid(String message) {
        return new ApiException(400, message);
    }

    /**
     * Returns a 404 error.
     *
     * @param kind the object type, such as {@code service}
     */
    static ApiException notFound(String kind, String nameOrId) {
        return new ApiException(404, kind + " " + nameOrId + " not found");
    }

    boolean isNotFound() {
        return status == 404;
    }

    ApiResponse toResponse() {
        return ApiErrorResponse.of(status, String.valueOf(getMessage()));
    }
}
