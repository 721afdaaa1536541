package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.engineapi.http.ApiPath;

/** Reads the query parameters that Docker refuses unless they are one of Go's spellings of a boolean. */
final class StrictFlag {
    private StrictFlag() {}

    static boolean of(ApiPath path, String name) throws ApiException {
        var text = path.parameter(name).orElse("");
        if (!text.isEmpty() && !text.matches("1|t|T|true|TRUE|True|0|f|F|false|FALSE|False")) {
            throw ApiException.invalid("invalid value for " + name + ": " + text + ": strconv.ParseBool: parsing \""
                    + text + "\": invalid syntax");
        }
        return path.goFlag(name);
    }
}
