package io.stackctl.node.engineapi.http;

import java.util.Map;
import tools.jackson.databind.node.JsonNodeFactory;

/** Builds a JSON error response. */
public final class ApiErrorResponse {
    private ApiErrorResponse() {}

    public static ApiResponse.Whole of(int status, String sentence) {
        var body = JsonNodeFactory.instance.objectNode().put("message", sentence) + "\n";
        return new ApiResponse.Whole(status, Map.of("Content-Type", "application/json"), body);
    }
}
