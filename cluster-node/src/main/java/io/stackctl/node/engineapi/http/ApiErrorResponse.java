package io.stackctl.node.engineapi.http;

import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;

/** Builds a JSON error response. */
public final class ApiErrorResponse {
    private ApiErrorResponse() {}

    public static ApiResponse.Buffered of(int status, String message) {
        var body = JsonNodeFactory.instance.objectNode().put("message", message) + "\n";
        return new ApiResponse.Buffered(status, Map.of("Content-Type", "application/json"), body);
    }
}
